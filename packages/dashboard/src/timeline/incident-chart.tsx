import type { IncidentBody, StatusBody } from '@windrose/api'
import { hourMinute } from '@windrose/api'
import type { JSX } from 'preact'
import { scaleTime } from '../common/time-scale.ts'
import { userImpact } from '../now/user-impact.ts'

interface IncidentChartProps {
  readonly incident: IncidentBody
  readonly status: StatusBody
}

/** The effects on users and the reaction of DNS on a time scale. */
export function IncidentChart({ incident, status }: IncidentChartProps): JSX.Element {
  const scale = scaleTime(Date.parse(incident.firstFailureAt) - 10_000, Date.parse(status.now))
  return (
    <ul class="felt" style={{ '--step': scale.at(scale.start + scale.stepMs) }}>
      {userImpact(incident, status).map(({ name, bars, verdict, detail }) => (
        <li key={name}>
          <b>{name}</b>
          <span class="track">
            {bars.map(({ from, to, kind }) => (
              <i key={`${kind} ${from}`} class={`bar ${kind}`} style={{ '--a': scale.at(from), '--b': scale.at(to) }} />
            ))}
          </span>
          <span>
            <b>{verdict}</b> {detail}
          </span>
        </li>
      ))}
      <li class="axis" aria-hidden="true">
        <span />
        <span class="track">
          {scale.ticks.map((tick) => (
            <span key={tick} style={{ '--a': scale.at(tick) }}>
              {hourMinute(tick, scale.stepMs)}
            </span>
          ))}
          <span style={{ '--a': '100%' }}>now</span>
        </span>
      </li>
    </ul>
  )
}

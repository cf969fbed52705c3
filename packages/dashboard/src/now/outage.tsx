import type { IncidentBody, StatusBody } from '@windrose/api'
import { formatHourMinute, isSiteLostIn, strandedBy, titlesOf, worstIncidentsFirst } from '@windrose/messages'
import type { JSX } from 'preact'
import { scaleTime } from '../common/time-scale.ts'
import { suggestEnd } from '../drain/chosen-drain.ts'
import { OverrideButton } from '../drain/override-dialog.tsx'
import { useRights } from '../drain/rights.ts'
import { listHarms } from '../incident/harms.ts'
import { linkTo } from '../route.ts'
import { offerDrains } from './offer-drains.ts'
import { userImpact } from './user-impact.ts'

/** The heading names the other sites; more than this would push the tables off the screen. */
const SHOWN = 3

/** What to do about the worst harm, and how the worst incidents have affected users. */
export function OutagePanel({ status }: { readonly status: StatusBody }): JSX.Element {
  const incidents = worstIncidentsFirst(status.incidents, status).slice(0, SHOWN)
  return (
    <>
      <Remedies incidents={incidents} status={status} />
      {incidents.length > 0 && <ImpactChart incidents={incidents} status={status} />}
    </>
  )
}

interface IncidentsProps {
  readonly incidents: readonly IncidentBody[]
  readonly status: StatusBody
}

/**
 * Has one large button, for the worst harm. Users who get errors now come first. Then comes the drain of what has failed, because it
 * may come back by itself and fail again.
 */
function Remedies({ incidents, status }: IncidentsProps): JSX.Element | null {
  const [stranded] = strandedBy(status.incidents, status)
  const { mayOverride } = useRights(status)
  const offers = incidents.flatMap((incident) => offerDrains(incident, status, mayOverride))
  const titleOf = titlesOf(status.sites)
  // A lost site without a button can still be drained for the sake of its other services, after a look at the preview.
  const undrained = incidents.filter(
    (incident) =>
      isSiteLostIn(incident, status) &&
      ![...offers, ...status.overrides].some(({ target }) => target === `site:${incident.site}`),
  )
  const harmed = stranded ?? listHarms(status.problems)[0]
  if (harmed === undefined && incidents.length === 0) return null
  const service = harmed === undefined ? offers[0]?.service : undefined
  return (
    <div class="actions remedies">
      {harmed && (
        <a class="main" href={linkTo('service', { name: harmed.service })}>
          Show the failing endpoints of {harmed.service}
        </a>
      )}
      {stranded && <b>Repair an endpoint of {stranded.subject} first: a drain does not help its users.</b>}
      {offers.map(({ target, title }, i) => (
        <OverrideButton
          key={target}
          target={target}
          action="drain"
          title={title}
          end={suggestEnd(undefined, true)}
          isLink={i > 0 || harmed !== undefined}
        />
      ))}
      {offers.length > 0 && <small>Without a drain, traffic returns when the checks keep passing.</small>}
      <p>
        {service !== undefined && (
          <small>
            <a href={linkTo('service', { name: service })}>Show the health checks of {service}</a>
          </small>
        )}
        {incidents.map((incident) => (
          <small key={incident.id}>
            <a href={linkTo('incident', { id: incident.id })}>Report for {titleOf(incident.site)}</a>
            {undrained.includes(incident) && (
              <>
                . Traffic returns when its checks pass, unless it is{' '}
                <a href={linkTo('drain', { site: incident.site })}>drained</a>.
              </>
            )}
          </small>
        ))}
      </p>
    </div>
  )
}

/** The effects on users and the reaction of DNS, for all incidents on one time scale. */
function ImpactChart({ incidents, status }: IncidentsProps): JSX.Element {
  const failedAt = Math.min(...incidents.map(({ firstFailureAt }) => Date.parse(firstFailureAt)))
  const scale = scaleTime(failedAt - 10_000, Date.parse(status.now))
  return (
    <ul class="felt" style={{ '--step': scale.at(scale.start + scale.stepMs) }}>
      {incidents.map((incident) => [
        incidents.length > 1 && (
          <li key={incident.id}>
            <h2>{titlesOf(status.sites)(incident.site)}</h2>
          </li>
        ),
        userImpact(incident, status).map(({ name, bars, verdict, detail }) => (
          <li key={name}>
            <b>{name}</b>
            <span class="track">
              {bars.map(({ from, to, kind }) => (
                <i
                  key={`${kind} ${from}`}
                  class={`bar ${kind}`}
                  style={{ '--a': scale.at(from), '--b': scale.at(to) }}
                />
              ))}
            </span>
            <span>
              <b>{verdict}</b> {detail}
            </span>
          </li>
        )),
      ])}
      <li class="axis" aria-hidden="true">
        <span />
        <span class="track">
          {scale.ticks.map((tick) => (
            <span key={tick} style={{ '--a': scale.at(tick) }}>
              {formatHourMinute(tick, scale.stepMs)}
            </span>
          ))}
          <span style={{ '--a': '100%' }}>now</span>
        </span>
      </li>
    </ul>
  )
}

import type { AuditBody, IncidentBody, TrafficBody } from '@windrose/api'
import { formatClock, formatHourMinute, formatQueryRate } from '@windrose/messages'
import { formatRoughDuration } from '@windrose/text'
import type { JSX } from 'preact'
import { scaleTime } from '../common/time-scale.ts'
import { Chip } from '../sites/site-table.tsx'
import { layLanes } from '../timeline/lanes.ts'
import { type Band, rateTicks, stackRates } from './stack-rates.ts'

interface TrafficChartProps {
  readonly series: TrafficBody['series']
  readonly marks: readonly TrafficMark[]
  readonly colours: ReadonlyMap<string, string>
  readonly now: number
}

const LANES = { down: 'Outages', drain: 'Drains' } as const

/** Queries per second over time, stacked by site. Outages and drains have one lane each above it, however many there are. */
export function TrafficChart({ series, marks, colours, now }: TrafficChartProps): JSX.Element {
  const from = Date.parse(series.from)
  const stepMs = series.stepSeconds * 1000
  const end = Math.max(now, from + series.queries.length * stepMs)
  const share = (time: number): number => Math.min(1, Math.max(0, (time - from) / (end - from)))
  const at = (time: number): string => `${(100 * share(time)).toFixed(2)}%`
  // Twice the grid lines of the timeline: they are those of half the range.
  const gridMs = scaleTime((from + end) / 2, end).stepMs
  const times = Array.from({ length: 12 }, (_, i) => (Math.ceil(from / gridMs) + i) * gridMs).filter(
    (time) => time < end,
  )
  const layers = stackRates(series)
  const peak = Math.max(0, ...(layers.at(-1)?.tops ?? []))
  const ticks = rateTicks(peak)
  const max = ticks.at(-1)!
  const colourOf = ({ site }: Band): string =>
    site === undefined ? 'var(--land)' : (colours.get(site) ?? 'var(--edge)')
  const stepText = (i: number): string =>
    [
      `${formatClock(from + i * stepMs, now)} UTC`,
      ...layers.map((layer) => `${nameOf(layer)}: ${formatQueryRate(layer.rates[i]!)}/s`),
    ].join('\n')
  const markText = (mark: TrafficMark): string =>
    `${formatClock(mark.from, now)} ${mark.text}, ${formatRoughDuration(mark.to - mark.from)}`
  return (
    <figure class="traffic">
      {Object.entries(LANES).map(([lane, title]) => {
        const own = marks.filter(({ kind }) => kind === lane)
        return (
          own.length > 0 && (
            <div key={lane} class="traffic-marks">
              <span>{title}</span>
              {own.map((mark) => (
                <i
                  key={markText(mark)}
                  class={lane}
                  title={markText(mark)}
                  style={{ '--a': at(mark.from), '--b': at(mark.to) }}
                />
              ))}
            </div>
          )
        )
      })}
      <div class="traffic-plot">
        {ticks.map((tick) => (
          <span key={tick} class="rate" style={{ '--v': String(tick / max) }}>
            <b>{formatQueryRate(tick)}</b>
          </span>
        ))}
        {times.map((time) => (
          <span key={time} class="time" style={{ '--a': at(time) }}>
            <b>{formatHourMinute(time, gridMs)}</b>
          </span>
        ))}
        <svg
          viewBox={`0 0 ${(end - from) / stepMs} 100`}
          preserveAspectRatio="none"
          role="img"
          aria-label={`Queries per second by site, at most ${formatQueryRate(peak)}`}
        >
          {[...layers].reverse().map((layer) => (
            <path key={nameOf(layer)} d={outline(layer.tops, max)} style={{ fill: colourOf(layer) }} />
          ))}
          {series.queries.map(
            (rate, i) =>
              rate !== null && (
                <rect key={from + i * stepMs} x={i} width={1} height={100}>
                  <title>{stepText(i)}</title>
                </rect>
              ),
          )}
        </svg>
      </div>
      <figcaption>
        {layers.map((layer) => (
          <span key={nameOf(layer)} class="goes">
            <Chip colour={colourOf(layer)} />
            {nameOf(layer)} <span class="faint">{formatQueryRate(layer.rates.at(-1)!)}/s</span>
          </span>
        ))}
        {series.ownQueries.some(Boolean) && (
          <span class="faint">Without windrose's own checks of its name servers</span>
        )}
        {marks.length > 0 && (
          <details>
            <summary>Outages and drains ({marks.length})</summary>
            <ul>
              {marks
                .map(markText)
                .reverse()
                .map((text) => (
                  <li key={text}>{text}</li>
                ))}
            </ul>
          </details>
        )}
      </figcaption>
    </figure>
  )
}

function nameOf({ site }: Band): string {
  return site ?? 'no site'
}

/** The area below a row of steps, each one unit wide, in a box that is 100 high. */
function outline(tops: readonly number[], max: number): string {
  return `M0 100${tops.map((top) => `V${(100 - (100 * top) / max).toFixed(2)}h1`).join('')}V100Z`
}

/** An incident or a drain, in epoch milliseconds. */
interface TrafficMark {
  readonly kind: 'down' | 'drain'
  readonly from: number
  readonly to: number
  readonly text: string
}

/** The incidents and drains that touch a time range, oldest first. */
export function trafficMarks(
  incidents: readonly IncidentBody[],
  actions: AuditBody['actions'],
  start: number,
  end: number,
): readonly TrafficMark[] {
  const drains = actions.filter((action) => action.kind === 'override' && action.override.action === 'drain')
  const { sites, overrides } = layLanes(
    { incidents, actions: drains, transitions: [], problems: [], isDown: () => false },
    start,
    end,
  )
  const down = [...sites].flatMap(([site, marks]) =>
    marks
      .filter(({ kind }) => kind === 'down')
      .map(({ from, to, text }): TrafficMark => ({ kind: 'down', from, to, text: `${site} ${text}` })),
  )
  const drained = overrides
    .filter(({ to }) => to >= start)
    .map(({ from, to, text }): TrafficMark => ({ kind: 'drain', from, to, text: `drain of ${text}` }))
  return [...down, ...drained].sort((a, b) => a.from - b.from)
}

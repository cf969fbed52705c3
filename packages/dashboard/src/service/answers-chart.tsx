import type { ServiceBody } from '@windrose/api'
import { hourMinute } from '@windrose/api'
import { printCount } from '@windrose/text'
import type { JSX } from 'preact'
import { Chip } from '../now/site-table.tsx'
import { spreadLabels } from './spread-labels.ts'

interface AnswersChartProps {
  readonly sites: ServiceBody['sites']
  readonly colours: ReadonlyMap<string, string>
  /** The server's time, in epoch milliseconds. */
  readonly now: number
}

const MINUTES = 60
/** Pixels, as in the style. */
const HEIGHT = 140
const LABEL_HEIGHT = 20
/** The middle of a label is at its line. */
const LOWEST = HEIGHT - LABEL_HEIGHT / 2
const LABELS = 6

/** A line for each site, with its name and present rate at the end. */
export function AnswersChart({ sites, colours, now }: AnswersChartProps): JSX.Element {
  const lines = sites
    .map(({ site, answersPerSecond: rates }) => ({ site, rates, last: rates.at(-1) ?? 0, max: Math.max(0, ...rates) }))
    .filter(({ max }) => max > 0)
    .sort((a, b) => b.last - a.last)
  const max = Math.max(...lines.map((line) => line.max))
  const named = lines.slice(0, LABELS)
  const tops = named.map(({ last }) => (1 - last / max) * LOWEST)
  const places = spreadLabels(tops, LABEL_HEIGHT, LOWEST)
  return (
    <section>
      <div class="head">
        <h2>Answers per second, by site</h2>
        <span class="note">This server, last hour</span>
      </div>
      {lines.length === 0 ? (
        <p>
          {sites[0]?.answersPerSecond.length === 0
            ? 'Data appears after the first minute.'
            : 'No answers in the last hour.'}
        </p>
      ) : (
        <div class="rates">
          <svg viewBox={`0 0 ${MINUTES - 1} 100`} preserveAspectRatio="none" aria-hidden="true">
            {lines.map(({ site, rates }) => (
              <polyline
                key={site}
                stroke={colours.get(site)}
                points={rates.map((rate, i) => `${MINUTES - rates.length + i},${100 - (100 * rate) / max}`).join(' ')}
              />
            ))}
          </svg>
          <ul>
            {named.map(({ site, last }, i) => (
              <li key={site} style={{ top: `${places[i]! - i * LABEL_HEIGHT}px` }}>
                <Chip colour={colours.get(site)} />
                {site} {describeRate(last)}
              </li>
            ))}
          </ul>
          <p class="head faint" aria-hidden="true">
            {[MINUTES, MINUTES / 2, 0].map((minutes) => (
              <span key={minutes}>{hourMinute(now - minutes * 60_000, 60_000)}</span>
            ))}
          </p>
        </div>
      )}
      {lines.length > LABELS && (
        <p class="note">{printCount(lines.length - LABELS, 'more site')} with fewer answers.</p>
      )}
    </section>
  )
}

/** `4,220`, `0.25` */
export function describeRate(rate: number): string {
  return rate.toLocaleString('en', { maximumSignificantDigits: 3 })
}

import { formatHourMinute } from '@windrose/messages'
import { formatCount } from '@windrose/text'
import type { JSX } from 'preact'
import { Chip } from '../sites/site-table.tsx'
import { rateTicks } from '../traffic/stack-rates.ts'
import { spreadLabels } from './spread-labels.ts'
import { MINUTES, traceLine } from './trace-line.ts'

/** One line of an `HourChart`. */
export interface ChartLine {
  readonly name: string
  readonly colour: string | undefined
  /** One for each minute, oldest first; null without data. */
  readonly values: readonly (number | null)[]
}

interface HourChartProps {
  readonly title: string
  readonly note: string
  /** The text that replaces a chart without data. */
  readonly empty: string
  readonly lines: readonly ChartLine[]
  readonly format: (value: number) => string
  /** The axis goes at least this high, so that noise does not fill the chart. */
  readonly least?: number
  /** The server's time, in epoch milliseconds. */
  readonly now: number
}

/** Pixels, as in the style. */
const HEIGHT = 140
const LABEL_HEIGHT = 20
/** The middle of a label is at its line. */
const LOWEST = HEIGHT - LABEL_HEIGHT / 2
const LABELS = 6

/** Lines over the last hour, each with its name and present value at the end. */
export function HourChart({ title, note, empty, lines: all, format, least = 0, now }: HourChartProps): JSX.Element {
  const lines = all
    .filter(({ values }) => values.some((value) => value !== null))
    .map((line) => ({ ...line, last: line.values.at(-1) ?? null }))
    .sort((a, b) => (b.last ?? 0) - (a.last ?? 0))
  const peak = Math.max(0, ...lines.map(({ values }) => Math.max(...values.map(Number))))
  const max = rateTicks(Math.max(least, peak)).at(-1)!
  const named = lines.slice(0, LABELS)
  const tops = named.map(({ last }) => (1 - (last ?? 0) / max) * LOWEST)
  const places = spreadLabels(tops, LABEL_HEIGHT, LOWEST)
  return (
    <section>
      <div class="head">
        <h2>{title}</h2>
        <span class="note">{note}</span>
      </div>
      {lines.length === 0 ? (
        <p>{empty}</p>
      ) : (
        <div class="rates">
          <small>{format(max)}</small>
          <svg
            viewBox={`0 0 ${MINUTES - 1} 100`}
            preserveAspectRatio="none"
            role="img"
            aria-label={`At most ${format(peak)} in the last hour`}
          >
            <path class="limit" d={`M0 0H${MINUTES - 1}`} />
            {lines.map(({ name, colour, values }) => (
              <path key={name} style={{ stroke: colour }} d={traceLine(values, max)} />
            ))}
          </svg>
          <ul>
            {named.map(({ name, colour, last }, i) => (
              <li key={name} style={{ top: `${places[i]! - i * LABEL_HEIGHT}px` }}>
                <Chip colour={colour} />
                {name} {last === null ? 'no data' : format(last)}
              </li>
            ))}
          </ul>
          <p class="head faint" aria-hidden="true">
            {[MINUTES, MINUTES / 2, 0].map((minutes) => (
              <span key={minutes}>{formatHourMinute(now - minutes * 60_000, 60_000)}</span>
            ))}
          </p>
        </div>
      )}
      {lines.length > LABELS && (
        <p class="note">{formatCount(lines.length - LABELS, 'more site')} with lower values.</p>
      )}
    </section>
  )
}

/** Formats a rate with three significant digits: `4,220`, `0.25`. */
export function describeRate(rate: number): string {
  return rate.toLocaleString('en', { maximumSignificantDigits: 3 })
}

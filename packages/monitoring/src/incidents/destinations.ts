import type { DestinationsBody } from '@windrose/api'
import { formatTime, formatTimeOrNull } from '@windrose/core'
import { PERIODS_MAX } from './periods.ts'

/** Where the clients of a failed pool went in one period. Times are in epoch milliseconds. */
export interface Destinations extends Omit<DestinationsBody, 'from' | 'to'> {
  readonly from: number
  /** Absent while it lasts. */
  readonly to?: number
}

/** Adds the present destinations to the periods of a service, oldest first, if they differ from the last ones. */
export function followDestinations(known: readonly Destinations[], present: Destinations): readonly Destinations[] {
  const last = known.at(-1)
  if (last !== undefined && last.to === undefined) {
    if (areAlike(last, present)) return known
    if (present.from - last.from < TOGETHER_MS) return replaceLast(known, { ...present, from: last.from })
  }
  const earlier = endDestinations(known, present.from)
  const shortest =
    earlier.length < PERIODS_MAX ? undefined : earlier.toSorted((a, b) => destinationsMs(a) - destinationsMs(b))[0]
  return [
    ...earlier.filter((period) => period !== shortest),
    { ...present, from: Math.max(present.from, last?.to ?? 0) },
  ]
}

/** Ends the periods at a time. */
export function endDestinations(known: readonly Destinations[], at: number): readonly Destinations[] {
  return known.flatMap((period) => (period.from > at ? [] : { ...period, to: Math.min(at, period.to ?? at) }))
}

/** Adds the part of a period that follows the known ones. It must not begin before the last of them. */
export function appendDestinations(known: readonly Destinations[], next: Destinations): readonly Destinations[] {
  const { to: until = Infinity, ...last } = known.at(-1) ?? { ...next, to: -Infinity }
  if ((next.to ?? Infinity) - until < TOGETHER_MS || until === Infinity) return known
  if (next.from > until || !areAlike(last, next)) return [...known, { ...next, from: Math.max(next.from, until) }]
  return [...known.slice(0, -1), { ...last, ...(next.to !== undefined && { to: next.to }) }]
}

/** The length of a period in milliseconds. One that lasts is longer than all others. */
export function destinationsMs({ from, to = Number.MAX_SAFE_INTEGER }: Destinations): number {
  return to - from
}

/** A period as the control API shows it. */
export function toDestinationsBody({ from, to, ...shares }: Destinations): DestinationsBody {
  return { from: formatTime(from), to: formatTimeOrNull(to), ...shares }
}

/** Without the short period, the one before it may go on. */
function replaceLast(known: readonly Destinations[], present: Destinations): readonly Destinations[] {
  const { to, ...before } = known.at(-2) ?? present
  return to === present.from && areAlike(before, present)
    ? [...known.slice(0, -2), before]
    : [...known.slice(0, -1), present]
}

function areAlike(a: Destinations, b: Destinations): boolean {
  return (
    a.moved.length === b.moved.length &&
    a.moved.every(({ to, share, isDown }) => {
      const same = b.moved.find((move) => move.to === to && move.isDown === isDown)
      return same !== undefined && (a.by !== b.by || Math.abs(same.share - share) < DRIFT)
    })
  )
}

/** The endpoints of a site get their verdicts one after the other: that is one change. */
const TOGETHER_MS = 2000
/** Shares of recent queries change a little all the time. */
const DRIFT = 0.05

import type { BoundsBody } from '@windrose/api'
import { formatClock } from './clock.ts'

/** A duration that is known within bounds, in milliseconds. `most` is infinite if no server saw its start or its end. */
export interface DurationBounds {
  readonly least: number
  readonly most: number
}

/** The time from one moment to another. A moment that is known exactly is given in ISO 8601. */
export function timeBetween(began: BoundsBody, ended: BoundsBody | string): DurationBounds {
  const { earliest, latest } = typeof ended === 'string' ? { earliest: ended, latest: ended } : ended
  const span = (from: string | null, to: string | null, unknown: number): number =>
    from === null || to === null ? unknown : Math.max(0, Date.parse(to) - Date.parse(from))
  return { least: span(began.latest, earliest, 0), most: span(began.earliest, latest, Infinity) }
}

/** Formats a duration within bounds: `35 s to 41 s`, `at least 3 min 2 s`. The bounds are rounded outwards, so that they stay true. */
export function formatDurationBounds({ least, most }: DurationBounds): string {
  const low = secondsWords(Math.floor(least / 1000))
  if (most === Infinity) return least < 1000 ? 'an unknown time' : `at least ${low}`
  const high = secondsWords(Math.ceil(most / 1000))
  return low === high ? low : least < 1000 ? `up to ${high}` : `${low} to ${high}`
}

function secondsWords(seconds: number): string {
  if (seconds < 120) return `${seconds} s`
  const parts = { h: Math.floor(seconds / 3600), min: Math.floor(seconds / 60) % 60, s: seconds % 60 }
  return Object.entries(parts)
    .flatMap(([unit, count]) => (count === 0 ? [] : `${count} ${unit}`))
    .join(' ')
}

/**
 * Formats a time within bounds: `11:12:04 to 11:12:09`, `after 11:12:04`. It has the date if that is not the one of `day`, in epoch
 * milliseconds.
 */
export function formatTimeBounds({ earliest, latest }: BoundsBody, day: number): string {
  const from = earliest && formatClock(earliest, day)
  const to = latest && formatClock(latest, day)
  if (from === null) return to === null ? 'unknown' : `by ${to}`
  return to === null ? `after ${from}` : from === to ? from : `${from} to ${to}`
}

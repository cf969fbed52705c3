import { readTime } from '@windrose/system'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import { readDuration } from '@windrose/text'

/** A time of the API as `2026-03-09 11:19:40 UTC`. Options such as `--at` read this form. */
export function formatUtcTime(time: string): string {
  return time.replace(/T(\d\d:\d\d:\d\d)(?:\.\d+)?Z$/, ' $1 UTC')
}

/** Like `formatUtcTime`, with the time of this machine's zone if that differs: a time without a zone is read in it. */
export function formatTimeHere(time: string, minutesBehindUtc: number = new Date(time).getTimezoneOffset()): string {
  if (minutesBehindUtc === 0) return formatUtcTime(time)
  const local = new Date(Date.parse(time) - minutesBehindUtc * 60_000).toISOString()
  return `${formatUtcTime(time)} (${local.slice(11, 16)} local time)`
}

/** Reads the value of an option such as `--for`. Returns milliseconds. */
export function readDurationOption(option: string, text: string, likelyUnit: 's' | 'm' = 'm'): number {
  const span = readDuration(text)
  if (span !== undefined) return span
  const expected = /^\d+$/.test(text)
    ? `add a unit, such as ${text}${likelyUnit}`
    : 'expected a duration such as 30m, 2h or 1d'
  throw new CommandFailure(`${option} ${text}: ${expected}`, ExitCode.usage)
}

/**
 * Reads a time that a user typed, and returns it as ISO 8601 in UTC. Without a zone it is local time, and without a day the next
 * (or last) such time.
 */
export function readMoment(text: string, now: Date, direction: 'future' | 'past' = 'future'): string {
  const time = readTime(text, {
    zone: 'local',
    [direction === 'future' ? 'after' : 'before']: now.getTime(),
    examples: '22:30 or 2026-03-01T22:30',
  })
  if (typeof time !== 'number') throw new CommandFailure(time.problem)
  return new Date(time).toISOString()
}

/** Reads the value of `--from`. A start in the current minute means now, and not tomorrow: the result is then undefined. */
export function readStart(text: string, now: Date): string | undefined {
  const minuteAgo = new Date(now.getTime() - 60_000)
  const start = readMoment(text, minuteAgo)
  return new Date(start) > minuteAgo && new Date(start) <= now ? undefined : start
}

import { CommandFailure } from '../exit-code.ts'

/**
 * Reads a time that a user typed, and returns it as ISO 8601 in UTC. `22:30` is the next (or last) such time in the local time
 * zone; other inputs have a date, such as `2026-03-01T22:30`.
 */
export function readMoment(text: string, now: Date, direction: 'future' | 'past' = 'future'): string {
  const [, hours, minutes] = /^([01]?\d|2[0-3]):([0-5]\d)$/.exec(text) ?? []
  const time = hours === undefined ? new Date(text) : new Date(now)
  if (Number.isNaN(time.getTime())) {
    throw new CommandFailure(`invalid time "${text}": expected one such as 22:30 or 2026-03-01T22:30`)
  }
  if (hours !== undefined) {
    time.setHours(Number(hours), Number(minutes), 0, 0)
    if (direction === 'future' && time <= now) time.setDate(time.getDate() + 1)
    if (direction === 'past' && time > now) time.setDate(time.getDate() - 1)
  }
  return time.toISOString()
}

import { readTime } from '@windrose/system'
import { CommandFailure } from '../exit-code.ts'

/**
 * Reads a time that a user typed, and returns it as ISO 8601 in UTC. Without a zone it is local time, and without a day the next
 * (or last) such time.
 */
export function readMoment(text: string, now: Date, direction: 'future' | 'past' = 'future'): string {
  const time = readTime(text, { zone: 'local', [direction === 'future' ? 'after' : 'before']: now.getTime() })
  if (typeof time !== 'number')
    throw new CommandFailure(
      `${time.problem.replace(/: expected one.*/, '')}: expected one such as 22:30 or 2026-03-01T22:30`,
    )
  return new Date(time).toISOString()
}

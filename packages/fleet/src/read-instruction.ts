import { type Challenge, type Override, printOverrideTarget, type Revocation } from '@windrose/health'
import type { Log } from '@windrose/system'
import { fieldsOf, isTime } from './server-body.ts'

export function logOverride(
  log: Log,
  event: 'began' | 'expired',
  { id, action, target, reason, author }: Override,
): void {
  const name = printOverrideTarget(target)
  const fields = { event: `override_${event}`, override: id, target: name, action, author, reason }
  log.info(fields, `${action} of ${name} ${event} (${author}: ${reason})`)
}

/** Checks an override that another server sent, maybe with another version. */
export function isOverride(value: unknown): value is Override {
  const { id, target, action, reason, author, createdAt, startsAt = 0, expiresAt } = fieldsOf(value)
  const { kind, ...names } = fieldsOf(target)
  const wanted = TARGETS.get(kind)
  return (
    [id, reason, author].every((text) => typeof text === 'string') &&
    ['drain', 'down', 'up'].includes(action as string) &&
    wanted?.every((name) => typeof names[name] === 'string') === true &&
    isTime(createdAt) &&
    isTime(startsAt) &&
    (expiresAt === undefined || isTime(expiresAt))
  )
}

/** Checks a challenge that another server sent. */
export function isChallenge(value: unknown): value is Challenge {
  const { id, name, value: text, author, createdAt, expiresAt } = fieldsOf(value)
  const hasTexts = [id, name, text, author].every((one) => typeof one === 'string')
  return hasTexts && isTime(createdAt) && isTime(expiresAt)
}

/** Checks a revocation that another server sent. */
export function isRevocation(value: unknown): value is Revocation {
  const { id, sha256, createdAt } = fieldsOf(value)
  return typeof id === 'string' && typeof sha256 === 'string' && isTime(createdAt)
}

const TARGETS: ReadonlyMap<unknown, readonly string[]> = new Map([
  ['site', ['site']],
  ['service', ['service']],
  ['pool', ['service', 'site']],
  ['endpoint', ['service', 'site', 'endpoint']],
])

import type { OverrideBody } from '@windrose/api'
import { formatAction } from '@windrose/messages'
import type { Override } from '@windrose/overrides'
import { teamOfAuthor } from '@windrose/system'
import { formatOverrideTarget } from '@windrose/text'
import { formatTime, formatTimeOrNull } from './format-values.ts'
import type { Server } from './server.ts'

/** An override as the API shows it. */
export function toOverrideBody(override: Override): OverrideBody {
  const { id, target, action, reason, author, createdAt, startsAt = createdAt, expiresAt } = override
  const team = teamOfAuthor(author)
  return {
    id,
    target: formatOverrideTarget(target),
    kind: target.kind,
    action,
    ...(override.percent !== undefined && { share: override.percent / 100 }),
    ...(override.drill === true && { drill: true }),
    ...(override.deploy && { deploy: true }),
    ...(override.outage && { outage: override.outage }),
    reason,
    author,
    ...(team !== undefined && { team }),
    createdAt: formatTime(createdAt),
    startsAt: formatTime(startsAt),
    expiresAt: formatTimeOrNull(expiresAt),
  }
}

/** Logs a new override. */
export function logOverrideMade(log: Server['log'], override: Override): void {
  log.info(
    { event: 'override_made', ...fieldsOf(override) },
    `override made by ${override.author}: ${describeOverride(override)}`,
  )
}

/** Logs the end of an override before its time. */
export function logOverrideCleared(log: Server['log'], override: Override, by: string): void {
  log.info(
    { event: 'override_cleared', ...fieldsOf(override), by },
    `override cleared by ${by}: ${describeOverride(override)}`,
  )
}

function fieldsOf({ id, target, action, author, reason }: Override): Readonly<Record<string, string>> {
  return { override: id, target: formatOverrideTarget(target), action, author, reason }
}

/** Describes an override for people: `drain site:fra: kernel update`. */
export function describeOverride(override: Override): string {
  return `${formatAction(toOverrideBody(override))} ${formatOverrideTarget(override.target)}: ${override.reason}`
}

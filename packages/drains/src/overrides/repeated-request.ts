import type { Override } from '@windrose/overrides'
import { formatOverrideTarget } from '@windrose/text'

/**
 * For how long an equal request counts as a repetition. A later one is meant: it extends the first, or follows an end of it that this
 * server has not heard of.
 */
const REPEAT_MS = 120_000

/**
 * Whether a request asks for an override that exists, as after a double click or a lost response. Only the content is compared, so
 * callers need no key, and may repeat a request at another server. Each deploy has a drain of its own, because it ends that drain.
 */
export function isRepeatOf(first: Override, asked: Override): boolean {
  const isPlain = ({ deploy, drill, alerts }: Override): boolean => (deploy ?? drill ?? alerts) === undefined
  return (
    Math.abs(asked.createdAt - first.createdAt) <= REPEAT_MS &&
    isPlain(first) &&
    isPlain(asked) &&
    contentOf(first) === contentOf(asked) &&
    endsAlike(first, asked)
  )
}

function contentOf({ target, action, percent, outage, reason, author, startsAt }: Override): string {
  return JSON.stringify([formatOverrideTarget(target), action, percent, outage, reason, author, startsAt])
}

/**
 * Whether two overrides end at about the same time. A duration counts from each request. A short one that is repeated late would lose much
 * of its time.
 */
function endsAlike(first: Override, asked: Override): boolean {
  if (first.expiresAt === asked.expiresAt) return true
  if (first.expiresAt === undefined || asked.expiresAt === undefined) return false
  const durationMs = asked.expiresAt - asked.createdAt
  return durationMs === first.expiresAt - first.createdAt && asked.createdAt - first.createdAt <= durationMs / 10
}

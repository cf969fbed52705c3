import { type Override, printOverrideTarget } from '@windrose/health'

/**
 * Whether a request asks for an override that exists, as after a double click or a lost response. Only the content is compared, so
 * callers need no key, and may repeat a request at another server. Each deploy has a drain of its own, because it ends that drain.
 */
export function isRepeatOf(first: Override, asked: Override): boolean {
  const isPlain = ({ deploy, drill, alerts }: Override): boolean => (deploy ?? drill ?? alerts) === undefined
  return (
    first.reason === asked.reason &&
    isPlain(first) &&
    isPlain(asked) &&
    contentOf(first) === contentOf(asked) &&
    endsAlike(first, asked)
  )
}

function contentOf({ target, action, percent, outage, author, startsAt }: Override): string {
  return JSON.stringify([printOverrideTarget(target), action, percent, outage, author, startsAt])
}

/** A duration counts from each request. A caller that repeats it much later wants the later end, and gets another override. */
function endsAlike(first: Override, asked: Override): boolean {
  if (first.expiresAt === asked.expiresAt) return true
  if (first.expiresAt === undefined || asked.expiresAt === undefined) return false
  const durationMs = asked.expiresAt - asked.createdAt
  return (
    durationMs === first.expiresAt - first.createdAt && Math.abs(asked.createdAt - first.createdAt) <= durationMs / 10
  )
}

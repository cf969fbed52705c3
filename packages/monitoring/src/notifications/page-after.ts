import type { NotifyTarget } from '@windrose/config'
import type { Problem } from '@windrose/fleet'
import type { Incident } from '../incidents/incident.ts'
import { type Belief, hasNoAddress } from './evidence.ts'
import { type Group, isAlarm } from './groups.ts'
import type { OpenGroup } from './open-group.ts'
import { recordsOf, type TrackedProblem } from './tracked-problems.ts'

/** One group at one moment. */
export interface Pending {
  readonly group: Group
  readonly open: OpenGroup
  /** The open incident of a site, as far as it concerns the receiver. */
  readonly ongoing: Incident | undefined
  /** The news that has lasted for the delay of its kind. */
  readonly due: readonly TrackedProblem[]
  readonly belief: Belief
  /** Whether another server sees something wrong. */
  readonly firesElsewhere: boolean
}

/** For how many milliseconds a problem of this kind must have lasted. The alarms have timers of their own. */
export function pageAfterOf({ pageAfterMs = 0 }: NotifyTarget, group: Group): number {
  return isShared(group) ? pageAfterMs : 0
}

/** Whether the problems of a group wait for `page_after`, and may share a page with those of others. */
export function isShared({ kind }: Group): boolean {
  return kind === 'site_down' || kind === 'pool_unreliable'
}

/**
 * The news of other groups that a page to a receiver with `page_after` names too, and then stands for (A13). Probes need minutes to confirm
 * that pools half work, each by chance, so a page about errors also names the pools whose probes fail already.
 */
export function findSharing(
  target: NotifyTarget,
  own: Pending,
  groups: readonly Pending[],
  now: number,
): readonly TrackedProblem[] {
  if (!target.pageAfterMs || !(isShared(own.group) || isAlarm(own.group))) return []
  const isWorst = hasNoAddress(recordsOf(own.due))
  const hasErrors = isWorst || own.group.kind !== 'site_down' || own.due.some(({ times }) => times > 0)
  const joins = ({ group, due, belief }: Pending): boolean =>
    group.kind === 'unreliable'
      ? hasErrors
      : isShared(group) && now >= belief.sureAt && (isWorst || !hasNoAddress(recordsOf(due)))
  return groups.flatMap((other) =>
    other !== own && joins(other) ? other.due.filter(({ isSending }) => !isSending) : [],
  )
}

/**
 * Whether the news of a site is only a ticket. For people it is if it has moved no client, or if slower checks have found more failovers of a
 * fault that has paged: these pools last worked before the page.
 */
export function isMinor(
  { failovers, pageAfterMs }: NotifyTarget,
  news: readonly Problem[],
  { accepted, sent }: OpenGroup,
): boolean {
  if (news[0]!.kind !== 'site_down' || hasNoAddress(news)) return false
  const pagedAt = accepted.findLast(({ update }) => !sent!.tickets?.includes(update))?.at ?? Number.NaN
  const isFoundLate = ({ since = 0, impact }: Problem): boolean =>
    !impact!.awaitsFailback && impact!.workedAt! < pagedAt && since > pagedAt && since - pagedAt < SLOW_CHECK_MS
  return (
    failovers === 'ticket' ||
    (Boolean(pageAfterMs) && news.every((problem) => problem.impact!.isIdle || isFoundLate(problem)))
  )
}

const SLOW_CHECK_MS = 120_000

import { type Check, FOLLOW_UP_MS, OVERDUE_MIN_MS, RENEWALS_PER_SECOND } from './check.ts'

/** The longest time until a target that works again is up. */
export function riseTimeMs({ intervalMs, fastIntervalMs = intervalMs, timeoutMs, rise, jitter }: Check): number {
  return intervalMs * (1 + jitter) + (rise - 1) * fastIntervalMs + timeoutMs
}

/**
 * The check time, if an endpoint dies just before a probe, and just after one. It is for one place. Several take turns, but the site
 * may have had one of them, and their messages take time too.
 */
export function checkTimeMs(check: Check): readonly [min: number, max: number] {
  if (check.type === 'push') return [0, check.ttlMs]
  const { intervalMs, fastIntervalMs, timeoutMs, fall, jitter, downAfterMs } = check
  if (downAfterMs === undefined) {
    const stepMs = fastIntervalMs === undefined ? intervalMs : Math.max(fastIntervalMs, timeoutMs)
    const failingMs = (fall - 1) * stepMs + timeoutMs
    // The silence of a kept connection is no failure.
    return [failingMs, failingMs + intervalMs * (1 + jitter + Number(check.keepConnectionMs !== undefined))]
  }
  const followedMs = (fall - 1) * FOLLOW_UP_MS + timeoutMs
  // The verdict comes with a result, and follow-ups are a quarter of `down_after` apart.
  const lateMs = 2 * OVERDUE_MIN_MS + (followedMs < downAfterMs ? Math.min(downAfterMs / 4, intervalMs) : 0)
  const failingMs = Math.max(followedMs, downAfterMs)
  return [failingMs, failingMs + lateMs + intervalMs * (1 + jitter)]
}

/** Whether the targets of a check can be passive. One response then changes their role, without `rise` or `fall`. */
export function hasRoles(check: Check): boolean {
  return 'passiveWhen' in check
}

/** The time in which the successor of a target that has become passive must be seen. A cluster gets 10 s to elect one. */
export function switchoverMs({ intervalMs, jitter, timeoutMs }: Check): number {
  return 10_000 + intervalMs * (1 + jitter) + timeoutMs
}

/** What a kept connection competes with for its renewal. */
export interface RenewalRivals {
  readonly sites: number
  /** The pools at its site. */
  readonly pools: number
  /** The kept connections of its site, and of its pool. */
  readonly ofSite: number
  readonly ofPool: number
}

/** The longest that a kept connection waits for its renewal. A site's turns alternate between its pools and its oldest connections. */
export function renewalWaitMs({ sites, pools, ofSite, ofPool }: RenewalRivals): number {
  const turns = pools === 1 ? ofSite : 2 * Math.min(ofSite, pools * ofPool)
  return (1000 * turns * Math.min(sites, RENEWALS_PER_SECOND)) / RENEWALS_PER_SECOND
}

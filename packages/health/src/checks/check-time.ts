import { BEAT_MS, SILENCE_MS } from '@windrose/system'
import { type Check, FOLLOW_UP_MS, OVERDUE_MIN_MS, RENEWALS_PER_SECOND } from './check.ts'

/*
 * How long a check takes. The answers differ on purpose: `checkTimeMs` and `riseTimeMs` are what users are promised, and the others
 * are the longer times for which a server waits before it draws a conclusion from a missing result.
 */

/** The longest time from one result of a target to the next. */
export function probeRoundMs({ intervalMs, jitter, timeoutMs }: Check): number {
  return intervalMs * (1 + jitter) + timeoutMs
}

/** The longest time until a target that works again is up. */
export function riseTimeMs({ intervalMs, fastIntervalMs = intervalMs, timeoutMs, rise, jitter }: Check): number {
  return intervalMs * (1 + jitter) + (rise - 1) * fastIntervalMs + timeoutMs
}

/**
 * The shortest and the longest time in which one vantage finds an endpoint dead: if it dies just before a probe, and just after one.
 * Several vantages need not be faster, because one of them may stand at the failed site, and their messages take time too.
 */
export function checkTimeMs(check: Check): readonly [min: number, max: number] {
  if (check.type === 'push') return [0, check.ttlMs]
  const { intervalMs, fastIntervalMs, timeoutMs, fall, jitter, downAfterMs } = check
  if (downAfterMs === undefined) {
    const stepMs = fastIntervalMs === undefined ? intervalMs : Math.max(fastIntervalMs, timeoutMs)
    const failingMs = (fall - 1) * stepMs + timeoutMs
    // A timeout on a reused connection does not count as a failure, which costs one more interval.
    return [failingMs, failingMs + intervalMs * (1 + jitter + Number(check.keepConnectionMs !== undefined))]
  }
  // The runs of a command do not overlap, and the next one may begin a quarter of `down_after` late.
  const stepMs = check.type === 'command' ? timeoutMs + Math.max(FOLLOW_UP_MS, downAfterMs / 4) : FOLLOW_UP_MS
  const followedMs = (fall - 1) * stepMs + timeoutMs
  // The verdict comes with a result, and follow-ups are a quarter of `down_after` apart.
  const lateMs = 2 * OVERDUE_MIN_MS + (followedMs < downAfterMs ? Math.min(downAfterMs / 4, intervalMs) : 0)
  const failingMs = Math.max(followedMs, downAfterMs)
  return [failingMs, failingMs + lateMs + intervalMs * (1 + jitter)]
}

/** The longest time from the death of a target until a reporter reports it, if every probe waits for its regular turn. */
export function detectionMs(check: Check): number {
  if (check.type === 'push') return check.ttlMs
  const { intervalMs, fall, timeoutMs, downAfterMs = 0 } = check
  // A timeout on a reused connection does not count as a failure, which costs one more interval.
  const onKept = check.keepConnectionMs === undefined ? 0 : 1
  return intervalMs * (onKept + Math.max(fall, probesToCover(downAfterMs, intervalMs))) + timeoutMs
}

/** The time for which a target that is up stays so, whatever happens to it. It limits the TTL. */
export function upForMs({ intervalMs, fall, downAfterMs }: Check): number {
  return downAfterMs ?? intervalMs * fall
}

/** The time for which failures between successes count as a burst, and make no target unreliable: 7 s by default. */
export function burstMs({ downAfterMs = 0 }: Check): number {
  return 3.5 * downAfterMs
}

/** How many probes at an interval it takes until the first and the last are `spanMs` apart. */
export function probesToCover(spanMs: number, intervalMs: number): number {
  return 1 + Math.ceil(spanMs / intervalMs)
}

/**
 * The longest time until a target is up after the repair of a link. The probe that was under way may still fail, so the first success may
 * take two intervals.
 */
export function riseAfterCutMs({ rise, intervalMs, fastIntervalMs = intervalMs, timeoutMs }: Check): number {
  return 2 * intervalMs + (rise - 1) * Math.min(intervalMs, Math.max(fastIntervalMs, timeoutMs)) + timeoutMs
}

/** The longest time until others have the second result of a new target. That probe starts up to two intervals after the first. */
export function secondResultMs({ intervalMs, jitter, timeoutMs }: Check): number {
  return (2 + jitter) * intervalMs + timeoutMs + BEAT_MS
}

/** The longest time until the votes reflect `probes` new results. The vote of a vantage that is lost counts for a while. */
export function voteLagMs(check: Check, probes: number): number {
  return (check.type === 'push' ? check.ttlMs : probes * check.intervalMs + check.timeoutMs) + SILENCE_MS
}

/** The longest time until probes have changed a result, either way. It is 0 for a push check, which sends no probes. */
export function turnMs(check: Check): number {
  const { type, rise, fall, intervalMs, timeoutMs } = check
  return type === 'push' ? 0 : Math.max((Math.max(rise, fall) + 1) * intervalMs + timeoutMs, detectionMs(check))
}

/** Whether the targets of a check can be passive. One response then changes their role, without `rise` or `fall`. */
export function hasRoles(check: Check): boolean {
  return 'passiveWhen' in check
}

/** The time in which the successor of a target that has become passive must be seen. A cluster gets 10 s to elect one. */
export function switchoverMs({ intervalMs, jitter, timeoutMs }: Check): number {
  return 10_000 + intervalMs * (1 + jitter) + timeoutMs
}

/** A check as it runs while a manual failover waits for its results. Its probes are a few seconds apart, whatever its interval. */
export function whileAwaited(check: Check): Check {
  const intervalMs = Math.min(check.intervalMs, Math.max(AWAITED_INTERVAL_MS, check.timeoutMs))
  return { ...check, intervalMs, fastIntervalMs: Math.min(check.fastIntervalMs ?? intervalMs, intervalMs) }
}

const AWAITED_INTERVAL_MS = 5000

/** The longest time from the first success of an awaited target until other processes have heard that it is up. */
export function awaitedRiseMs(check: Check): number {
  return BEAT_MS + (check.rise - 1) * whileAwaited(check).fastIntervalMs!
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

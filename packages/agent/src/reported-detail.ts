import {
  type Check,
  type FailureScore,
  isErrorResponse,
  isUpState,
  type LoadFigure,
  type ProbeResult,
  type TargetDetail,
  TargetState,
} from '@windrose/health'

/** The details of a target from its results, and the version that was last reported. Times are on the monotonic clock. */
export interface DetailState {
  /** When a probe last passed and last failed, in epoch milliseconds. */
  readonly times: { passedAt?: number; failedAt?: number }
  /** The latest result of each outcome. */
  readonly results: Partial<Record<ProbeResult['outcome'], ProbeResult>>
  readonly latest: ProbeResult
  /** Smoothed duration of successful probes. */
  readonly latencyMs: number | undefined
  /** The last load that was a number. */
  readonly figure: { readonly load: LoadFigure; readonly at: number } | undefined
  readonly reported: TargetDetail | undefined
  readonly reportedAt: number
}

/** Adds a probe's result to the details of its target. `before` must not be used afterwards. */
export function addResult(
  before: DetailState | undefined,
  latest: ProbeResult,
  now: number,
  timeMs: number,
): DetailState {
  const { outcome, durationMs, exchangeMs = durationMs, load } = latest
  const known = before?.latencyMs ?? exchangeMs
  // These are changed in place, which saves two objects for each probe.
  const { times = {}, results = {} } = before ?? {}
  results[outcome] = latest
  if (outcome !== 'inconclusive') times[outcome === 'success' ? 'passedAt' : 'failedAt'] = timeMs - durationMs
  return {
    times,
    results,
    latest,
    // Each success moves the average by a quarter of the difference.
    latencyMs: outcome === 'success' ? known + (exchangeMs - known) / 4 : before?.latencyMs,
    figure: load !== undefined && 'figure' in load ? { load, at: now } : before?.figure,
    reported: before?.reported,
    reportedAt: before?.reportedAt ?? 0,
  }
}

/**
 * Whether a target is up in the passive role. A passive response counts for `rise` and `fall` as any success does. The latest success tells
 * the role of a target that is alive.
 */
export function isPassive(known: DetailState | undefined, state: TargetState): boolean {
  return isUpState(state) && known?.results.success?.isPassive === true
}

/**
 * Updates the reported details if the change is worth reporting: a new reason at once, a latency that differs by a quarter after
 * 30 s, a load that differs by 2 % after 5 s. `state` is that of the `Reporter`, so it is "up" for a passive target.
 */
export function reportDetail(
  known: DetailState,
  state: TargetState,
  check: Check,
  now: number,
  score?: FailureScore,
): DetailState {
  const { results, latencyMs, reported, reportedAt } = known
  // A limiter can answer for a dead application, so its 429 does not replace the 5xx of a target that has never passed.
  const hidesError = state === TargetState.none && known.latest.isLimit && results.success === undefined
  const latest = hidesError && results.failure?.serverError ? results.failure : known.latest
  // A "down" from before a start has no reason yet. Servers would take that of an inconclusive probe for a sign of life.
  if (state === TargetState.down && results.failure === undefined && latest.outcome === 'inconclusive') return known
  const isAlive = isUpState(state)
  const isUp = isAlive && !isPassive(known, state)
  // The latest result that agrees with the state.
  const { reason, degraded, isExpiring, kind } =
    (state === TargetState.none ? undefined : results[isAlive ? 'success' : 'failure']) ?? latest
  const load = loadOf(known, check, now)
  const hasFailed = state === TargetState.none && latest.outcome === 'failure'
  const showsLife =
    state === TargetState.none && latest.outcome !== 'success' && (latest.showsLife ?? latest.isRateLimited)
  const detail: TargetDetail = {
    isUp,
    reason,
    ...(isAlive && !isUp ? { isPassive: true } : {}),
    ...(kind === 'silent' ? { isSilent: true } : {}),
    ...(hasFailed ? { hasFailed } : {}),
    ...(hasFailed && (showsLife || (kind === undefined && latest.durationMs < check.timeoutMs))
      ? { hasResponded: true }
      : {}),
    ...(showsLife ? { showsLife } : {}),
    ...(state === TargetState.none && latest.outcome === 'inconclusive' && !latest.isLimit ? { isBlind: true } : {}),
    ...((state === TargetState.down || state === TargetState.failing) &&
    latest.outcome === 'success' &&
    !latest.isPassive
      ? { isRecovering: true }
      : {}),
    ...(isAlive && latest.outcome === 'failure' && isErrorResponse(latest.reason) ? { hasErrorResponse: true } : {}),
    ...(known.times.failedAt === undefined ? {} : known.times),
    ...(isUp && degraded ? { degraded } : {}),
    ...(isAlive && isExpiring ? { isExpiring } : {}),
    ...(score === undefined ? {} : { failedPercent: score.isUnreliable ? score.percent : 0 }),
    ...(latencyMs === undefined ? {} : { latencyMs }),
    ...(load === undefined ? {} : { load }),
  }
  return reported === undefined || isWorthReporting(reported, detail, now - reportedAt)
    ? { ...known, reported: detail, reportedAt: now }
    : known
}

/**
 * Returns the probe details of one application, from those of the proxy that it shares with others. Each application has its own
 * certificate, and can be slow by itself.
 */
export function withOwnWarning(
  shared: TargetDetail | undefined,
  own: DetailState | undefined,
): TargetDetail | undefined {
  const success = own?.results.success
  if (!shared?.isUp || success === undefined) return shared
  const { degraded: _, isExpiring: __, ...common } = shared
  const { reason, degraded, isExpiring } = success
  return { ...common, reason, ...(degraded && { degraded }), ...(isExpiring && { isExpiring }) }
}

/**
 * The load to report. The last number stays valid for a few intervals of the check. After that, the reason why there is none is reported.
 */
function loadOf({ figure, latest }: DetailState, check: Check, now: number): LoadFigure | undefined {
  if (!('load' in check) || check.load === undefined) return undefined
  if (figure !== undefined && now - figure.at <= HELD_INTERVALS * check.intervalMs) return figure.load
  return latest.load ?? { problem: latest.reason }
}

function isWorthReporting(reported: TargetDetail, detail: TargetDetail, agoMs: number): boolean {
  if (reported.isUp !== detail.isUp || reported.reason !== detail.reason || reported.degraded !== detail.degraded)
    return true
  if (reported.hasFailed !== detail.hasFailed || reported.isBlind !== detail.isBlind) return true
  if (reported.isRecovering !== detail.isRecovering || isPassing(reported) !== isPassing(detail)) return true
  if (reported.failedPercent !== detail.failedPercent || reported.isPassive !== detail.isPassive) return true
  if (reported.hasErrorResponse !== detail.hasErrorResponse || reported.showsLife !== detail.showsLife) return true
  if (agoMs >= LOAD_MS && isOtherLoad(reported.load, detail.load)) return true
  const { latencyMs: before = 0 } = reported
  return agoMs >= LATENCY_MS && Math.abs((detail.latencyMs ?? 0) - before) > Math.max(before / 4, 1)
}

function isPassing({ passedAt = 0, failedAt = 0 }: TargetDetail): boolean {
  return passedAt >= failedAt
}

function isOtherLoad(before: LoadFigure | undefined, after: LoadFigure | undefined): boolean {
  if (before === undefined || after === undefined) return before !== after
  if ('figure' in before && 'figure' in after) return Math.abs(after.figure - before.figure) > before.figure * LOAD_PART
  return !('problem' in before && 'problem' in after && before.problem === after.problem)
}

const LATENCY_MS = 30_000
const LOAD_MS = 5000
const LOAD_PART = 0.02
const HELD_INTERVALS = 3

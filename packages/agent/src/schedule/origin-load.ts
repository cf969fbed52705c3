import { type Check, isGatewayError, type ProbeResult } from '@windrose/health'

/** The burst of the strictest limit that is expected to have one. Its rate is two probes in each interval. */
export const BURST = 5
/** By how much the load at the origin may differ from the computed one. */
const JITTER = 0.3

/** A probe as its origin's load has counted it. */
export interface LoadedProbe {
  readonly startedAt: number
  /** The served load when it began. */
  readonly load: number
  /** Whether that load is more than a strict limit admits, and than the origin has borne. */
  readonly followsBurst: boolean
}

/**
 * What the probes have asked of one origin, and what it has borne. A load is a number of probes, less two for each interval since: the
 * level of a leaky bucket. So it tells which failures a rate limit would explain. Times are milliseconds of one monotonic clock.
 */
export class OriginLoad {
  /** The load that it is known to bear: 0 until two probes have passed close together, then `BURST` until one passes beyond that. */
  borne = 0
  /** Whether an application has had probes of its own. */
  isShared = false
  /** The number of its targets in doubt, and of their runs of failures since the first came into doubt. */
  doubted = 0
  troubles = 0
  /** When the load of all probes will be 0, and that of the served ones. */
  #sentUntil = Number.NEGATIVE_INFINITY
  #servedUntil = Number.NEGATIVE_INFINITY
  /** When the last probe began that was served. */
  #servedAt = Number.NEGATIVE_INFINITY

  /** The load of all probes. */
  sent({ intervalMs }: Check, now: number): number {
    return countLoad(this.#sentUntil - now, intervalMs)
  }

  /** Counts a probe that begins. Call it for each one. */
  begin({ intervalMs }: Check, now: number): LoadedProbe {
    const load = countLoad(this.#servedUntil - now, intervalMs)
    this.#sentUntil = Math.max(this.#sentUntil, now) + intervalMs / 2
    this.#servedUntil = Math.max(this.#servedUntil, now) + intervalMs / 2
    return { startedAt: now, load, followsBurst: load + JITTER > Math.max(BURST, this.borne) }
  }

  /** Whether any limit that the regular probes fit twice has admitted this probe. */
  isRested({ intervalMs }: Check, { startedAt }: LoadedProbe): boolean {
    return startedAt - this.#servedAt >= intervalMs / 2
  }

  /** Marks a failure that a limiter explains, unless it continues a real one. A success shows what the origin bears. */
  end(check: Check, result: ProbeResult, probe: LoadedProbe, isRealRun: boolean): ProbeResult {
    const { startedAt, load } = probe
    const { outcome, kind, durationMs } = result
    if (result.first !== undefined) {
      const { first, ...second } = result
      // What admits the second request has admitted the first.
      const isReal = this.end(check, outcome === 'success' ? second : first, probe, isRealRun).unborneLoad === undefined
      const next = this.begin(check, startedAt)
      return this.end(check, second, next, isReal && !next.followsBurst)
    }
    if (outcome === 'success' && startedAt - this.#servedAt < check.intervalMs / 8) this.borne ||= BURST
    if (outcome === 'success' && load > BURST + (this.borne > 0 ? JITTER : 1)) this.borne = Number.POSITIVE_INFINITY
    const isPrompt = outcome === 'failure' && kind === undefined && durationMs < check.timeoutMs / 2
    const borne = isRealRun ? Math.max(BURST, this.borne) : this.borne
    const mayBeRefused = isPrompt && !isGatewayError(result) && !this.isRested(check, probe) && load + JITTER > borne
    // A limiter counts no request that it has refused.
    if (mayBeRefused) this.#servedUntil -= check.intervalMs / 2
    else this.#servedAt = Math.max(this.#servedAt, startedAt)
    if (!mayBeRefused || isRealRun) return result
    return { ...result, unborneLoad: load, ...(probe.followsBurst && { followsBurst: true }) }
  }
}

/** The load that takes so long to drain. */
function countLoad(drainMs: number, intervalMs: number): number {
  return (2 * Math.max(0, drainMs)) / intervalMs
}

import type { Check, ProbeResult, SampleOutcome } from '@windrose/health'

/**
 * Picks the probes of one target that show which share of its requests fails. Follow-ups and the fast interval crowd around
 * failures, so a sample is a scheduled probe that follows a success, about one in each interval. An outage thus costs one failure,
 * however long it takes.
 */
export class Sampler {
  #isPassing = false
  #sampledAt = Number.NEGATIVE_INFINITY
  /** Whether the last sample on a kept connection got a response, so no firewall drops the connections while they are idle. */
  #survivesIdle = false
  #fastestConnectMs = Number.POSITIVE_INFINITY
  #fastestMs: number | undefined
  /** The quick samples that have failed since the last success. */
  #quickFailures = 0

  /** Whether the last probe that changes the target's state has passed. */
  get isPassing(): boolean {
    return this.#isPassing
  }

  /** The duration of the fastest probe that has passed; 0 before the first. */
  get fastestMs(): number {
    return this.#fastestMs ?? 0
  }

  /** Notes the result of any probe but a quick sample. */
  see({ outcome, durationMs }: ProbeResult): void {
    if (outcome !== 'inconclusive') this.#isPassing = outcome === 'success'
    if (outcome !== 'success') return
    this.#fastestMs = Math.min(this.#fastestMs ?? durationMs, durationMs)
    this.#quickFailures = 0
  }

  /** How a quick sample counts. No follow-up tells bad luck from an outage here, so only the first failures of a run count. */
  takeQuick(result: ProbeResult, connectMs: number | undefined): SampleOutcome | undefined {
    if (result.outcome === 'inconclusive' || result.isRateLimited || result.isRepeat) return undefined
    this.#quickFailures = result.outcome === 'success' ? 0 : this.#quickFailures + 1
    if (result.outcome === 'success') return this.#gradeSuccess(connectMs)
    return this.#isPassing && this.#quickFailures <= RUN_MAX ? 'failed' : undefined
  }

  /** Whether a scheduled probe that begins now is a sample. */
  isDue({ intervalMs }: Check, now: number): boolean {
    return this.#isPassing && now - this.#sampledAt >= intervalMs / 2
  }

  /**
   * How a sample counts; undefined if it proves nothing. If a kept connection has only gone stale, a new connection decides:
   * that of the follow-up by which it `isOvertaken`, or else that of its retry.
   */
  take({ outcome, kind, durationMs }: ProbeResult, course: ProbeCourse, now: number): SampleOutcome | undefined {
    const { kept, isOvertaken, connectMs } = course
    const isLost = kept === 'lost' && outcome === 'failure'
    const isStale = isLost && (kind === 'closed' || !this.#survivesIdle)
    if (outcome === 'inconclusive') return undefined
    if (kept !== 'none') this.#survivesIdle = !isLost
    if (isStale && !isOvertaken) return undefined
    if (!course.isOnlyCounted) this.#sampledAt = now - durationMs
    return outcome === 'failure' && !isStale ? 'failed' : this.#gradeSuccess(connectMs)
  }

  #gradeSuccess(connectMs: number | undefined): SampleOutcome {
    if (connectMs === undefined) return 'passed'
    this.#fastestConnectMs = Math.min(this.#fastestConnectMs, connectMs)
    return connectMs - this.#fastestConnectMs >= RETRANSMISSION_MS ? 'stalled' : 'passed'
  }
}

interface ProbeCourse {
  /** What became of the kept connection that the probe used. */
  readonly kept: 'none' | 'open' | 'lost'
  readonly isOvertaken: boolean
  /** Whether it is a counted probe and no sample, so it does not delay the next sample. */
  readonly isOnlyCounted?: boolean
  /** For how long this process ran until the probe had a new connection. */
  readonly connectMs: number | undefined
}

/** TCP repeats a lost SYN after a second (RFC 6298 section 2.1). The rest allows for short delays of this process. */
const RETRANSMISSION_MS = 750
/** The failed quick samples of one run that count. With the failure of a regular sample, they stay below a verdict. */
const RUN_MAX = 2

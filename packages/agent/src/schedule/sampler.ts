import type { Check, ProbeResult, Sample } from '@windrose/health'

/**
 * Picks the probes of one target that show which share of its requests fails. Follow-ups and the fast interval crowd around
 * failures, so a sample is a scheduled probe that follows a success, about one in each interval. A restart thus costs one failure,
 * however long it takes.
 */
export class Sampler {
  #isPassing = false
  #sampledAt = Number.NEGATIVE_INFINITY
  /** The last sample on a kept connection got a response, so no firewall drops the connections while they are idle. */
  #survivesIdle = false
  #fastestConnectMs = Number.POSITIVE_INFINITY

  /** Call it with the result of any probe. */
  see({ outcome }: ProbeResult): void {
    if (outcome !== 'inconclusive') this.#isPassing = outcome === 'success'
  }

  /** Whether a scheduled probe that begins now is a sample. */
  isDue({ intervalMs }: Check, now: number): boolean {
    return this.#isPassing && now - this.#sampledAt >= intervalMs / 2
  }

  /**
   * How a sample counts; undefined if it proves nothing. If a kept connection has only gone stale, a new connection decides:
   * that of the follow-up by which it `isOvertaken`, or else that of its retry.
   */
  take({ outcome, kind, durationMs }: ProbeResult, course: Course, now: number): Sample | undefined {
    const { kept, isOvertaken, connectMs } = course
    const isLost = kept === 'lost' && outcome === 'failure'
    const isStale = isLost && (kind === 'closed' || !this.#survivesIdle)
    if (outcome === 'inconclusive') return undefined
    if (kept !== 'none') this.#survivesIdle = !isLost
    if (isStale && !isOvertaken) return undefined
    if (!course.isOnlyCounted) this.#sampledAt = now - durationMs
    if (outcome === 'failure' && !isStale) return 'failed'
    if (connectMs === undefined) return 'passed'
    this.#fastestConnectMs = Math.min(this.#fastestConnectMs, connectMs)
    return connectMs - this.#fastestConnectMs >= RETRANSMISSION_MS ? 'stalled' : 'passed'
  }
}

interface Course {
  /** What became of the kept connection that the probe used. */
  readonly kept: 'none' | 'open' | 'lost'
  readonly isOvertaken: boolean
  /** It is a counted probe and no sample, so it does not delay the next sample. */
  readonly isOnlyCounted?: boolean
  /** For how long this process ran until the probe had a new connection. */
  readonly connectMs: number | undefined
}

/** TCP repeats a lost SYN after a second (RFC 6298 section 2.1). The rest allows for short delays of this process. */
const RETRANSMISSION_MS = 750

import type { Check, ProbeResult } from '@windrose/health'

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

  /** Call it with the result of any probe. */
  see({ outcome }: ProbeResult): void {
    if (outcome !== 'inconclusive') this.#isPassing = outcome === 'success'
  }

  /** Whether a scheduled probe that begins now is a sample. */
  isDue({ intervalMs }: Check, now: number): boolean {
    return this.#isPassing && now - this.#sampledAt >= intervalMs / 2
  }

  /** Whether the result of a sample counts. If a kept connection has only gone stale, the retry is the sample. */
  take({ outcome, kind, durationMs }: ProbeResult, kept: KeptUse, now: number): boolean {
    const isLost = kept === 'lost' && outcome === 'failure'
    const isStale = isLost && (kind === 'closed' || !this.#survivesIdle)
    if (kept !== 'none') this.#survivesIdle = !isLost
    if (isStale || outcome === 'inconclusive') return false
    this.#sampledAt = now - durationMs
    return true
  }
}

/** What became of the kept connection that a probe used. */
export type KeptUse = 'none' | 'open' | 'lost'

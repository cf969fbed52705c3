/** A histogram of durations with cumulative buckets, as in Prometheus. */
export class DurationHistogram {
  readonly #counts = new Array<number>(DURATION_BOUNDS_MS.length + 1).fill(0)
  #sumMs = 0

  observe(durationMs: number): void {
    const bucket = DURATION_BOUNDS_MS.findIndex((bound) => durationMs <= bound)
    this.#counts[bucket < 0 ? DURATION_BOUNDS_MS.length : bucket]!++
    this.#sumMs += durationMs
  }

  get counts(): DurationCounts {
    let count = 0
    const atMost = this.#counts.map((more) => {
      count += more
      return count
    })
    return { atMost, sumMs: this.#sumMs }
  }
}

/** The buckets and the sum of a `DurationHistogram`. */
export interface DurationCounts {
  /** Number of durations up to each of DURATION_BOUNDS_MS, then the total. */
  readonly atMost: readonly number[]
  readonly sumMs: number
}

/** The upper bounds of the buckets: from an answer on the same machine to the longest common timeouts. */
export const DURATION_BOUNDS_MS: readonly number[] = [1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000]

/** From an answer that is copied to one that waits for a processor. */
export const ANSWER_BOUNDS_US: readonly number[] = [1, 2.5, 5, 10, 25, 50, 100, 250, 1000, 10_000]

/** The times from reading a query to having its response, estimated from the sample. */
export class AnswerTimes {
  /** Queries up to each of ANSWER_BOUNDS_US, then all. */
  readonly atMost: Float64Array = new Float64Array(ANSWER_BOUNDS_US.length + 1)
  sumMs = 0

  observe(tookMs: number, weight: number): void {
    const { atMost } = this
    for (let i = 0; i < atMost.length; i++) {
      if (tookMs * 1000 <= (ANSWER_BOUNDS_US[i] ?? Number.POSITIVE_INFINITY)) atMost[i]! += weight
    }
    this.sumMs += tookMs * weight
  }
}

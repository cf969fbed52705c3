/** A token bucket. It starts full. Times are milliseconds of one monotonic clock. */
export class TokenBucket {
  readonly #burst: number
  readonly #earnMs: number
  /** When the bucket is full again. */
  #fullAt = Number.NEGATIVE_INFINITY

  /** It holds `burst` tokens, and gains one in `earnMs`. */
  constructor(burst: number, earnMs: number) {
    this.#burst = burst
    this.#earnMs = earnMs
  }

  /** Whether a token can be taken so that the share `reserve` of the bucket is left. */
  has(now: number, reserve = 0): boolean {
    return Math.max(0, this.#fullAt - now) / this.#earnMs + 1 <= this.#burst * (1 - reserve)
  }

  /** Takes a token if there is one. */
  tryTake(now: number): boolean {
    const has = this.has(now)
    if (has) this.take(now)
    return has
  }

  take(now: number, tokens = 1): void {
    this.#fullAt = Math.max(this.#fullAt, now) + tokens * this.#earnMs
  }
}

/** The clock, passed in so that callers stay deterministic. */
export interface Clock {
  /** Epoch milliseconds. */
  readonly now: () => number
  /** Monotonic time in seconds; only differences have a meaning. */
  readonly seconds: () => number
}

/** The real clock. */
export const CLOCK: Clock = { now: Date.now, seconds: () => performance.now() / 1000 }

import type { Clock } from './host/clock.ts'

/** Enough of a clock to measure and to wait. */
export type Timing = Pick<Clock, 'monotonicMs' | 'after'>

/**
 * Limits how often a function runs, for changes that must not wait while there are few. The first few calls run it at once; later
 * ones wait and are merged into one run.
 */
export class Throttle {
  readonly #clock: Timing
  readonly #everyMs: number
  readonly #run: () => void
  /** All runs are used up until this time. */
  #spentUntil = Number.NEGATIVE_INFINITY
  #isWaiting = false

  /** `everyMs` is the mean time between two runs if it is called all the time. */
  constructor(clock: Timing, everyMs: number, run: () => void) {
    this.#clock = clock
    this.#everyMs = everyMs
    this.#run = run
  }

  ask(): void {
    if (this.#isWaiting) return
    const waitMs = this.#spentUntil - this.#clock.monotonicMs()
    if (waitMs <= 0) this.#runNow()
    else {
      this.#isWaiting = true
      this.#clock.after(waitMs, () => this.#runNow())
    }
  }

  #runNow(): void {
    this.#isWaiting = false
    this.#spentUntil = Math.max(this.#spentUntil, this.#clock.monotonicMs() - IN_A_ROW * this.#everyMs) + this.#everyMs
    this.#run()
  }
}

const IN_A_ROW = 10

/**
 * Runs a function soon after it is asked for, but in the long run for only a share of the time. Requests that come meanwhile are
 * merged. After a quiet time, several runs in a row are not delayed.
 */
export class TimeShare {
  readonly #run: () => void
  readonly #share: number
  readonly #clock: Clock
  /** The runs so far have used up their share until this time. */
  #spentUntil = Number.NEGATIVE_INFINITY
  #next: { readonly ran: Promise<void>; readonly waitMs: number } | undefined

  constructor(clock: Clock, share: number, run: () => void) {
    this.#clock = clock
    this.#share = share
    this.#run = run
  }

  /** The function never runs during this call. */
  ask(): void {
    if (this.#next !== undefined) return
    const waitMs = Math.max(0, Math.min(WAIT_MAX_MS, this.#spentUntil - this.#clock.monotonicMs()))
    const ran = new Promise<void>((resolve) => {
      this.#clock.after(waitMs, () => {
        this.#next = undefined
        resolve()
        this.#runNow()
      })
    })
    this.#next = { ran, waitMs }
  }

  /** Resolves when all that was asked for until now has run, or would have run if the clock had not stopped. */
  async settled(): Promise<void> {
    // The pause is as long as the timer and begins later, so it ends after it.
    if (this.#next !== undefined) await Promise.race([this.#next.ran, this.#clock.sleep(this.#next.waitMs)])
  }

  #runNow(): void {
    const start = this.#clock.monotonicMs()
    this.#run()
    const end = this.#clock.monotonicMs()
    const spentUntil = Math.max(this.#spentUntil, start - SAVED_MS) + (end - start) / this.#share
    this.#spentUntil = Math.min(spentUntil, end + WAIT_MAX_MS)
  }
}

/** The share of so much quiet time can be spent at once. */
const SAVED_MS = 2000
/** A run that was slow, perhaps only because the process was paused, delays the next one no longer than this. */
const WAIT_MAX_MS = 1000

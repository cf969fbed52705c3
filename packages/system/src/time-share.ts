/**
 * Runs a function soon after it is asked for, but in the long run for only a share of the time. Requests that come meanwhile are
 * merged. After a quiet time, several runs in a row are not delayed.
 */
export class TimeShare {
  readonly #run: () => void
  readonly #share: number
  readonly #clock: () => number
  /** The runs so far have used up their share until this time. */
  #spentUntil = Number.NEGATIVE_INFINITY
  #next: Promise<void> | undefined
  #isStopped = false

  /** `clock` gives milliseconds. */
  constructor(run: () => void, share: number, clock: () => number = () => performance.now()) {
    this.#run = run
    this.#share = share
    this.#clock = clock
  }

  /** The function never runs during this call. */
  ask(): void {
    const waitMs = Math.min(WAIT_MAX_MS, this.#spentUntil - this.#clock())
    this.#next ??= new Promise((resolve) => {
      const run = (): void => {
        this.#next = undefined
        resolve()
        if (!this.#isStopped) this.#runNow()
      }
      if (waitMs > 0) setTimeout(run, waitMs).unref()
      else setImmediate(run)
    })
  }

  /** Resolves when all that was asked for until now has run. */
  async settled(): Promise<void> {
    await this.#next
  }

  stop(): void {
    this.#isStopped = true
  }

  #runNow(): void {
    const start = this.#clock()
    this.#run()
    const end = this.#clock()
    const spentUntil = Math.max(this.#spentUntil, start - SAVED_MS) + (end - start) / this.#share
    this.#spentUntil = Math.min(spentUntil, end + WAIT_MAX_MS)
  }
}

/** The share of so much quiet time can be spent at once. */
const SAVED_MS = 2000
/** A run that was slow, perhaps only because the process was paused, delays the next one no longer than this. */
const WAIT_MAX_MS = 1000

import type { Cancel } from '@windrose/system'

interface Timer {
  readonly at: number
  readonly order: number
  run: (() => unknown) | undefined
}

/** The true time of a simulation, and all that is going to happen in it. Times are milliseconds since its start. */
export class Timeline {
  /** A binary heap, the earliest first. */
  readonly #timers: Timer[] = []
  readonly #held = new Set<Promise<unknown>>()
  #now = 0
  #count = 0

  get now(): number {
    return this.#now
  }

  /** Timers of the same time run in the order in which they were set. */
  after(ms: number, run: () => unknown): Cancel {
    const timer: Timer = { at: this.#now + Math.max(0, Math.ceil(ms)), order: this.#count++, run }
    const timers = this.#timers
    let i = timers.length
    for (; i > 0 && isEarlier(timer, timers[(i - 1) >> 1]!); i = (i - 1) >> 1) timers[i] = timers[(i - 1) >> 1]!
    timers[i] = timer
    return () => {
      timer.run = undefined
    }
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.after(ms, resolve))
  }

  /** Stops the time until `work` has ended. For work that needs turns of the real event loop, and no simulated time. */
  hold<T>(work: PromiseLike<T>): Promise<T> {
    const held = Promise.resolve(work).finally(() => this.#held.delete(held))
    this.#held.add(held)
    return held
  }

  /** Runs the timers up to `end`. After each, all promises go as far as they can. */
  async runUntil(end: number): Promise<void> {
    await this.settle()
    while (this.#timers.length > 0 && this.#timers[0]!.at <= end) {
      const { at, run } = this.#takeFirst()
      if (run === undefined) continue
      this.#now = at
      run()
      await this.settle()
    }
    this.#now = end
  }

  /** Resolves when all promises have gone as far as they can without time passing. */
  async settle(): Promise<void> {
    do await new Promise((resolve) => setImmediate(resolve))
    while (this.#held.size > 0)
  }

  #takeFirst(): Timer {
    const timers = this.#timers
    const first = timers[0]!
    const last = timers.pop()!
    if (timers.length === 0) return first
    let i = 0
    for (let child = 1; child < timers.length; child = 2 * i + 1) {
      if (child + 1 < timers.length && isEarlier(timers[child + 1]!, timers[child]!)) child++
      if (!isEarlier(timers[child]!, last)) break
      timers[i] = timers[child]!
      i = child
    }
    timers[i] = last
    return first
  }
}

function isEarlier(a: Timer, b: Timer): boolean {
  return a.at === b.at ? a.order < b.order : a.at < b.at
}

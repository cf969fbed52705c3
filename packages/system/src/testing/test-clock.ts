import type { Clock } from '../host/clock.ts'

const nextTurn = () => new Promise((resolve) => setImmediate(resolve))

/**
 * A clock whose time passes only by `advance`, and for a `sleep`: that returns without a real wait, after the timers that are due
 * before it. Timers of 0 ms run in the next turn of the event loop, as real ones do.
 */
export class TestClock implements Clock {
  #elapsedMs = 0
  #startMs: number
  #timers: { at: number; readonly everyMs?: number; readonly run: () => unknown }[] = []
  #passing = Promise.resolve()

  /** It begins at the real time by default, because signatures and certificates are checked against that. */
  constructor(wallMs = Date.now()) {
    this.#startMs = wallMs
  }

  readonly wallMs = () => this.#startMs + this.#elapsedMs
  readonly monotonicMs = () => this.#elapsedMs

  readonly after = (ms, run) => {
    if (ms > 0) return this.#add({ at: this.#elapsedMs + ms, run })
    const immediate = setImmediate(run)
    return () => clearImmediate(immediate)
  }

  readonly every = (ms, run) => this.#add({ at: this.#elapsedMs + ms, everyMs: ms, run })

  readonly sleep = async (ms) => void (await (ms > 0 ? this.advance(ms) : nextTurn()))

  /** Lets time pass. After each timer the event loop has one turn: work that needs real input may not have ended. */
  advance(ms: number): Promise<void> {
    const end = this.#elapsedMs + ms
    const passed = this.#passing.then(() => this.#passUntil(end))
    this.#passing = passed.catch(() => undefined)
    return passed
  }

  /** Sets the machine's time, as NTP or an operator would. Timers do not notice. */
  setWall(timeMs: number): void {
    this.#startMs = timeMs - this.#elapsedMs
  }

  /** The number of timers that wait. */
  get pending(): number {
    return this.#timers.length
  }

  #add(timer) {
    this.#timers.push(timer)
    return () => this.#remove(timer)
  }

  #remove(timer) {
    this.#timers = this.#timers.filter((other) => other !== timer)
  }

  async #passUntil(end: number): Promise<void> {
    for (;;) {
      await nextTurn()
      const next = this.#timers.reduce((first, timer) => (timer.at < first.at ? timer : first), this.#timers[0])
      if (next === undefined || next.at > end) break
      this.#elapsedMs = Math.max(this.#elapsedMs, next.at)
      if (next.everyMs === undefined) this.#remove(next)
      else next.at += next.everyMs
      next.run()
    }
    this.#elapsedMs = Math.max(this.#elapsedMs, end)
  }
}

/** Ends a timer. Calling it again, or after the timer has run, does nothing. */
export type Cancel = () => void

/** The time and the timers of a host. Each function also works apart from its object. */
export interface Clock {
  /** Epoch milliseconds. The machine's time may be wrong, and may step in both directions. */
  readonly wallMs: () => number
  /** Milliseconds since the start of the process, with fractions. It never steps: measure durations with it. */
  readonly monotonicMs: () => number
  /** Calls `run` once; with 0, as soon as waiting input has been handled. The timer does not keep the process alive. */
  readonly after: (ms: number, run: () => unknown) => Cancel
  /** Calls `run` repeatedly, for the first time after `ms`. The timer does not keep the process alive. */
  readonly every: (ms: number, run: () => unknown) => Cancel
  /** A pause in work that somebody waits for. With 0, it only lets waiting input be handled. */
  readonly sleep: (ms: number) => Promise<void>
}

/** The clock of this machine. */
export const realClock: Clock = {
  wallMs: () => Date.now(),
  monotonicMs: () => performance.now(),
  after: (ms, run) => {
    if (ms <= 0) {
      const immediate = setImmediate(run)
      return () => clearImmediate(immediate)
    }
    const timer = setTimeout(run, Math.min(ms, TIMER_MAX_MS)).unref()
    return () => clearTimeout(timer)
  },
  every: (ms, run) => {
    const timer = setInterval(run, ms).unref()
    return () => clearInterval(timer)
  },
  sleep: (ms) => new Promise((resolve) => (ms <= 0 ? setImmediate(resolve) : setTimeout(resolve, ms))),
}

/** Node runs a longer timer at once. Here it runs after these 24 days. */
const TIMER_MAX_MS = 2 ** 31 - 1

/** A clock whose timers all end with `stop`, also those that are set later. Pauses go on, so that work in progress can end. */
export function stoppable(clock: Clock): Clock & { readonly stop: () => void } {
  const timers = new Set<Cancel>()
  let isStopped = false
  const track = (cancel: Cancel): Cancel => {
    if (isStopped) cancel()
    else timers.add(cancel)
    return () => {
      timers.delete(cancel)
      cancel()
    }
  }
  return {
    ...clock,
    after: (ms, run) => {
      const cancel = clock.after(ms, () => {
        timers.delete(cancel)
        return run()
      })
      return track(cancel)
    },
    every: (ms, run) => track(clock.every(ms, run)),
    stop: () => {
      isStopped = true
      for (const cancel of timers) cancel()
      timers.clear()
    },
  }
}

/** The result of `work`, or undefined if it takes longer than `ms`. The work goes on. */
export function within<T>(clock: Pick<Clock, 'after'>, ms: number, work: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(ms, () => resolve(undefined))
    work.then(resolve, reject).finally(cancel)
  })
}

/**
 * Splits long work on the main thread into slices of a few milliseconds, so that verdicts and snapshots need not wait for its end:
 * `if (slice.isOver) await slice.next()`.
 */
export class TimeSlice {
  readonly #clock: Pick<Clock, 'monotonicMs' | 'sleep'>
  readonly #signal: AbortSignal | undefined
  #endsAt: number

  constructor(clock: Pick<Clock, 'monotonicMs' | 'sleep'>, signal?: AbortSignal) {
    this.#clock = clock
    this.#signal = signal
    this.#endsAt = clock.monotonicMs() + SLICE_MS
  }

  get isOver(): boolean {
    return this.#clock.monotonicMs() >= this.#endsAt
  }

  /** Lets waiting input be handled, and begins the next slice. Rejects with the reason of the signal if that is aborted. */
  async next(): Promise<void> {
    await this.#clock.sleep(0)
    this.#signal?.throwIfAborted()
    this.#endsAt = this.#clock.monotonicMs() + SLICE_MS
  }
}

const SLICE_MS = 5

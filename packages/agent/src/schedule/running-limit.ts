import { type Cancel, type Clock, realClock } from '@windrose/system'

/**
 * How many probes may run at the same time.
 *
 * A probe needs this thread several times, above all for a TLS handshake. If a thousand of them wait for a busy thread, all time
 * out and nothing is learnt. So only few may run while the thread has no idle time, and twice as many after each moment in which
 * it had some.
 */
export class RunningLimit {
  readonly stop: Cancel
  readonly #max: number
  readonly #onMore: () => void
  #value: number

  /** Begins with few, because the first probes of all targets start at once. `onMore` is called when more may run. */
  constructor(thread: ProbingThread, max: number, onMore: () => void) {
    this.#max = max
    this.#onMore = onMore
    this.#value = Math.min(max, WHILE_BUSY)
    this.stop = thread.clock.every(POLL_MS, () => this.#adapt(thread.utilization()))
  }

  get value(): number {
    return this.#value
  }

  #adapt(utilization: number): void {
    const last = this.#value
    this.#value = Math.min(this.#max, utilization > BUSY ? WHILE_BUSY : last * 2)
    if (this.#value > last) this.#onMore()
  }
}

/** The thread that probes. */
export interface ProbingThread {
  readonly clock: Clock
  /** The share of the time since the last call in which it has worked or waited for a processor. */
  readonly utilization: () => number
}

export function thisThread(): ProbingThread {
  let seen = performance.eventLoopUtilization()
  const utilization = (): number => {
    const before = seen
    seen = performance.eventLoopUtilization()
    return performance.eventLoopUtilization(seen, before).utilization
  }
  return { clock: realClock, utilization }
}

const POLL_MS = 100
const BUSY = 0.95
/** A slow handshake takes 5 ms of the thread's time: so many take half a second. */
const WHILE_BUSY = 100

/**
 * How many probes may run at the same time.
 *
 * A probe needs this thread several times, above all for a TLS handshake. If a thousand of them wait for a busy thread, all time
 * out and nothing is learnt. So only few may run while the thread has no idle time, and twice as many after each moment in which
 * it had some.
 */
export class RunningLimit {
  readonly #max: number
  readonly #onMore: () => void
  readonly #timer: NodeJS.Timeout
  #value: number
  #seen = performance.eventLoopUtilization()

  /** Begins with few, because the first probes of all targets start at once. `onMore` is called when more may run. */
  constructor(max: number, onMore: () => void) {
    this.#max = max
    this.#onMore = onMore
    this.#value = Math.min(max, WHILE_BUSY)
    this.#timer = setInterval(() => this.#poll(), POLL_MS).unref()
  }

  get value(): number {
    return this.#value
  }

  #poll(): void {
    const before = this.#seen
    this.#seen = performance.eventLoopUtilization()
    const { utilization } = performance.eventLoopUtilization(this.#seen, before)
    const last = this.#value
    this.#value = Math.min(this.#max, utilization > BUSY ? WHILE_BUSY : last * 2)
    if (this.#value > last) this.#onMore()
  }

  stop(): void {
    clearInterval(this.#timer)
  }
}

const POLL_MS = 100
/** Share of the time in which the thread worked or waited for a processor. */
const BUSY = 0.95
/** A slow handshake takes 5 ms of the thread's time: so many take half a second. */
const WHILE_BUSY = 100

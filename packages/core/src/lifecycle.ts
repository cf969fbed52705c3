import { type Clock, stoppable, Value, within } from '@windrose/system'

/**
 * The life of a server, as its features see it.
 *
 *   features start ─▶ beforeFirstAnswer ─▶ queries are answered ─▶ onRunning ─▶ ... ─▶ onStop, the last feature first
 *
 * During a takeover two processes answer queries, and first `ownsEntry`, then `ownsState` passes from the old one to the new one.
 */
export class Lifecycle {
  /** The host's clock. Its timers end with the server: no feature has to cancel them. */
  readonly clock: Clock
  /** Epoch milliseconds. */
  readonly startedAt: number
  /** Whether this process may write what a takeover passes on: the state of the fleet, and the lists of sources. */
  readonly ownsState: Value<boolean>
  /** Whether this process may write the server's entry in the stores. Unlike the state, the entry passes on without the disk. */
  ownsEntry: boolean
  readonly #stopping = new AbortController()
  /** Aborted when the server begins to stop or to leave. Work that ends later must change nothing. */
  readonly stopping: AbortSignal = this.#stopping.signal
  readonly #periodic: ReturnType<typeof stoppable>
  readonly #single: ReturnType<typeof stoppable>
  readonly #beforeFirstAnswer: (() => Promise<unknown>)[] = []
  readonly #onRunning: (() => void)[] = []
  readonly #onLeave: (() => Promise<unknown>)[] = []
  readonly #onStop: (() => unknown)[] = []

  constructor(clock: Clock, ownsState: boolean) {
    this.#periodic = stoppable(clock)
    this.#single = stoppable(clock)
    this.clock = { ...clock, every: this.#periodic.every, after: this.#single.after }
    this.startedAt = clock.wallMs()
    this.ownsState = new Value(ownsState)
    this.ownsEntry = ownsState
  }

  /** The first answer waits for this work, but only briefly: a resolver or a store that is silent must not delay the start. */
  beforeFirstAnswer(work: () => Promise<unknown>): void {
    this.#beforeFirstAnswer.push(work)
  }

  /** Called when this process answers queries and owns the state directory. */
  onRunning(begin: () => void): void {
    this.#onRunning.push(begin)
  }

  /** Called when another process takes over. That process waits for the result before it reads the state directory again. */
  onLeave(finish: () => Promise<unknown>): void {
    this.#onLeave.push(finish)
  }

  /** Called when the server stops, also after a failed start. The stop waits for its result. */
  onStop(close: () => unknown): void {
    this.#onStop.push(close)
  }

  async prepareFirstAnswer(): Promise<void> {
    await within(this.clock, FIRST_ANSWER_WAIT_MS, Promise.all(this.#beforeFirstAnswer.map((work) => work())))
  }

  run(): void {
    for (const begin of this.#onRunning) begin()
  }

  /** Another process takes over: periodic work ends at once, and so does all that needs `ownsState`. `stop` follows. */
  async leave(): Promise<void> {
    this.#stopping.abort()
    this.#periodic.stop()
    this.ownsEntry = false
    this.ownsState.set(false)
    await Promise.allSettled(this.#onLeave.map((finish) => finish()))
  }

  /** Closes everything, even if some of it fails to close. Single timers end last, because a feature may wait for one. */
  async stop(): Promise<void> {
    this.#stopping.abort()
    this.#periodic.stop()
    for (let close = this.#onStop.pop(); close !== undefined; close = this.#onStop.pop()) {
      try {
        await close()
      } catch {
        // It is already closed, or was never open.
      }
    }
    this.#single.stop()
  }
}

/** The longest time that the first answer waits for the work of `beforeFirstAnswer`. */
export const FIRST_ANSWER_WAIT_MS = 2000

import type { Cancel, Clock } from '@windrose/system'
import type { NetworkMember } from '../layout.ts'
import type { RandomStream } from '../random-stream.ts'
import type { Network } from '../world/network.ts'
import type { Timeline } from './timeline.ts'

/** One run of a program on a machine. All that reaches its code passes `after`, so it can be starved or killed at any step. */
export class SimulatedProcess {
  readonly member: NetworkMember
  readonly network: Network
  readonly chance: RandomStream
  readonly clock: Clock
  /** On the timeline. */
  readonly startedAt: number
  readonly #timeline: Timeline
  #isAlive = true
  #stepsLeft = Number.POSITIVE_INFINITY

  constructor(member: NetworkMember, timeline: Timeline, network: Network, chance: RandomStream) {
    this.member = member
    this.network = network
    this.chance = chance
    this.startedAt = timeline.now
    this.#timeline = timeline
    this.clock = {
      wallMs: () => network.wallMs(member),
      monotonicMs: () => timeline.now - this.startedAt,
      after: (ms, run) => this.#after(ms, run),
      every: (ms, run) => this.#every(ms, run),
      sleep: (ms) => new Promise((resolve) => this.#after(ms, resolve)),
    }
  }

  get isAlive(): boolean {
    return this.#isAlive
  }

  /** Whether it has the processor at this moment. */
  get isRunning(): boolean {
    return this.#isAlive && this.network.pauseMs(this.member) === 0
  }

  /** kill -9, after so many more writes to its disk or to a store. Code that is running goes on, but has no effect. */
  kill(afterSteps = 0): void {
    this.#stepsLeft = afterSteps
    if (afterSteps === 0) this.#isAlive = false
  }

  /** Call it before each write. False if the write does not happen, because the process is dead. */
  step(): boolean {
    if (this.#stepsLeft-- <= 0) this.#isAlive = false
    return this.#isAlive
  }

  #after(ms: number, run: () => unknown): Cancel {
    const attempt = (): void => {
      if (!this.#isAlive) return
      const pauseMs = this.network.pauseMs(this.member)
      if (pauseMs > 0) cancel = this.#timeline.after(pauseMs, attempt)
      else run()
    }
    let cancel = this.#timeline.after(ms, attempt)
    return () => cancel()
  }

  #every(ms: number, run: () => unknown): Cancel {
    const repeat = (): void => {
      cancel = this.#after(ms, repeat)
      run()
    }
    let cancel = this.#after(ms, repeat)
    return () => cancel()
  }
}

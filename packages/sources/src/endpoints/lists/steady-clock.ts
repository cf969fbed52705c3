import type { Clock } from '@windrose/system'

/** The time by which leases and grace periods end. It begins at the machine's time of day, but follows none of its steps. */
export class SteadyClock {
  readonly wallMs: () => number
  readonly #monotonicMs: () => number
  readonly #origin: number

  constructor({ wallMs, monotonicMs }: Pick<Clock, 'wallMs' | 'monotonicMs'>) {
    this.wallMs = wallMs
    this.#monotonicMs = monotonicMs
    this.#origin = wallMs() - monotonicMs()
  }

  now(): number {
    return Math.round(this.#origin + this.#monotonicMs())
  }

  /** What to add to one of its times to get the time of day. In whole seconds, so that it is the same at each call. */
  get offsetMs(): number {
    return 1000 * Math.round((this.wallMs() - this.now()) / 1000) || 0
  }
}

import type { Clock } from '../host/clock.ts'
import type { LivedTime, WallTime } from './lived-time.ts'

/** How often every process writes its state to the stores, and reads that of others. */
export const BEAT_MS = 2000
/** A process that has written nothing new for this long counts as lost and has no vote. */
export const SILENCE_MS: number = 4 * BEAT_MS

/**
 * A clock that counts only the time in which this process ran. After a pause, running probes seem to have timed out, and the
 * state of other processes is outdated. So the clock advances by at most one beat per call.
 */
export class LivedClock {
  readonly #monotonic: () => number
  #seen: number
  #lived = 0

  /** `monotonic` returns milliseconds of a monotonic clock. */
  constructor(monotonic: () => number) {
    this.#monotonic = monotonic
    this.#seen = monotonic()
  }

  /** Must be called at least once per beat. */
  now(): LivedTime {
    const seen = this.#monotonic()
    this.#lived += Math.min(BEAT_MS, Math.max(0, seen - this.#seen))
    this.#seen = seen
    return this.#lived as LivedTime
  }
}

/** A time before this release was made, in epoch milliseconds. A clock that shows an earlier one is wrong. */
export const NOT_BEFORE_MS: number = Date.UTC(2026, 11, 1)

/** The two clocks of a process: that of `LivedClock`, and the time of day. */
export interface Clocks {
  readonly now: () => LivedTime
  readonly timeMs: () => WallTime
}

/** Gives the clocks of a host their types. `now` must be called at least once per beat. */
export function startClocks({ monotonicMs, wallMs }: Pick<Clock, 'monotonicMs' | 'wallMs'>): Clocks {
  const lived = new LivedClock(monotonicMs)
  return { now: () => lived.now(), timeMs: wallMs as () => WallTime }
}

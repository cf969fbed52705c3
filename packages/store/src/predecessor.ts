import { BEAT_MS } from '@windrose/system'

/**
 * The process whose saved state this one started with. Usually it has ended, and its entries are no conflict, however late a store
 * shows them. But the original of a cloned machine still runs, and raises its version above the clone's at every beat.
 */
export class Predecessor {
  /** Epoch milliseconds at which it started; undefined without saved state. */
  readonly start: number | undefined
  /** Its last saved incarnation; 0 if the saved state has no usable one. */
  readonly incarnation: number
  #rises = 0
  #roseAt = Number.NEGATIVE_INFINITY

  constructor(start: number | undefined, incarnation = 0) {
    this.start = start
    this.incarnation = Number.isSafeInteger(incarnation + 1) ? incarnation : 0
  }

  /** Whether it was seen to run on beside this process. */
  get isRival(): boolean {
    return this.#rises >= RIVAL_RISES
  }

  /** Notes that its entry has a higher version than that of this process. What several stores show at one beat counts once. */
  noteRise(now: number): void {
    if (now - this.#roseAt < BEAT_MS / 2) return
    this.#rises++
    this.#roseAt = now
  }
}

/** How many rises make it a rival. One may be an old entry from a clock that was ahead, and one the last write of a hand-over. */
const RIVAL_RISES = 3

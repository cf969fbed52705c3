import type { Check, ProbeTarget } from '@windrose/health'
import type { Timing } from '@windrose/system'
import type { CheckLoad } from './check-load.ts'
import { type Lane, StartQueue } from './start-queue.ts'

/**
 * The probes that wait for the `max_rate` or `max_concurrent` of a check that several owners use. If they were skipped instead, the
 * owner that asks most often would get nearly all the room.
 */
export class LimitQueue {
  readonly #clock: Timing
  readonly #load: CheckLoad
  readonly #queue: StartQueue
  #check: Check
  #isPolling = false

  constructor(clock: Timing, load: CheckLoad, check: Check) {
    this.#clock = clock
    this.#load = load
    this.#check = check
    this.#queue = new StartQueue(
      clock,
      () => false,
      () => this.#hasRoom(),
    )
  }

  /** Calls `start` when the check has room, and it is the turn of the target's owner. */
  add(start: () => void, lane: Lane, { owner }: ProbeTarget): void {
    this.#queue.add(start, lane, owner)
  }

  /** Takes the limits of a reloaded check. */
  renew(check: Check): void {
    this.#check = check
  }

  delete(start: () => void): void {
    this.#queue.delete(start)
  }

  /** Starts waiting probes. Call it when a probe of the check has ended. */
  admit(): void {
    this.#queue.admit()
  }

  #hasRoom(): boolean {
    const reason = this.#load.refuse(this.#check, this.#clock.monotonicMs())
    if (reason === 'max_rate' && !this.#isPolling) {
      this.#isPolling = true
      this.#clock.after(Math.min(POLL_MAX_MS, Math.ceil(1000 / this.#check.maxRate!)), () => {
        this.#isPolling = false
        this.admit()
      })
    }
    return reason === undefined
  }
}

/**
 * The longest wait before the queue is looked at again. A check with a low rate saves up only one probe, so a late look would waste some of
 * its rate.
 */
const POLL_MAX_MS = 100

import { FairQueue } from '../../schedule/fair-queue.ts'
import type { Attempt } from '../attempt.ts'

/**
 * Lets TLS handshakes begin one after the other. Each takes this thread and its origin some milliseconds, so a thousand at once
 * would all time out, as when a site returns from a short silence. The wait does not count against the target. Sites take turns,
 * so that one that hangs does not hold up the others.
 */
export class HandshakeGate {
  readonly #waiting = new FairQueue<() => void>()
  #running = 0
  #isDue = false

  /** Whether routine probes should not connect yet. */
  get isCongested(): boolean {
    return this.#waiting.size >= CONGESTED
  }

  /** Calls `begin` when it is the turn of this attempt, unless that ends before. `onDone` must follow a completed handshake. */
  enter(attempt: Attempt, site: string, begin: (onDone: () => void) => void): void {
    const resume = attempt.pause()
    const start = (): void => {
      resume()
      const onDone = this.#occupy()
      attempt.onEnd(onDone)
      begin(onDone)
    }
    this.#waiting.add(start, site)
    attempt.onEnd(() => this.#waiting.delete(start))
    this.#admit()
  }

  /** Origins that never answer must not hold up the others. */
  #occupy(): () => void {
    let isDone = false
    const onDone = (): void => {
      if (isDone) return
      isDone = true
      clearTimeout(timer)
      this.#running--
      this.#admitSoon()
    }
    const timer = setTimeout(onDone, OCCUPIED_MS)
    this.#running++
    return onDone
  }

  #admit(): void {
    if (this.#waiting.size === 0 || this.#isDue || this.#running >= RUNNING_MAX) return
    const start = this.#waiting.take()
    this.#admitSoon()
    start()
  }

  #admitSoon(): void {
    if (this.#isDue) return
    this.#isDue = true
    setImmediate(() => {
      this.#isDue = false
      this.#admit()
    })
  }
}

const CONGESTED = 16
const RUNNING_MAX = 100
const OCCUPIED_MS = 150

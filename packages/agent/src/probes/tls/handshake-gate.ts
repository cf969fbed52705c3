import { FairQueue } from '../../fair-queue.ts'
import type { ProbeAttempt } from '../attempt.ts'

/**
 * Lets TLS handshakes begin a few at a time. Each takes this thread and its origin some milliseconds, so a thousand at once
 * would all time out, as when a site returns from a short silence. The wait does not count against the target. Owners take turns,
 * and so do the sites of each, so that one that hangs does not hold up the others.
 */
export class HandshakeGate {
  /** By owner, in the order of their turns. None is empty. */
  readonly #waiting = new Map<string | undefined, FairQueue<() => void>>()
  #running = 0
  #isDue = false
  /** The handshakes that have begun in this turn of the event loop. */
  #begun = 0

  /** Whether the routine probes of an owner should not connect yet. */
  isCongested(owner: string | undefined): boolean {
    return (this.#waiting.get(owner)?.size ?? 0) >= CONGESTED
  }

  /** Calls `begin` when it is the turn of this attempt, unless that ends before. `onDone` must follow a completed handshake. */
  enter(
    attempt: ProbeAttempt,
    { site = '', owner }: Partial<Record<'site' | 'owner', string | undefined>>,
    begin: (onDone: () => void) => void,
  ): void {
    const resume = attempt.pause()
    const start = (): void => {
      resume()
      const onDone = this.#occupy()
      attempt.onEnd(onDone)
      begin(onDone)
    }
    const line = this.#waiting.getOrInsertComputed(owner, () => new FairQueue())
    line.add(start, site)
    attempt.onEnd(() => {
      line.delete(start)
      if (this.#waiting.get(owner)?.size === 0) this.#waiting.delete(owner)
    })
    this.#admit()
  }

  /** Takes room for one handshake, and returns the function that frees it. Origins that never answer must not hold up the others. */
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
    while (this.#waiting.size > 0 && this.#begun < STARTS_IN_A_TURN && this.#running < RUNNING_MAX) {
      const [owner, line] = this.#waiting.entries().next().value!
      const start = line.take()
      this.#waiting.delete(owner)
      if (line.size > 0) this.#waiting.set(owner, line)
      this.#begun++
      this.#admitSoon()
      start()
    }
  }

  #admitSoon(): void {
    if (this.#isDue) return
    this.#isDue = true
    setImmediate(() => {
      this.#isDue = false
      this.#begun = 0
      this.#admit()
    })
  }
}

/**
 * The handshakes that begin in one turn of the event loop. A turn also starts 32 probes on kept connections. With only one handshake, these
 * would take most of the time of a start.
 */
const STARTS_IN_A_TURN = 8
const CONGESTED = 16
const RUNNING_MAX = 100
const OCCUPIED_MS = 150

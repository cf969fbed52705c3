import type { Attempt } from '../attempt.ts'

/**
 * Lets TLS handshakes begin one after the other. Each takes this thread and its origin some milliseconds, so a thousand at once
 * would all time out, as when a site returns from a short silence. The wait does not count against the target. Sites take turns,
 * so that one that hangs does not hold up the others.
 */
export class HandshakeGate {
  /** By site, in the order of their turns. */
  readonly #queues = new Map<string, Set<() => void>>()
  #waiting = 0
  #running = 0
  #isDue = false

  /** Whether routine probes should not connect yet. */
  get isCongested(): boolean {
    return this.#waiting >= CONGESTED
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
    this.#queues.set(site, (this.#queues.get(site) ?? new Set<() => void>()).add(start))
    this.#waiting++
    attempt.onEnd(() => this.#leave(site, start))
    this.#admit()
  }

  #leave(site: string, start: () => void): void {
    const queue = this.#queues.get(site)
    if (queue?.delete(start)) this.#waiting--
    if (queue?.size === 0) this.#queues.delete(site)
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
    if (this.#waiting === 0 || this.#isDue || this.#running >= RUNNING_MAX) return
    const [site, queue] = this.#queues.entries().next().value!
    const start = queue.values().next().value!
    this.#queues.delete(site)
    this.#queues.set(site, queue)
    this.#leave(site, start)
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

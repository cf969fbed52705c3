import { SharedUsage } from '@windrose/system'

/** Room in the history that authors share, and that is free again at the start of each period. */
export class Quota {
  readonly #periodMs: number
  #period = 0
  #usage = new SharedUsage()

  constructor(periodMs: number) {
    this.#periodMs = periodMs
  }

  /** Takes room, if the author's part of the limit has so much left. `timeMs` is in epoch milliseconds. */
  take(resource: string, author: string, amount: number, limit: number, timeMs: number): boolean {
    const period = Math.floor(timeMs / this.#periodMs)
    if (period !== this.#period) this.#usage = new SharedUsage()
    this.#period = period
    if (this.#usage.findOveruse(resource, author, amount, limit) !== undefined) return false
    this.#usage.add(resource, author, amount)
    return true
  }
}

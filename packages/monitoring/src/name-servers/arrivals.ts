import type { ServerBase } from '@windrose/core'
import { maxOf } from '@windrose/system'

/**
 * Tells whether the queries of resolvers have stopped. A pause counts once it is longer than the last QUERIES queries took together, and
 * much longer than the recent pauses. So the usual pauses of a quiet zone, or those between bursts, do not count. A server that has never
 * had so many queries has no clients to lose.
 *
 * That time is saved, because a wrong firewall rule often comes with a reboot.
 */
export class Arrivals {
  readonly #save: (spanMs: number) => void
  /** When the last queries came, oldest first. */
  readonly #times: number[] = []
  readonly #pausesMs: number[] = []
  #savedMs: number
  #now = 0

  constructor({ stateFile, log, lifecycle }: Pick<ServerBase, 'stateFile' | 'log' | 'lifecycle'>) {
    const file = stateFile('arrivals.json')
    const saved = file.load(log)?.['spanMs']
    this.#savedMs = typeof saved === 'number' ? saved : Number.POSITIVE_INFINITY
    this.#save = (spanMs) => {
      if (!lifecycle.ownsState.current) return
      this.#savedMs = spanMs
      // The problem `state_not_saved` reports a bad disk, and the next step tries again.
      file
        .save(() => ({ spanMs }))
        .catch(() => {
          this.#savedMs = Number.POSITIVE_INFINITY
        })
    }
  }

  /** Counts a query from another machine. */
  add(): void {
    const pauseMs = this.#now - (this.#times.at(-1) ?? this.#now)
    if (pauseMs > 0 && this.#pausesMs.push(pauseMs) > PAUSES) this.#pausesMs.shift()
    if (this.#times.push(this.#now) > QUERIES) this.#times.shift()
  }

  /** Lets time pass in which queries could have come. */
  step(ms: number): void {
    this.#now += ms
    const spanMs = this.#spanMs
    if (spanMs > 2 * this.#savedMs || spanMs < this.#savedMs / 2) this.#save(spanMs)
  }

  get haveStopped(): boolean {
    return this.#now - (this.#times.at(-1) ?? 0) >= this.#spanMs
  }

  /** Whether a query has come lately. That needs no history, so a server with few queries may have neither this nor `haveStopped`. */
  get areComing(): boolean {
    const last = this.#times.at(-1)
    return last !== undefined && this.#now - last < this.#longPauseMs
  }

  get #longPauseMs(): number {
    return maxOf([PAUSE_MIN_MS, ...this.#pausesMs.map((ms) => 3 * ms)])
  }

  get #spanMs(): number {
    const times = this.#times
    if (times.length < QUERIES) return this.#savedMs
    return Math.max(this.#longPauseMs, times.at(-1)! - times[0]!)
  }
}

const QUERIES = 50
const PAUSES = 50
/** The shortest pause that counts. The page comes before the tickets about the other name servers are due. */
const PAUSE_MIN_MS = 60_000

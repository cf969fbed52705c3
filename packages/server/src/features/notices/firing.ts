import { isDeepStrictEqual } from 'node:util'
import type { Fleet, SharedPart } from '@windrose/fleet'

/** Tells the other servers for which alerts this one still sees harm. No server resolves an alert that fires at another (A7). */
export class Firing {
  readonly #fleet: Fleet
  readonly #part: SharedPart<ReadonlySet<unknown>>
  #published: readonly string[] | undefined

  constructor(fleet: Fleet) {
    this.#fleet = fleet
    this.#part = fleet.parts.share('firing', { read: (body) => new Set(Array.isArray(body) ? body : []) })
    this.publish([])
  }

  /** `keys` are those of the ledger. */
  publish(keys: readonly string[]): void {
    if (!isDeepStrictEqual(keys, this.#published)) this.#part.publish(keys, this.#published !== undefined)
    this.#published = keys
  }

  isElsewhere(key: string): boolean {
    return this.#fleet.peers.some((peer) => peer.isAlive && this.#part.of(peer.key)?.has(key))
  }
}

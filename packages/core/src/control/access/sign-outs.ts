/**
 * The saved sign-outs: for the hash of each token, the ends of its sessions that were signed out, in epoch milliseconds, earliest first.
 */
export type SavedSignOuts = Readonly<Record<string, readonly number[]>>

/** Sessions that ended early. A session is known by its token and its end; without this list, a copy of its cookie would work. */
export class SignOuts {
  #ends: SavedSignOuts
  readonly #onChange: () => void

  constructor(saved: SavedSignOuts = {}, onChange: () => void = () => undefined) {
    this.#ends = saved
    this.#onChange = onChange
  }

  get saved(): SavedSignOuts {
    return this.#ends
  }

  has(sha256: string, end: number): boolean {
    const ends = this.#ends[sha256] ?? []
    // A full list has forgotten earlier sessions, so all of them end.
    return ends.includes(end) || (ends.length === PER_TOKEN_MAX && end < ends[0]!)
  }

  add(sha256: string, end: number, nowMs: number): void {
    const ends = [...(this.#ends[sha256] ?? []), end].sort((a, b) => a - b).slice(-PER_TOKEN_MAX)
    const all = Object.entries({ ...this.#ends, [sha256]: ends })
    this.#ends = Object.fromEntries(all.filter(([, list]) => list.at(-1)! > nowMs))
    this.#onChange()
  }
}

const PER_TOKEN_MAX = 100

import { findOverflow } from '@windrose/system'
import { presentEndpoints } from './leases.ts'
import { octetsOf, SOURCE_LIMITS, type SourceList } from './source-list.ts'

/** The lists without endpoints, by key. They are remembered, so that a server that was away cannot bring back an older list. */
export class EndedLists {
  readonly #entries = new Map<string, { readonly list: SourceList; readonly octets: number }>()
  #octets = 0
  #dueAt = Number.POSITIVE_INFINITY

  /** Whether a list has ended so long ago that nobody needs to know. */
  static isForgotten(list: SourceList, timeMs: number): boolean {
    return forgottenAt(list) <= timeMs && presentEndpoints(list, timeMs).length === 0
  }

  get lists(): readonly SourceList[] {
    return [...this.#entries.values()].map(({ list }) => list)
  }

  get(key: string): SourceList | undefined {
    return this.#entries.get(key)?.list
  }

  set(key: string, list: SourceList): void {
    this.delete(key)
    const octets = octetsOf(list)
    this.#entries.set(key, { list, octets })
    this.#octets += octets
    this.#dueAt = Math.min(this.#dueAt, forgottenAt(list))
  }

  delete(key: string): void {
    this.#octets -= this.#entries.get(key)?.octets ?? 0
    this.#entries.delete(key)
  }

  /**
   * Forgets the lists whose time is over, and past the limit the oldest ones of the authors that have the most. Returns their keys.
   * Cheap if there are none.
   */
  forget(timeMs: number): readonly string[] {
    const { endedOctets } = SOURCE_LIMITS
    if (timeMs < this.#dueAt && this.#octets <= endedOctets) return []
    const newestFirst = [...this.#entries]
      .map(([key, entry]) => ({ key, ...entry, dueAt: forgottenAt(entry.list) }))
      .sort((a, b) => b.list.at - a.list.at || (a.key < b.key ? -1 : 1))
    // Forgetting costs large writes, so it makes some room.
    const room = this.#octets > endedOctets ? 0.9 * endedOctets : endedOctets
    const overflow = findOverflow(
      newestFirst,
      room,
      ({ list }) => list.author,
      ({ octets }) => octets,
    )
    const forgotten: string[] = []
    this.#dueAt = Number.POSITIVE_INFINITY
    for (const entry of newestFirst) {
      if (entry.dueAt <= timeMs || overflow.has(entry)) forgotten.push(entry.key)
      else this.#dueAt = Math.min(this.#dueAt, entry.dueAt)
    }
    for (const key of forgotten) this.delete(key)
    return forgotten
  }
}

const DAY_MS = 86_400_000
/** A server that was away for longer may bring back endpoints that were removed meanwhile. */
const REMEMBERED_MS = 30 * DAY_MS

/** At midnight, so that the large writes happen once a day. */
function forgottenAt({ at, expiresAt = at }: SourceList): number {
  return Math.ceil((expiresAt + REMEMBERED_MS) / DAY_MS) * DAY_MS
}

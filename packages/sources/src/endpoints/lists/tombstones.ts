import { findOverflow } from '@windrose/system'
import type { SeenList } from './list-state.ts'
import { DAY_MS, listOctets, SOURCE_LIMITS, type SourceList } from './source-list.ts'

/** The lists without endpoints, by key. Such a tombstone stops a server that was away from bringing back an older version. */
export class Tombstones {
  readonly #entries = new Map<string, SeenList & { readonly octets: number }>()
  #octets = 0
  #dueAt = Number.POSITIVE_INFINITY

  get lists(): readonly SourceList[] {
    return this.#entries
      .values()
      .map(({ list }) => list)
      .toArray()
  }

  get(key: string): SeenList | undefined {
    return this.#entries.get(key)
  }

  set(key: string, { list, seenAt }: SeenList): void {
    this.delete(key)
    const octets = listOctets(list)
    this.#entries.set(key, { list, seenAt, octets })
    this.#octets += octets
    this.#dueAt = Math.min(this.#dueAt, forgottenAt(list))
  }

  delete(key: string): void {
    this.#octets -= this.#entries.get(key)?.octets ?? 0
    this.#entries.delete(key)
  }

  /** Forgets the lists whose time is over and that are not needed, and returns them. Cheap if there are none. */
  forgetOld(wallMs: number, isNeeded: (list: SourceList) => boolean): readonly SourceList[] {
    if (wallMs < this.#dueAt) return []
    const old: SourceList[] = []
    this.#dueAt = Number.POSITIVE_INFINITY
    for (const [key, { list }] of this.#entries) {
      if (forgottenAt(list) > wallMs) this.#dueAt = Math.min(this.#dueAt, forgottenAt(list))
      else if (isNeeded(list)) this.#dueAt = Math.min(this.#dueAt, wallMs + DAY_MS)
      else {
        old.push(list)
        this.delete(key)
      }
    }
    return old
  }

  /** Past the limit, forgets the oldest lists of the authors that have the most, and returns their keys. */
  forgetExcess(): readonly string[] {
    const { tombstoneOctets } = SOURCE_LIMITS
    if (this.#octets <= tombstoneOctets) return []
    const newestFirst = [...this.#entries].sort(
      ([aKey, a], [bKey, b]) => b.list.at - a.list.at || (aKey < bKey ? -1 : 1),
    )
    // Forgetting rewrites the journal and the shared parts, so it frees a tenth more than it must.
    const overflow = findOverflow(
      newestFirst,
      0.9 * tombstoneOctets,
      ([, { list }]) => list.author,
      ([, { octets }]) => octets,
    )
    const keys = [...overflow].map(([key]) => key)
    for (const key of keys) this.delete(key)
    return keys
  }
}

/** How long a tombstone is kept. After that, `TombstoneWatermarks` keeps older versions out. */
export const TOMBSTONE_MS: number = 30 * DAY_MS
/** The tombstones of leases go sooner, because machines that come and go leave many. */
const LEASE_TOMBSTONE_MS = 2 * DAY_MS

/** Tombstones expire at midnight, so that the large writes happen once a day. */
function forgottenAt({ at, expiresAt = at, isLeasedOnly }: SourceList): number {
  return Math.ceil((Math.max(at, expiresAt) + (isLeasedOnly ? LEASE_TOMBSTONE_MS : TOMBSTONE_MS)) / DAY_MS) * DAY_MS
}

import { listKey, WHOLE_SITE } from './lists/source-list.ts'
import type { SourceRegistry } from './lists/source-registry.ts'

/** What is needed of a listing of a whole site. */
interface WholeListing {
  readonly site: string
  readonly source: string
}

/**
 * The listings of whole sites that this server has taken since it last heard all others. Such a listing writes only what differs
 * from the lists that are known here. If an earlier change then arrives from elsewhere, the listing must be taken again.
 */
export class RecentListings<Listing extends WholeListing> {
  readonly #registry: SourceRegistry
  /** By the key of the list that stands for the whole site. `at` is that list's, and `takenAt` by the SteadyClock. */
  readonly #recent = new Map<string, { listing: Listing; at: number; takenAt: number; isOvertaken: boolean }>()

  constructor(registry: SourceRegistry) {
    this.#registry = registry
    registry.followLists((changes) => {
      for (const { list, replaced, cause } of this.#recent.size === 0 ? [] : changes) {
        const key = keyOf(list)
        const recent = this.#recent.get(key)
        if (recent === undefined || list === replaced || cause === 'expired') continue
        // Taking it again would undo a later write.
        if (list.at > recent.at || cause === 'taken') this.#recent.delete(key)
        else recent.isOvertaken = true
      }
    })
  }

  /** Call it when the listing is in the registry. */
  add(listing: Listing): void {
    const { list, seenAt } = this.#registry.stateOf(keyOf(listing))!
    this.#recent.set(keyOf(listing), { listing, at: list.at, takenAt: seenAt, isOvertaken: false })
    if (this.#recent.size > RECENT_MAX) this.#recent.delete(this.#recent.keys().next().value!)
  }

  /** The listings to take again, now that all servers have been heard since `heardAt`. */
  takeOvertaken(heardAt: number): readonly Listing[] {
    const settled = [...this.#recent].filter(
      ([, { takenAt, isOvertaken }]) => takenAt < heardAt - (isOvertaken ? 0 : SETTLE_MS),
    )
    for (const [key] of settled) this.#recent.delete(key)
    return settled.flatMap(([, { listing, isOvertaken }]) => (isOvertaken ? [listing] : []))
  }
}

function keyOf({ site, source }: WholeListing): string {
  return listKey({ service: WHOLE_SITE, site, source })
}

const RECENT_MAX = 1000
/** A new server finds the others one by one. */
const SETTLE_MS = 10_000

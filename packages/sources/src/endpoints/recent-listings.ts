import { isSiteReport, reportKey, type SiteSource } from './lists/site-report.ts'
import type { ListChange, SourceRegistry } from './lists/source-registry.ts'

/**
 * The listings of whole sites that this server has taken since it last heard all others. Such a listing writes only what differs
 * from the lists that are known here. If an earlier change then arrives from elsewhere, the listing must be taken again.
 */
export class RecentListings<Listing extends SiteSource> {
  readonly #registry: SourceRegistry
  /** By the key of the list that stands for the whole site. `at` is that list's, and `takenAt` by the SteadyClock. */
  readonly #recent = new Map<string, { listing: Listing; at: number; takenAt: number; isOvertaken: boolean }>()

  constructor(registry: SourceRegistry) {
    this.#registry = registry
    registry.followLists((changes) => {
      for (const { list, replaced, cause } of this.#recent.size === 0 ? [] : changes) {
        if (list === replaced || cause === 'expired') continue
        this.#note(reportKey(list), list.at, cause)
        // A list that an administrator removes, or that changes hands, also concerns its last owner.
        if (replaced !== undefined && !isSiteReport(list.service)) this.#note(reportKey(replaced), list.at, cause)
      }
    })
  }

  #note(key: string, at: number, cause: ListChange['cause']): void {
    const recent = this.#recent.get(key)
    if (recent === undefined) return
    // Taking it again would undo a later write.
    if (at > recent.at || cause === 'taken') this.#recent.delete(key)
    else recent.isOvertaken = true
  }

  /** Call it when the listing is in the registry. */
  add(listing: Listing): void {
    const { list, seenAt } = this.#registry.stateOf(reportKey(listing))!
    this.#recent.set(reportKey(listing), { listing, at: list.at, takenAt: seenAt, isOvertaken: false })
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

const RECENT_MAX = 1000
/** A new server finds the others one by one. */
const SETTLE_MS = 10_000

import { FairQueue } from './fair-queue.ts'

/**
 * The order in which connections are renewed. The sites take turns. Every second turn of a site goes to its next pool, so a small
 * pool does not wait behind a large one. The others go to its oldest connection, so a large pool does not starve among many small
 * ones. `renewalWaitMs` of the package `health` gives the waits that follow from this.
 */
export class RenewalQueue<Item> {
  readonly #bySite = new FairQueue<Item>()
  readonly #sites = new Map<string, { readonly byPool: FairQueue<Item>; isTurnOfPools: boolean }>()

  get siteCount(): number {
    return this.#sites.size
  }

  itemsOf(site: string): Iterable<Item> {
    return this.#bySite.itemsOf(site)
  }

  /** An item that waits already keeps its place, unless it moves. */
  add(item: Item, site: string, pool: string): void {
    if (this.#bySite.groupOf(item) !== site) this.delete(item)
    if (!this.#sites.has(site)) this.#sites.set(site, { byPool: new FairQueue(), isTurnOfPools: false })
    this.#bySite.add(item, site)
    this.#sites.get(site)!.byPool.add(item, pool)
  }

  delete(item: Item): void {
    const site = this.#bySite.groupOf(item)
    if (site === undefined) return
    const { byPool } = this.#sites.get(site)!
    this.#bySite.delete(item)
    byPool.delete(item)
    if (byPool.size === 0) this.#sites.delete(site)
  }

  /** Removes the item whose turn it is. The queue must not be empty. */
  take(): Item {
    const oldest = this.#bySite.next()
    const site = this.#sites.get(this.#bySite.groupOf(oldest)!)!
    site.isTurnOfPools = !site.isTurnOfPools
    const item = site.isTurnOfPools ? site.byPool.next() : oldest
    this.delete(item)
    return item
  }
}

import { FairQueue } from '../fair-queue.ts'

/**
 * Items that wait in groups, such as sites, and in pools within each. The groups take turns. Every second turn of a group goes to its
 * next pool, so a small pool does not wait behind a large one. The others go to its oldest item, so a large pool does not starve among
 * many small ones. For the renewal of connections, `renewalWaitMs` of the package `health` gives the waits that follow from this.
 */
export class PoolQueue<Item> {
  readonly #byGroup = new FairQueue<Item>()
  readonly #groups = new Map<string, { readonly byPool: FairQueue<Item>; isTurnOfPools: boolean }>()

  get groupCount(): number {
    return this.#groups.size
  }

  /** The items of a group, or of one of its pools, oldest first. */
  itemsOf(group: string, pool?: string): Iterable<Item> {
    return pool === undefined ? this.#byGroup.itemsOf(group) : (this.#groups.get(group)?.byPool.itemsOf(pool) ?? [])
  }

  /** An item that waits already keeps its place, unless it moves. */
  add(item: Item, group: string, pool: string): void {
    if (this.#byGroup.groupOf(item) !== group) this.delete(item)
    if (!this.#groups.has(group)) this.#groups.set(group, { byPool: new FairQueue(), isTurnOfPools: false })
    this.#byGroup.add(item, group)
    this.#groups.get(group)!.byPool.add(item, pool)
  }

  delete(item: Item): void {
    const group = this.#byGroup.groupOf(item)
    if (group === undefined) return
    const { byPool } = this.#groups.get(group)!
    this.#byGroup.delete(item)
    byPool.delete(item)
    if (byPool.size === 0) this.#groups.delete(group)
  }

  /** Removes the item whose turn it is. The queue must not be empty. */
  take(): Item {
    const oldest = this.#byGroup.next()
    const group = this.#groups.get(this.#byGroup.groupOf(oldest)!)!
    group.isTurnOfPools = !group.isTurnOfPools
    const item = group.isTurnOfPools ? group.byPool.next() : oldest
    this.delete(item)
    return item
  }
}

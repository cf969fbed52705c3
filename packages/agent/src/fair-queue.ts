/** Items that wait in groups. The groups take turns, and within each the oldest item comes first. */
export class FairQueue<Item> {
  /** The items by group, in the order of the groups' turns. None is empty. */
  readonly #groups = new Map<string, Set<Item>>()
  readonly #groupOf = new Map<Item, string>()

  get size(): number {
    return this.#groupOf.size
  }

  groupOf(item: Item): string | undefined {
    return this.#groupOf.get(item)
  }

  itemsOf(group: string): Iterable<Item> {
    return this.#groups.get(group) ?? []
  }

  /** An item that waits already keeps its place, unless its group changes. */
  add(item: Item, group: string): void {
    if (this.#groupOf.get(item) === group) return
    this.delete(item)
    this.#groupOf.set(item, group)
    this.#groups.getOrInsertComputed(group, () => new Set<Item>()).add(item)
  }

  delete(item: Item): void {
    const group = this.#groupOf.get(item)
    if (group === undefined) return
    const items = this.#groups.get(group)!
    this.#groupOf.delete(item)
    items.delete(item)
    if (items.size === 0) this.#groups.delete(group)
  }

  /** Removes the item whose turn it is. The queue must not be empty. */
  take(): Item {
    const item = this.next()
    this.delete(item)
    return item
  }

  /** Like `take`, but the item stays first in its group. */
  next(): Item {
    const [group, items] = this.#groups.entries().next().value!
    this.#groups.delete(group)
    this.#groups.set(group, items)
    return items.values().next().value!
  }
}

import { fieldsOf } from '@windrose/fleet'
import type { AddedEndpoint } from '@windrose/snapshot'
import type { Source } from '@windrose/system'
import { EndedLists } from './ended-lists.ts'
import { nextEnd, presentEndpoints } from './leases.ts'
import { inheritSince, mayHaveEarlierSince, withEarlierSince } from './seniority.ts'
import { isLaterList, isSourceList, type ListedEndpoint, listKey, type SourceList } from './source-list.ts'
import { SourceUsage } from './source-usage.ts'

/** What has happened to one list. */
export interface ListChange {
  readonly list: SourceList
  /** `taken`: this server has made it. `received`: it is from another server or the disk. `expired`: only time has passed. */
  readonly cause: 'taken' | 'received' | 'expired'
  readonly before: readonly AddedEndpoint[]
  readonly after: readonly AddedEndpoint[]
  /** Addresses. Both are empty if the list was only renewed, or has other weights. */
  readonly added: readonly string[]
  readonly removed: readonly string[]
}

/** A list that has endpoints. */
interface Entry {
  readonly list: SourceList
  readonly endpoints: readonly AddedEndpoint[]
  /** When time alone next changes the endpoints. */
  readonly dueAt: number
}

/**
 * The latest list of every source, and the endpoints that they add. Servers that have seen the same lists, in any order, have the
 * same registry. Times are in epoch milliseconds.
 */
export class SourceRegistry implements Source<readonly AddedEndpoint[]> {
  readonly usage: SourceUsage = new SourceUsage()
  readonly #entries = new Map<string, Entry>()
  readonly #ended = new EndedLists()
  readonly #followers: (() => void)[] = []
  readonly #listeners: ((changes: readonly ListChange[], forgotten: readonly string[]) => void)[] = []
  #current: readonly AddedEndpoint[] | undefined
  #count = 0
  #dueAt = Number.POSITIVE_INFINITY
  #latestSince = 0

  /** Endpoints that have not changed stay the same objects. */
  get current(): readonly AddedEndpoint[] {
    if (this.#current !== undefined) return this.#current
    const all: AddedEndpoint[] = []
    for (const { endpoints } of this.#entries.values()) for (const endpoint of endpoints) all.push(endpoint)
    this.#current = all
    return all
  }

  /** The length of `current`. */
  get endpointCount(): number {
    return this.#count
  }

  /** The lists that have endpoints. */
  get inForce(): readonly SourceList[] {
    return [...this.#entries.values()].map(({ list }) => list)
  }

  /** With those that have ended lately. There may be tens of thousands of those: what runs often reads `inForce`. */
  get lists(): readonly SourceList[] {
    return [...this.inForce, ...this.#ended.lists]
  }

  get(key: string): SourceList | undefined {
    return this.#entries.get(key)?.list ?? this.#ended.get(key)
  }

  /**
   * The `since` of the next version of a list. That of a new address is later than all that this server knows, so clocks decide
   * only between listings that did not know of each other.
   */
  sinceOf(key: string, endpoints: readonly ListedEndpoint[], timeMs: number): readonly number[] {
    const known = new Map(this.#entries.get(key)?.endpoints.map(({ address, since }) => [address, since]))
    return endpoints.map(({ address }) => known.get(address) ?? Math.max(timeMs, this.#latestSince + 1))
  }

  follow(onChange: () => void): void {
    this.#followers.push(onChange)
  }

  /** Calls `listener` with all changes of lists, also if no endpoint changes, and with the keys of forgotten lists. */
  followLists(listener: (changes: readonly ListChange[], forgotten: readonly string[]) => void): void {
    this.#listeners.push(listener)
  }

  /** Takes the lists that are well-formed and later than the known ones. */
  merge(lists: readonly unknown[], cause: 'taken' | 'received', timeMs: number): readonly ListChange[] {
    const changes: ListChange[] = []
    for (const list of lists) {
      // Most are known, and cost less to look up than to check.
      const unchecked = fieldsOf(list) as unknown as SourceList
      const known = this.#find(unchecked)
      if (known !== undefined && typeof unchecked.at === 'number' && unchecked.at < known.at) continue
      const isCopy = known !== undefined && unchecked.at === known.at && unchecked.server === known.server
      if ((isCopy && !mayHaveEarlierSince(unchecked, known)) || !isSourceList(list)) continue
      if (known === undefined ? EndedLists.isForgotten(list, timeMs) : !isCopy && !isLaterList(list, known)) continue
      const inForce = this.#entries.get(listKey(list))?.list
      const next = isCopy ? withEarlierSince(known, list) : inheritSince(list, inForce)
      if (next !== known) changes.push(this.#put(next, cause, timeMs))
    }
    this.#notify(changes, timeMs)
    return changes
  }

  /** Ends the lists whose lease is over, and the held endpoints whose grace period is. Cheap if there are none. */
  endLeases(timeMs: number): void {
    const changes: ListChange[] = []
    if (timeMs >= this.#dueAt) {
      this.#dueAt = Number.POSITIVE_INFINITY
      for (const { list, dueAt } of this.#entries.values()) {
        if (dueAt > timeMs) this.#dueAt = Math.min(this.#dueAt, dueAt)
        else changes.push(this.#put(list, 'expired', timeMs))
      }
    }
    this.#notify(changes, timeMs)
  }

  #find({ service, site, source }: SourceList): SourceList | undefined {
    const isNamed = typeof service === 'string' && typeof site === 'string' && typeof source === 'string'
    return isNamed ? this.get(listKey({ service, site, source })) : undefined
  }

  #put(list: SourceList, cause: ListChange['cause'], timeMs: number): ListChange {
    const key = listKey(list)
    const known = this.#entries.get(key)
    const before = known?.endpoints ?? NONE
    const entry = entryOf(list, before, timeMs)
    const after = entry?.endpoints ?? NONE
    if (known !== undefined) this.usage.remove(known.list, before.length)
    if (entry === undefined) {
      this.#entries.delete(key)
      this.#ended.set(key, list)
    } else {
      this.#ended.delete(key)
      this.#entries.set(key, entry)
      this.usage.add(list, after.length)
      this.#dueAt = Math.min(this.#dueAt, entry.dueAt)
    }
    this.#count += after.length - before.length
    for (const { since = 0 } of after) this.#latestSince = Math.max(this.#latestSince, since)
    const [added, removed] = [addressesOnlyIn(after, before), addressesOnlyIn(before, after)]
    return { list, cause, before, after, added, removed }
  }

  #notify(changes: readonly ListChange[], timeMs: number): void {
    const forgotten = this.#ended.forget(timeMs)
    const isOther = changes.some(({ before, after }) => before !== after)
    if (isOther) this.#current = undefined
    if (changes.length + forgotten.length > 0) for (const listener of this.#listeners) listener(changes, forgotten)
    if (isOther) for (const onChange of this.#followers) onChange()
  }
}

const NONE: readonly AddedEndpoint[] = []

/** Undefined if the list has no endpoints at this time. */
function entryOf(list: SourceList, known: readonly AddedEndpoint[], timeMs: number): Entry | undefined {
  const { service, site, source } = list
  const present = presentEndpoints(list, timeMs)
  if (present.length === 0) return undefined
  const before = new Map(known.map((one) => [one.address, one]))
  const times = new Map(list.endpoints.map(({ address }, i) => [address, list.since?.[i] ?? 0]))
  const endpoints = present.map(({ address, weight = 1 }) => {
    const [same, since] = [before.get(address), times.get(address)!]
    return same?.weight === weight && same.since === since ? same : { service, site, address, weight, source, since }
  })
  const isSame = known.length === endpoints.length && endpoints.every((one) => before.get(one.address) === one)
  return { list, endpoints: isSame ? known : endpoints, dueAt: nextEnd(list, present) }
}

function addressesOnlyIn(endpoints: readonly AddedEndpoint[], others: readonly AddedEndpoint[]): string[] {
  const known = new Set(others.map(({ address }) => address))
  return endpoints.map(({ address }) => address).filter((address) => !known.has(address))
}

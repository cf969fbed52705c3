import type { Source } from '@windrose/system'
import { fieldsOf } from '../entries/fields-of.ts'
import {
  type AddedEndpoint,
  isLaterList,
  isSourceList,
  listKey,
  presentEndpoints,
  SOURCE_LIMITS,
  type SourceList,
} from './source-list.ts'

/** What has happened to one list. */
export interface ListChange {
  readonly list: SourceList
  /** `taken`: this server has made it. `received`: it is from another server or the disk. `expired`: only time has passed. */
  readonly cause: 'taken' | 'received' | 'expired'
  /** Addresses. Both are empty if the list was only renewed, or has other weights. */
  readonly added: readonly string[]
  readonly removed: readonly string[]
}

interface Page {
  readonly list: SourceList
  readonly endpoints: readonly AddedEndpoint[]
  /** When time alone next changes the endpoints, or lets the list be forgotten. */
  readonly dueAt: number
}

/**
 * The latest list of every source, and the endpoints that they add. Servers that have seen the same lists, in any order, have the
 * same book. Times are in epoch milliseconds.
 */
export class SourceBook implements Source<readonly AddedEndpoint[]> {
  readonly #pages = new Map<string, Page>()
  readonly #followers: (() => void)[] = []
  readonly #listeners: ((changes: readonly ListChange[], forgotten: readonly string[]) => void)[] = []
  #current: readonly AddedEndpoint[] | undefined
  #count = 0
  #dueAt = Number.POSITIVE_INFINITY

  /** Endpoints that have not changed stay the same objects. */
  get current(): readonly AddedEndpoint[] {
    if (this.#current !== undefined) return this.#current
    const all: AddedEndpoint[] = []
    for (const { endpoints } of this.#pages.values()) for (const endpoint of endpoints) all.push(endpoint)
    this.#current = all
    return all
  }

  /** The length of `current`. */
  get endpointCount(): number {
    return this.#count
  }

  /** With those that have ended lately: they are kept, so that a server that was away cannot bring back an older list. */
  get lists(): readonly SourceList[] {
    return [...this.#pages.values()].map(({ list }) => list)
  }

  get(key: string): SourceList | undefined {
    return this.#pages.get(key)?.list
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
    let isOther = false
    for (const list of lists) {
      // Most are known, and cost less to look up than to check.
      const unchecked = fieldsOf(list) as unknown as SourceList
      const known = typeof unchecked.service === 'string' ? this.#find(unchecked) : undefined
      if (known !== undefined && typeof unchecked.at === 'number' && unchecked.at < known.list.at) continue
      if (known !== undefined && unchecked.at === known.list.at && unchecked.server === known.list.server) continue
      if (!isSourceList(list) || (known !== undefined && !isLaterList(list, known.list))) continue
      const page = pageOf(list, known, timeMs)
      if (known === undefined && page.dueAt <= timeMs) continue
      isOther = this.#put(page, known, cause, changes) || isOther
    }
    this.#tell(changes, this.#makeRoom(), isOther)
    return changes
  }

  /** Ends the lists and held endpoints whose time has come. Cheap if there are none. */
  passTime(timeMs: number): void {
    if (timeMs < this.#dueAt) return
    const changes: ListChange[] = []
    const forgotten: string[] = []
    this.#dueAt = Number.POSITIVE_INFINITY
    for (const [key, known] of this.#pages) {
      if (known.dueAt > timeMs) this.#dueAt = Math.min(this.#dueAt, known.dueAt)
      else if (known.endpoints.length > 0) this.#put(pageOf(known.list, known, timeMs), known, 'expired', changes)
      else if (this.#pages.delete(key)) forgotten.push(key)
    }
    this.#tell(changes, forgotten, changes.length > 0)
  }

  #find({ service, site, source }: SourceList): Page | undefined {
    return typeof site === 'string' && typeof source === 'string'
      ? this.#pages.get(listKey({ service, site, source }))
      : undefined
  }

  /** True if the endpoints are others than before. */
  #put(page: Page, known: Page | undefined, cause: ListChange['cause'], changes: ListChange[]): boolean {
    const [before, after] = [known?.endpoints ?? NONE, page.endpoints]
    this.#pages.set(listKey(page.list), page)
    this.#count += after.length - before.length
    this.#dueAt = Math.min(this.#dueAt, page.dueAt)
    changes.push({
      list: page.list,
      cause,
      added: addressesOnlyIn(after, before),
      removed: addressesOnlyIn(before, after),
    })
    return after !== before
  }

  /** Past the limit, the oldest lists without endpoints are forgotten early. */
  #makeRoom(): readonly string[] {
    if (this.#pages.size <= SOURCE_LIMITS.lists) return []
    const ended = [...this.#pages].filter(([, { endpoints }]) => endpoints.length === 0)
    const oldest = ended
      .sort(([, a], [, b]) => a.dueAt - b.dueAt)
      .slice(0, this.#pages.size - 0.9 * SOURCE_LIMITS.lists)
    for (const [key] of oldest) this.#pages.delete(key)
    return oldest.map(([key]) => key)
  }

  #tell(changes: readonly ListChange[], forgotten: readonly string[], isOther: boolean): void {
    if (isOther) this.#current = undefined
    if (changes.length + forgotten.length > 0) for (const listener of this.#listeners) listener(changes, forgotten)
    if (isOther) for (const onChange of this.#followers) onChange()
  }
}

const NONE: readonly AddedEndpoint[] = []
const DAY_MS = 86_400_000
/** A server that was away for longer may bring back endpoints that were removed meanwhile. */
const REMEMBERED_MS = 30 * DAY_MS

function pageOf(list: SourceList, known: Page | undefined, timeMs: number): Page {
  const { service, site, source, at, expiresAt = Number.POSITIVE_INFINITY } = list
  const present = presentEndpoints(list, timeMs)
  if (present.length === 0) {
    const endedAt = Number.isFinite(expiresAt) ? expiresAt : at
    // Forgetting costs large writes, so it happens once a day.
    return { list, endpoints: NONE, dueAt: Math.ceil((endedAt + REMEMBERED_MS) / DAY_MS) * DAY_MS }
  }
  const before = new Map(known?.endpoints.map((one) => [one.address, one]))
  const endpoints = present.map(({ address, weight = 1 }) => {
    const same = before.get(address)
    return same?.weight === weight ? same : { service, site, address, weight, source }
  })
  const isSame =
    known?.endpoints.length === endpoints.length && endpoints.every((one) => before.get(one.address) === one)
  const dueAt = present.reduce((first, { heldUntil = first }) => Math.min(first, heldUntil), expiresAt)
  return { list, endpoints: isSame ? known.endpoints : endpoints, dueAt }
}

function addressesOnlyIn(endpoints: readonly AddedEndpoint[], others: readonly AddedEndpoint[]): string[] {
  const known = new Set(others.map(({ address }) => address))
  return endpoints.map(({ address }) => address).filter((address) => !known.has(address))
}

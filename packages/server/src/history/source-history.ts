import { type AddedEndpoint, type ListChange, listKey, presentEndpoints, type SourceBook } from '@windrose/fleet'
import type { HistoryFiles, HistoryLine, TimeRange } from './history-files.ts'

/** A change of the endpoints of one list, with what it takes to undo it. */
export interface SourceLine extends HistoryLine, Pick<AddedEndpoint, 'service' | 'site' | 'source'> {
  readonly kind: 'source'
  /** Empty if only time has passed. */
  readonly by: string
  readonly added: readonly string[]
  /** With their weights before the change, like `reweighted`. */
  readonly removed: readonly Weighted[]
  readonly reweighted: readonly Weighted[]
  /** Later changes of this pool are missing, until the hour ends. */
  readonly isLast?: true
}

type Weighted = readonly [address: string, weight: number]
type Endpoints = ReturnType<typeof presentEndpoints>

/**
 * The changes of sources in the last week. They have files of their own, so that a busy source cannot push out outages and
 * overrides, and each pool has a limit per hour, so that it cannot easily push out other sources.
 */
export class SourceHistory {
  readonly files: HistoryFiles
  readonly #book: SourceBook
  readonly #now: () => number
  /** The endpoints of each list before its next change. */
  readonly #known = new Map<string, Endpoints>()
  /** The ids of added endpoints that have no verdict yet. */
  readonly #joining = new Set<string>()
  #written = { hour: 0, byPool: new Map<string, number>() }

  constructor(files: HistoryFiles, book: SourceBook, now: () => number) {
    this.files = files
    this.#book = book
    this.#now = now
    for (const list of book.lists) this.#known.set(listKey(list), presentEndpoints(list, now()))
    book.followLists((changes, forgotten) => {
      for (const change of changes) this.#add(change)
      for (const key of forgotten) this.#known.delete(key)
    })
  }

  /** True for the first verdict after a source has added the endpoint. There are as many of those as changes. */
  takeFirstVerdict(endpoint: string): boolean {
    return this.#joining.delete(endpoint)
  }

  /** Newest first. */
  changes(range: TimeRange): AsyncIterable<SourceLine> {
    return this.files.read<SourceLine>('source', range)
  }

  /** The endpoints of sources at an earlier time, found by undoing the later changes. */
  async endpointsAt(at: number): Promise<PastEndpoints> {
    const idOf = (list: Parameters<typeof listKey>[0], address: string): string => `${listKey(list)} ${address}`
    const endpoints = new Map(this.#book.current.map((one) => [idOf(one, one.address), one]))
    let isPresent = true
    let isComplete = !(await this.files.isFullSince(at))
    for await (const line of this.changes({ from: at - (at % HOUR_MS), to: this.#now() })) {
      if (line.isLast) isComplete = false
      if (line.at <= at) continue
      isPresent = false
      const { service, site, source } = line
      for (const address of line.added) endpoints.delete(idOf(line, address))
      for (const [address, weight] of [...line.removed, ...line.reweighted]) {
        endpoints.set(idOf(line, address), { service, site, source, address, weight })
      }
    }
    return { added: [...endpoints.values()], isPresent, isComplete }
  }

  #add({ list, cause, added, removed: gone }: ListChange): void {
    const { service, site, source } = list
    const at = this.#now()
    const before = new Map(this.#known.get(listKey(list))?.map(({ address, weight = 1 }) => [address, weight]))
    const after = presentEndpoints(list, at)
    this.#known.set(listKey(list), after)
    for (const address of added) this.#joining.add(`${service}/${site}/${address}`)
    for (const address of gone) this.#joining.delete(`${service}/${site}/${address}`)
    const weighted = (address: string): Weighted => [address, before.get(address) ?? 1]
    const removed = gone.map(weighted)
    const reweighted = after
      .filter(({ address, weight = 1 }) => (before.get(address) ?? weight) !== weight)
      .map(({ address }) => weighted(address))
    if (added.length + removed.length + reweighted.length === 0) return
    const count = this.#count(`${service}/${site}`, at)
    if (count > POOL_CHANGES_MAX) return
    const by = cause === 'expired' ? '' : list.author
    const line: SourceLine = { kind: 'source', at, service, site, source, by, added, removed, reweighted }
    this.files.add(count === POOL_CHANGES_MAX ? { ...line, isLast: true } : line)
  }

  #count(pool: string, at: number): number {
    const hour = Math.floor(at / HOUR_MS)
    if (hour !== this.#written.hour) this.#written = { hour, byPool: new Map() }
    const count = (this.#written.byPool.get(pool) ?? 0) + 1
    this.#written.byPool.set(pool, count)
    return count
  }
}

interface PastEndpoints {
  readonly added: readonly AddedEndpoint[]
  /** Nothing has changed since. */
  readonly isPresent: boolean
  /** False if some changes were not recorded. */
  readonly isComplete: boolean
}

const HOUR_MS = 3_600_000
/** In an hour. One pool then takes about a third of a day's file. */
const POOL_CHANGES_MAX = 360

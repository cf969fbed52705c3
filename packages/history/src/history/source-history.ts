import type { AddedEndpoint } from '@windrose/snapshot'
import type { ListChange, SourceRegistry } from '@windrose/sources'
import { listKey } from '@windrose/sources'
import type { HistoryFiles, HistoryLine } from './history-files.ts'
import { Quota } from './quota.ts'

/** A change of the endpoints of one list, with what it takes to undo it. */
export interface SourceLine extends HistoryLine, Pick<AddedEndpoint, 'service' | 'site' | 'source'> {
  readonly kind: 'source'
  /** Empty if only time has passed. */
  readonly by: string
  readonly added: readonly string[]
  /** With their weights before the change, like `reweighted`. */
  readonly removed: readonly Weighted[]
  readonly reweighted: readonly Weighted[]
  /** Later changes by the same author may be missing, until the hour ends. */
  readonly isLast?: true
}

type Weighted = readonly [address: string, weight: number, since?: number]

/**
 * The changes of sources in the last week. They have files of their own, so that a busy source cannot push out outages and
 * overrides, and each author has its part of a pool's changes in an hour and of a day's file.
 */
export class SourceHistory {
  readonly files: HistoryFiles
  readonly #registry: SourceRegistry
  readonly #now: () => number
  /** The ids of added endpoints that have no verdict yet. */
  readonly #joining = new Set<string>()
  readonly #hourly = new Quota(HOUR_MS)
  readonly #daily = new Quota(24 * HOUR_MS)

  constructor(files: HistoryFiles, registry: SourceRegistry, now: () => number) {
    this.files = files
    this.#registry = registry
    this.#now = now
    registry.followLists((changes) => {
      for (const change of changes) this.#add(change)
    })
  }

  /** Whether this is the first verdict after a source has added the endpoint. There are as many of those as changes. */
  takeFirstVerdict(endpoint: string): boolean {
    return this.#joining.delete(endpoint)
  }

  /** The endpoints of sources at an earlier time, found by undoing the later changes. */
  async endpointsAt(at: number): Promise<PastEndpoints> {
    const idOf = (list: Parameters<typeof listKey>[0], address: string): string => `${listKey(list)} ${address}`
    const endpoints = new Map(this.#registry.current.map((endpoint) => [idOf(endpoint, endpoint.address), endpoint]))
    let isPresent = true
    let isComplete = !(await this.files.isFullSince(at))
    for await (const line of this.files.read<SourceLine>('source', { from: at - (at % HOUR_MS), to: this.#now() })) {
      if (line.isLast) isComplete = false
      if (line.at <= at) continue
      isPresent = false
      const { service, site, source } = line
      for (const address of line.added) endpoints.delete(idOf(line, address))
      for (const [address, weight, since = 0] of [...line.removed, ...line.reweighted]) {
        endpoints.set(idOf(line, address), { service, site, source, address, weight, since })
      }
    }
    return { added: [...endpoints.values()], isPresent, isComplete }
  }

  #add({ list, cause, before, after, added, removed: gone }: ListChange): void {
    const { service, site, source, author } = list
    for (const address of added) this.#joining.add(`${service}/${site}/${address}`)
    for (const address of gone) this.#joining.delete(`${service}/${site}/${address}`)
    const weights = new Map(after.map(({ address, weight }) => [address, weight]))
    const removed = before.filter(({ address }) => !weights.has(address)).map(weighted)
    const reweighted = before.filter(({ address, weight }) => (weights.get(address) ?? weight) !== weight).map(weighted)
    if (added.length + removed.length + reweighted.length === 0) return
    const at = this.#now()
    const by = cause === 'expired' ? '' : author
    const line: SourceLine = { kind: 'source', at, service, site, source, by, added, removed, reweighted }
    const hasRoom =
      this.#hourly.take(`${service}/${site}`, author, 1, POOL_CHANGES_MAX, at) &&
      this.#daily.take('octets', author, JSON.stringify(line).length, AUTHOR_OCTETS, at)
    if (hasRoom) this.files.add(line)
    else if (this.#hourly.take(`gaps of ${author}`, author, 1, 1, at)) this.files.add({ ...line, isLast: true })
  }
}

function weighted({ address, weight = 1, since = 0 }: AddedEndpoint): Weighted {
  return [address, weight, since]
}

interface PastEndpoints {
  readonly added: readonly AddedEndpoint[]
  /** Whether nothing has changed since. */
  readonly isPresent: boolean
  /** False if some changes were not recorded. */
  readonly isComplete: boolean
}

const HOUR_MS = 3_600_000
/** The most changes of one pool that are recorded in an hour. One pool then takes about a third of its author's part of a day. */
const POOL_CHANGES_MAX = 360
const AUTHOR_OCTETS = 4 * 1024 * 1024
/** The size of a day's file: room for all authors together. */
export const SOURCE_DAY_OCTETS: number = 2 * AUTHOR_OCTETS

import { fieldsOf } from '@windrose/fleet'
import type { AddedEndpoint } from '@windrose/snapshot'
import type { Source } from '@windrose/system'
import { blindView, type HealthView, type ServerVerdicts, viewHealth } from './health-view.ts'
import { findExcessLapsed } from './last-resort.ts'
import { stepLease } from './leases.ts'
import {
  hasEndpoints,
  type ListState,
  NO_SENIORITY,
  type SeenList,
  servedEndpointsOf,
  tombstoneState,
} from './list-state.ts'
import { mayBeNews, receiveList } from './receive-list.ts'
import { reviewHeld } from './review-held.ts'
import { ReviewPlan } from './review-plan.ts'
import { isSiteReport, reportKey } from './site-report.ts'
import { isLaterList, isSourceList, type ListedEndpoint, listedIn, listKey, type SourceList } from './source-list.ts'
import { SourceUsage } from './source-usage.ts'
import type { SteadyClock } from './steady-clock.ts'
import { coversVersion, TombstoneWatermarks, type Watermarks } from './tombstone-watermarks.ts'
import { Tombstones } from './tombstones.ts'

/** What has happened to one list. */
export interface ListChange {
  readonly list: SourceList
  /** The version before. The same object if only its state has changed. */
  readonly replaced: SourceList | undefined
  /** `taken`: this server has made it. `received`: it is from another server or the disk. `expired`: a timer or a verdict changed it. */
  readonly cause: 'taken' | 'received' | 'expired'
  readonly before: readonly AddedEndpoint[]
  readonly after: readonly AddedEndpoint[]
  /** Addresses. Both are empty if the list was only renewed, or has other weights. */
  readonly added: readonly string[]
  readonly removed: readonly string[]
}

/** What a registry needs of a running server. */
export interface RegistryServer {
  readonly id: string
  readonly verdicts: ServerVerdicts
  readonly graceMs: () => number
  /** Whether it has read the lists that its fleet had before its start. */
  readonly hasCaughtUp?: () => boolean
}

/** A list with endpoints that count, or that may be needed again. */
interface Entry {
  readonly state: ListState
  readonly endpoints: readonly AddedEndpoint[]
}

/** New states by key, before they take effect together. */
type Batch = Map<string, ListState>

/**
 * The latest list of every source, and the endpoints that they add. Servers that have seen the same lists, in any order, have the
 * same lists here. The rules are in `leases.ts`, `last-resort.ts`, `grace.ts`, `edits.ts` and `tombstone-watermarks.ts`.
 */
export class SourceRegistry implements Source<readonly AddedEndpoint[]> {
  readonly clock: SteadyClock
  readonly usage: SourceUsage = new SourceUsage()
  readonly watermarks: TombstoneWatermarks = new TombstoneWatermarks()
  /** Set after the start: the saved lists make the first health table, whose verdicts then decide what the lists keep. */
  server: RegistryServer | undefined
  /** All servers have been heard since this time. It comes from the last `review`, or from the journal. */
  heardAt: number
  readonly #entries = new Map<string, Entry>()
  readonly #tombstones = new Tombstones()
  /** The keys of the lists with `lacksAddress`. Most of them are tombstones. */
  readonly #addressless = new Set<string>()
  readonly #followers: (() => void)[] = []
  readonly #listeners: ((changes: readonly ListChange[], forgotten: readonly string[]) => void)[] = []
  #current: readonly AddedEndpoint[] | undefined
  #count = 0
  #plan = new ReviewPlan()
  #latestSince = 0

  constructor(clock: SteadyClock) {
    this.clock = clock
    this.heardAt = clock.now()
  }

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

  /** Whether any lease or hold is running. */
  get hasTimes(): boolean {
    return this.#plan.hasTimes
  }

  /** The lists that have endpoints, including those in reserve. */
  get inForce(): readonly ListState[] {
    return this.#entries
      .values()
      .map(({ state }) => state)
      .toArray()
  }

  /** All lists, including tombstones. There may be tens of thousands of those, so code that runs often reads `inForce`. */
  get lists(): readonly SourceList[] {
    return [...this.inForce.map(({ list }) => list), ...this.#tombstones.lists]
  }

  /** The lists whose sources have lost the address of a host. */
  get addressless(): readonly ListState[] {
    for (const key of this.#addressless) if (!this.get(key)?.lacksAddress) this.#addressless.delete(key)
    return [...this.#addressless].map((key) => this.stateOf(key)!)
  }

  get(key: string): SourceList | undefined {
    return this.#seen(key)?.list
  }

  stateOf(key: string): ListState | undefined {
    const tombstone = this.#tombstones.get(key)
    return tombstone === undefined ? this.#entries.get(key)?.state : tombstoneState(tombstone)
  }

  /** The endpoints of a list that count, also the held ones. */
  endpointsOf(key: string): readonly AddedEndpoint[] {
    return this.#entries.get(key)?.endpoints ?? NONE
  }

  /**
   * The `at` of the next version of a list. If a clock that was ahead has made the last one, the time since then is added: so
   * versions that do not know of each other are still in the order in which they were made.
   */
  nextAt(key: string): number {
    const { list: { at } = { at: 0 }, seenAt = 0 } = this.#seen(key) ?? {}
    const wasAhead = at > 0 && at > seenAt + this.clock.offsetMs + 1000
    const after = at + Math.max(1, wasAhead ? this.clock.now() - seenAt : 0)
    return Math.max(this.clock.wallMs(), after, this.watermarks.floor + 1)
  }

  /**
   * The `since` of the next version of a list. That of a new address is later than all that this server knows, so clocks decide
   * only between listings that did not know of each other.
   */
  sinceOf(key: string, endpoints: readonly ListedEndpoint[]): readonly number[] {
    const known = new Map(
      this.endpointsOf(key).map(({ address, since }) => [address, since === NO_SENIORITY ? undefined : since]),
    )
    return endpoints.map(({ address }) => known.get(address) ?? Math.max(this.clock.wallMs(), this.#latestSince + 1))
  }

  follow(onChange: () => void): void {
    this.#followers.push(onChange)
  }

  /** Calls `listener` with all changes of lists, also if no endpoint changes, and with the keys of forgotten lists. */
  followLists(listener: (changes: readonly ListChange[], forgotten: readonly string[]) => void): void {
    this.#listeners.push(listener)
  }

  /** Takes the lists that are well-formed and later than the known ones. `marks` are the watermarks of the server that has sent them. */
  merge(lists: readonly unknown[], cause: 'taken' | 'received', marks: Watermarks = {}): readonly ListChange[] {
    const batch: Batch = new Map()
    const health = this.viewHealth(batch)
    const { id = '', graceMs } = this.server ?? {}
    const receiver = { id, graceMs: graceMs?.() ?? 0, wallMs: this.clock.wallMs() }
    for (const sent of lists) {
      // Most lists are known already, and a lookup is cheaper than validation.
      const unchecked = fieldsOf(sent) as unknown as SourceList
      const key = uncheckedListKey(unchecked)
      const before = batch.get(key) ?? this.stateOf(key)
      if ((before !== undefined && !mayBeNews(unchecked, before.list)) || !isSourceList(sent)) continue
      if (before === undefined && this.#wasRemoved(sent, marks)) continue
      this.watermarks.note(sent)
      const next = receiveList(before, sent, receiver, health)
      if (next !== before) batch.set(key, next)
    }
    return this.#apply(batch, cause)
  }

  /** Takes states from the disk. A later one of the same version replaces an earlier one. */
  restore(states: readonly ListState[]): void {
    const batch: Batch = new Map()
    for (const state of states) {
      const key = listKey(state.list)
      const known = (batch.get(key) ?? this.#seen(key))?.list
      this.watermarks.note(state.list)
      if (known === undefined || !isLaterList(known, state.list)) batch.set(key, state)
    }
    this.#apply(batch, 'received')
  }

  /**
   * Ends leases and grace periods, and calls in the last resort. All servers have been heard since `heardAt`. Unless verdicts or
   * endpoints have changed, it is cheap while no time is over.
   */
  review(heardAt: number, hasChanged: boolean): void {
    const now = this.clock.now()
    this.heardAt = heardAt
    if (!this.#plan.isDue(now, heardAt, hasChanged)) return
    const batch: Batch = new Map()
    const health = this.viewHealth(batch)
    this.#plan = new ReviewPlan()
    for (const [key, { state }] of this.#entries) {
      const next = stepLease(state, { kind: 'tick', heardAt }, health)
      if (next !== state || next.held.length > 0 || next.listed.length === 0) batch.set(key, next)
      else this.#plan.add(state, now)
    }
    for (const excess of findExcessLapsed([...batch.values()])) batch.set(listKey(excess.list), tombstoneState(excess))
    this.#apply(batch, 'expired')
  }

  /** Call it when a time has ended in which owners may have been unable to renew their leases. */
  extendLeases(silentMs: number): void {
    const health = this.viewHealth()
    const batch: Batch = new Map()
    for (const [key, { state }] of this.#entries) {
      const next = stepLease(state, { kind: 'extend', silentMs }, health)
      if (next !== state) batch.set(key, next)
    }
    // As a change, it reaches the journal and outlives kill -9.
    this.#apply(batch, 'expired')
  }

  /** Replaces the tombstones that have expired at this time of day by watermarks. */
  forgetOld(wallMs: number): void {
    let sources: ReadonlySet<string> | undefined
    // The empty list of a whole site records when its source last reported, which matters while that source has endpoints.
    const isNeeded = (report: SourceList): boolean => {
      if (!isSiteReport(report.service)) return false
      sources ??= new Set(this.inForce.map(({ list }) => reportKey(list)))
      return sources.has(reportKey(report))
    }
    const old = this.#tombstones.forgetOld(wallMs, isNeeded)
    if (old.length === 0) return
    this.watermarks.pass(old)
    this.#notify([], old.map(listKey))
  }

  /** Drops the lists that another server has known, by its `marks`, and no longer has among all its `lists`. */
  catchUp(marks: Watermarks, lists: readonly unknown[]): void {
    const kept = new Set(lists.map((list) => uncheckedListKey(fieldsOf(list))))
    const removed = this.lists.filter((list) => coversVersion(marks, list) && !kept.has(listKey(list)))
    const changes = removed.flatMap((list) => {
      const change = this.#put(tombstoneState({ list, seenAt: 0 }), 'expired')
      this.#tombstones.delete(listKey(list))
      return change.removed.length > 0 ? change : []
    })
    this.watermarks.adopt(marks)
    this.#notify(changes, removed.map(listKey))
  }

  #seen(key: string): SeenList | undefined {
    return this.#entries.get(key)?.state ?? this.#tombstones.get(key)
  }

  /**
   * Whether the watermarks show that an unknown list was removed. If a sender with the same watermarks still has a list without a
   * lease, this server has lost it to a damaged disk, and takes it again.
   */
  #wasRemoved(list: SourceList, marks: Watermarks): boolean {
    const isLasting = list.expiresAt === undefined && listedIn(list).length > 0
    return coversVersion(this.watermarks.marks, list) && !(isLasting && !this.watermarks.isAhead(marks))
  }

  /** What this server sees, with the states of `batch` in place of the present ones. */
  viewHealth(batch: ReadonlyMap<string, ListState> = new Map()): HealthView {
    if (this.server === undefined) return blindView(this.clock.now())
    const listed = new Map<string, ReadonlySet<string>>()
    const isListed = (key: string, address: string): boolean => {
      const state = batch.get(key) ?? this.#entries.get(key)?.state
      if (state === undefined || state.listed.length <= 1) return state?.listed[0]?.address === address
      return listed
        .getOrInsertComputed(key, () => new Set(state.listed.map((endpoint) => endpoint.address)))
        .has(address)
    }
    return viewHealth(this.server.verdicts, isListed, this.clock.now())
  }

  /** Whether a held endpoint is needed depends on all other lists, so that is decided when all are known. */
  #apply(batch: Batch, cause: ListChange['cause']): readonly ListChange[] {
    const health = this.viewHealth(batch)
    const changes: ListChange[] = []
    for (const [key, state] of batch) {
      const next = reviewHeld(state, health)
      if (next !== this.#entries.get(key)?.state) changes.push(this.#put(next, cause))
      this.#plan.add(next, health.now)
    }
    this.#notify(changes, this.#tombstones.forgetExcess())
    return changes
  }

  #put(state: ListState, cause: ListChange['cause']): ListChange {
    const { list, lease } = state
    const key = listKey(list)
    const known = this.#entries.get(key)
    const replaced = this.get(key)
    const before = known?.endpoints ?? NONE
    const isLive = cause === 'taken' || (cause === 'received' && this.server?.hasCaughtUp?.() === true)
    const after = servedEndpointsOf(state, before, isLive ? this.clock.wallMs() - NEW_MS : Number.POSITIVE_INFINITY)
    if (before.length > 0) this.usage.remove(replaced!, before.length)
    if (after.length > 0) this.usage.add(list, after.length)
    // An overdue lease without endpoints must still be marked when it ends.
    if (!hasEndpoints(state) && !('endsAt' in lease)) {
      this.#entries.delete(key)
      this.#tombstones.set(key, state)
    } else {
      this.#tombstones.delete(key)
      this.#entries.set(key, { state, endpoints: after })
    }
    if (list.lacksAddress) this.#addressless.add(key)
    this.#count += after.length - before.length
    for (const { since = 0 } of after)
      if (since !== NO_SENIORITY) this.#latestSince = Math.max(this.#latestSince, since)
    const added = addressesOnlyIn(after, before)
    const removed = addressesOnlyIn(before, after)
    return { list, replaced, cause: list.hasLapsed ? 'expired' : cause, before, after, added, removed }
  }

  #notify(changes: readonly ListChange[], forgotten: readonly string[]): void {
    const isOther = changes.some(({ before, after }) => before !== after)
    if (isOther) this.#current = undefined
    if (changes.length + forgotten.length > 0) for (const listener of this.#listeners) listener(changes, forgotten)
    if (isOther) for (const onChange of this.#followers) onChange()
  }
}

/** Only endpoints that were listed within this time get a slow start. One that arrives later, as after a split, is warm by now. */
const NEW_MS = 60_000
const NONE: readonly AddedEndpoint[] = []

/** `listKey` for a list that is not validated yet. */
function uncheckedListKey({ service, site, source }: { service?: unknown; site?: unknown; source?: unknown }): string {
  return typeof service === 'string' && typeof site === 'string' && typeof source === 'string'
    ? listKey({ service, site, source })
    : ''
}

function addressesOnlyIn(endpoints: readonly AddedEndpoint[], others: readonly AddedEndpoint[]): string[] {
  const known = new Set(others.map(({ address }) => address))
  return endpoints.map(({ address }) => address).filter((address) => !known.has(address))
}

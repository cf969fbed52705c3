import { fieldsOf } from '@windrose/fleet'
import type { AddedEndpoint } from '@windrose/snapshot'
import type { Source } from '@windrose/system'
import { EndedLists } from './ended-lists.ts'
import { reviewHeld } from './grace.ts'
import { covers, Horizon, type Marks } from './horizon.ts'
import { extendLease, findExcessLapsed, reviewLease } from './leases.ts'
import { mayBeNews, receiveList } from './receive-list.ts'
import { ReviewPlan } from './review-plan.ts'
import { sightOf, type Verdicts } from './sight.ts'
import {
  isLaterList,
  isSourceList,
  type ListedEndpoint,
  listedIn,
  listKey,
  type SourceList,
  WHOLE_SITE,
} from './source-list.ts'
import { SourceUsage } from './source-usage.ts'
import { endpointsOf, LAST, type SeenList, type Sight, type Standing } from './standing.ts'
import type { SteadyClock } from './steady-clock.ts'

/** What has happened to one list. */
export interface ListChange {
  readonly list: SourceList
  /** The version before. The same object if only its standing has changed. */
  readonly replaced: SourceList | undefined
  /** `taken`: this server has made it. `received`: it is from another server or the disk. `expired`: time and verdicts did it. */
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
  readonly verdicts: Verdicts
  readonly graceMs: () => number
  /** Whether it has read the lists that its fleet had before its start. */
  readonly hasCaughtUp?: () => boolean
}

/** A list with endpoints that count, or that may be needed again. */
interface Entry {
  readonly standing: Standing
  readonly endpoints: readonly AddedEndpoint[]
}

/** New standings by key, before they take effect together. */
type Batch = Map<string, Standing>

/**
 * The latest list of every source, and the endpoints that they add. Servers that have seen the same lists, in any order, have the
 * same lists here. The rules are in `leases.ts`, `grace.ts`, `edits.ts` and `horizon.ts`.
 */
export class SourceRegistry implements Source<readonly AddedEndpoint[]> {
  readonly clock: SteadyClock
  readonly usage: SourceUsage = new SourceUsage()
  readonly horizon: Horizon = new Horizon()
  /** Until it is set, nothing is known of health. */
  server: RegistryServer | undefined
  /** All servers have been heard since then, by the last `review` or by the disk. */
  heardAt: number
  readonly #entries = new Map<string, Entry>()
  readonly #ended = new EndedLists()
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

  /** Whether any endpoint ends with time. */
  get hasTimes(): boolean {
    return this.#plan.hasTimes
  }

  /** The lists that have endpoints, be it only as a last resort. */
  get inForce(): readonly Standing[] {
    return [...this.#entries.values()].map(({ standing }) => standing)
  }

  /** With those that have ended lately. There may be tens of thousands of those: what runs often reads `inForce`. */
  get lists(): readonly SourceList[] {
    return [...this.inForce.map(({ list }) => list), ...this.#ended.lists]
  }

  get(key: string): SourceList | undefined {
    return this.#seen(key)?.list
  }

  standingOf(key: string): Standing | undefined {
    const ended = this.#ended.get(key)
    return ended === undefined
      ? this.#entries.get(key)?.standing
      : { list: ended.list, seenAt: ended.seenAt, listed: [], held: [] }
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
    return Math.max(this.clock.wallMs(), after, this.horizon.floor + 1)
  }

  /**
   * The `since` of the next version of a list. That of a new address is later than all that this server knows, so clocks decide
   * only between listings that did not know of each other.
   */
  sinceOf(key: string, endpoints: readonly ListedEndpoint[]): readonly number[] {
    const known = new Map(
      this.endpointsOf(key).map(({ address, since }) => [address, since === LAST ? undefined : since]),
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

  /** Takes the lists that are well-formed and later than the known ones. `marks` are the horizon of the server that has sent them. */
  merge(lists: readonly unknown[], cause: 'taken' | 'received', marks: Marks = {}): readonly ListChange[] {
    const batch: Batch = new Map()
    const sight = this.#sight(batch)
    const { id = '', graceMs } = this.server ?? {}
    const receiver = { id, graceMs: graceMs?.() ?? 0, wallMs: this.clock.wallMs() }
    for (const sent of lists) {
      // Most are known, and cost less to look up than to check.
      const unchecked = fieldsOf(sent) as unknown as SourceList
      const key = keyOf(unchecked)
      const before = batch.get(key) ?? this.standingOf(key)
      if ((before !== undefined && !mayBeNews(unchecked, before.list)) || !isSourceList(sent)) continue
      if (before === undefined && this.#wasRemoved(sent, marks)) continue
      this.horizon.note(sent)
      const next = receiveList(before, sent, receiver, sight)
      if (next !== before) batch.set(key, next)
    }
    return this.#apply(batch, cause)
  }

  /** Takes standings from the disk. A later one of the same version replaces an earlier one. */
  restore(standings: readonly Standing[]): void {
    const batch: Batch = new Map()
    for (const standing of standings) {
      const key = listKey(standing.list)
      const known = (batch.get(key) ?? this.#seen(key))?.list
      this.horizon.note(standing.list)
      if (known === undefined || !isLaterList(known, standing.list)) batch.set(key, standing)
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
    const sight = this.#sight(batch)
    this.#plan = new ReviewPlan()
    for (const [key, { standing }] of this.#entries) {
      const next = reviewLease(standing, heardAt, sight)
      if (next !== standing || next.held.length > 0 || next.listed.length === 0) batch.set(key, next)
      else this.#plan.add(standing, now)
    }
    for (const excess of findExcessLapsed([...batch.values()]))
      batch.set(listKey(excess.list), { ...excess, held: [], endsAt: undefined })
    this.#apply(batch, 'expired')
  }

  /** Call it when a time has ended in which owners may have been unable to renew their leases. */
  extendLeases(silentMs: number): void {
    const now = this.clock.now()
    const batch: Batch = new Map()
    for (const [key, { standing }] of this.#entries) {
      const next = extendLease(standing, silentMs, now)
      if (next !== standing) batch.set(key, next)
    }
    // As a change, it reaches the journal and outlives kill -9.
    this.#apply(batch, 'expired')
  }

  /** Forgets the lists that have ended long before this time of day. */
  forgetOld(wallMs: number): void {
    let sources: ReadonlySet<string> | undefined
    // When a source has last reported counts for as long as it has endpoints.
    const isNeeded = ({ service, site, source }: SourceList): boolean => {
      if (service !== WHOLE_SITE) return false
      sources ??= new Set(this.inForce.map(({ list }) => `${list.site}/${list.source}`))
      return sources.has(`${site}/${source}`)
    }
    const old = this.#ended.forgetOld(wallMs, isNeeded)
    if (old.length === 0) return
    this.horizon.pass(old)
    this.#notify([], old.map(listKey))
  }

  /** Drops the lists that another server has known, by its `marks`, and no longer has among all its `lists`. */
  catchUp(marks: Marks, lists: readonly unknown[]): void {
    const kept = new Set(lists.map((list) => keyOf(fieldsOf(list))))
    const removed = this.lists.filter((list) => covers(marks, list) && !kept.has(listKey(list)))
    const changes = removed.flatMap((list) => {
      const change = this.#put({ list, seenAt: 0, listed: [], held: [] }, 'expired')
      this.#ended.delete(listKey(list))
      return change.removed.length > 0 ? change : []
    })
    this.horizon.adopt(marks)
    this.#notify(changes, removed.map(listKey))
  }

  #seen(key: string): SeenList | undefined {
    return this.#entries.get(key)?.standing ?? this.#ended.get(key)
  }

  /** Whether an unknown list was known here before. A server with the same horizon can repair a damaged disk, except for leases. */
  #wasRemoved(list: SourceList, marks: Marks): boolean {
    const isLasting = list.expiresAt === undefined && listedIn(list).length > 0
    return covers(this.horizon.marks, list) && !(isLasting && !this.horizon.isAhead(marks))
  }

  /** What this server sees, with the standings of `batch` in place of the present ones. */
  #sight(batch: Batch): Sight {
    const listed = new Map<string, ReadonlySet<string>>()
    const isListed = (key: string, address: string): boolean => {
      const standing = batch.get(key) ?? this.#entries.get(key)?.standing
      if (standing === undefined || standing.listed.length <= 1) return standing?.listed[0]?.address === address
      if (!listed.has(key)) listed.set(key, new Set(standing.listed.map((one) => one.address)))
      return listed.get(key)!.has(address)
    }
    return sightOf(this.server?.verdicts, isListed, this.clock.now())
  }

  /** Whether a held endpoint is needed depends on all other lists, so that is decided when all are known. */
  #apply(batch: Batch, cause: ListChange['cause']): readonly ListChange[] {
    const sight = this.#sight(batch)
    const changes: ListChange[] = []
    for (const [key, standing] of batch) {
      const next = reviewHeld(standing, sight)
      if (next !== this.#entries.get(key)?.standing) changes.push(this.#put(next, cause))
      this.#plan.add(next, sight.now)
    }
    this.#notify(changes, this.#ended.forgetExcess())
    return changes
  }

  #put(standing: Standing, cause: ListChange['cause']): ListChange {
    const { list, listed, held } = standing
    const key = listKey(list)
    const [known, replaced] = [this.#entries.get(key), this.get(key)]
    const before = known?.endpoints ?? NONE
    const isLive = cause === 'taken' || (cause === 'received' && this.server?.hasCaughtUp?.() === true)
    const after = endpointsOf(standing, before, isLive ? this.clock.wallMs() - NEW_MS : Number.POSITIVE_INFINITY)
    if (before.length > 0) this.usage.remove(replaced!, before.length)
    if (after.length > 0) this.usage.add(list, after.length)
    // An overdue lease without endpoints must still be marked when it ends.
    if (listed.length + held.length === 0 && standing.endsAt === undefined) {
      this.#entries.delete(key)
      this.#ended.set(key, standing)
    } else {
      this.#ended.delete(key)
      this.#entries.set(key, { standing, endpoints: after })
    }
    this.#count += after.length - before.length
    for (const { since = 0 } of after) if (since !== LAST) this.#latestSince = Math.max(this.#latestSince, since)
    const [added, removed] = [addressesOnlyIn(after, before), addressesOnlyIn(before, after)]
    return { list, replaced, cause: list.hasLapsed ? 'expired' : cause, before, after, added, removed }
  }

  #notify(changes: readonly ListChange[], forgotten: readonly string[]): void {
    const isOther = changes.some(({ before, after }) => before !== after)
    if (isOther) this.#current = undefined
    if (changes.length + forgotten.length > 0) for (const listener of this.#listeners) listener(changes, forgotten)
    if (isOther) for (const onChange of this.#followers) onChange()
  }
}

/** An endpoint that reaches this server later, as after a split, is warm by now. A wrong clock costs only that server's ramps. */
const NEW_MS = 60_000
const NONE: readonly AddedEndpoint[] = []

/** Safe for a list that is not checked. */
function keyOf({ service, site, source }: { service?: unknown; site?: unknown; source?: unknown }): string {
  return typeof service === 'string' && typeof site === 'string' && typeof source === 'string'
    ? listKey({ service, site, source })
    : ''
}

function addressesOnlyIn(endpoints: readonly AddedEndpoint[], others: readonly AddedEndpoint[]): string[] {
  const known = new Set(others.map(({ address }) => address))
  return endpoints.map(({ address }) => address).filter((address) => !known.has(address))
}

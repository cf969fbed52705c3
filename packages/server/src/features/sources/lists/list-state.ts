import type { AddedEndpoint } from '@windrose/snapshot'
import { type ListedEndpoint, listedIn, type SourceList, timeAfter } from './source-list.ts'

/** A version of a list, and when this server first saw it. All times in this file are those of the SteadyClock. */
export interface SeenList {
  readonly list: SourceList
  readonly seenAt: number
}

/** What counts of a list on this server. Each server works that out by its own clock and its own verdicts. */
export interface ListState extends SeenList {
  /** The endpoints that count because the source wants them. */
  readonly listed: readonly ListedEndpoint[]
  /** The end of the lease, while one runs. */
  readonly endsAt?: number | undefined
  /** While its lease is overdue: the addresses of `listed` that are down, and since when. */
  readonly failedAt?: ReadonlyMap<string, number> | undefined
  readonly held: readonly HeldEndpoint[]
}

/** An endpoint that its source no longer lists, but that was healthy when it left. */
export interface HeldEndpoint extends Pick<ListedEndpoint, 'address' | 'weight' | 'standby' | 'ready'> {
  /**
   * `sudden`: the source has dropped most of its endpoints, and may be broken. `replaced`: nothing that is listed in its place is up
   * yet. `lapsed`: its lease has ended, and it is the last resort of its service.
   */
  readonly why: 'sudden' | 'replaced' | 'lapsed'
  readonly until: number
  /** Only if `lapsed`. Without this it is neither answered nor probed. */
  readonly isNeeded?: true | undefined
  /** While it is needed: since when it has not been healthy. */
  readonly failedAt?: number | undefined
}

/** What this server sees of the endpoints of a list, and of those beside them. */
export interface HealthView {
  readonly now: number
  /** False while a server reads its disk: then only time ends anything. */
  readonly hasVerdicts: boolean
  readonly isHealthy: (list: SourceList, address: string) => boolean
  readonly isDown: (list: SourceList, address: string) => boolean
  readonly hasChecks: (list: SourceList, address: string) => boolean
  /** Whether the service of the list has an endpoint of the same family up that is not merely held. */
  readonly hasListedUp: (list: SourceList, address: string) => boolean
  /**
   * Whether such endpoints of its pool can take its place: one is up, and not on standby unless it is itself. While others await
   * their first verdict, `min_healthy` must be up.
   */
  readonly isReplaced: (list: SourceList, one: ListedEndpoint) => boolean
}

/** The held endpoints that are answered. */
export function answeredOf({ held }: Pick<ListState, 'held'>): readonly HeldEndpoint[] {
  return held.filter(({ why, isNeeded }) => why !== 'lapsed' || isNeeded)
}

/** The state of a list before its lease and its grace periods are looked at. */
export function initialState(list: SourceList, seenAt: number): ListState {
  return { list, seenAt, listed: list.hasLapsed ? [] : listedIn(list), held: [] }
}

/** From when its source counts as failing; undefined if never. */
export function staleAtOf({ list, seenAt }: SeenList): number | undefined {
  return list.staleAt === undefined ? undefined : seenAt + timeAfter(list, list.staleAt)
}

/** The `since` of an address on standby, or held only until something better is there: any source that lists it takes it over. */
export const NO_SENIORITY: number = Number.MAX_SAFE_INTEGER

/** The endpoints that count. The same array as `known` if nothing has changed. Others that are listed since `newFrom` are new. */
export function endpointsOf(
  state: ListState,
  known: readonly AddedEndpoint[],
  newFrom: number,
): readonly AddedEndpoint[] {
  const { list, listed } = state
  const { service, site, source } = list
  const before = new Map(known.map((one) => [one.address, one]))
  const times = new Map(list.endpoints.map(({ address }, i) => [address, list.since?.[i] ?? 0]))
  const endpoints = [...listed, ...answeredOf(state)].map((one): AddedEndpoint => {
    const { address, weight = 1, standby, ready } = one
    const same = before.get(address)
    const since =
      standby || ('why' in one && one.why !== 'sudden') ? NO_SENIORITY : (times.get(address) ?? same?.since ?? 0)
    const ttl = 'why' in one || !source.startsWith('update:') ? undefined : (one.ttl ?? UNKNOWN_TTL)
    const isAlike = same?.weight === weight && same.ttl === ttl && same.standby === standby && same.ready === ready
    if (isAlike && same.since === since) return same
    const isNew = same === undefined ? !list.isInitial && since !== NO_SENIORITY && since >= newFrom : same.isNew
    return {
      service,
      site,
      address,
      weight,
      source,
      since,
      ...(ttl !== undefined && { ttl }),
      ...(standby && { standby }),
      ...(ready === false && { ready }),
      ...(isNew && { isNew }),
    }
  })
  return known.length === endpoints.length && endpoints.every((one) => before.get(one.address) === one)
    ? known
    : endpoints
}

/** Release 0.2.0 kept no TTL of an UPDATE. This is the default of Terraform and Ansible. */
const UNKNOWN_TTL = 3600

/** An endpoint without a lease is gone when it has failed for so long. A short failure must not end it: nothing would bring it back. */
export const FAILING_MS = 300_000

import { type AddedEndpoint, FAILING_MS } from '@windrose/snapshot'
import { teamOfAuthor } from '@windrose/system'
import { type ListedEndpoint, listedIn, type SourceList, timeAfter } from './source-list.ts'

/** A version of a list, and when this server first saw it. All times in this file are those of the SteadyClock. */
export interface SeenList {
  readonly list: SourceList
  readonly seenAt: number
}

/** What counts of a list on this server. Each server works that out by its own clock and its own verdicts. */
export interface ListState extends SeenList {
  readonly lease: LeaseState
  /** The endpoints that count because the source wants them. */
  readonly listed: readonly ListedEndpoint[]
  readonly held: readonly HeldEndpoint[]
}

/** The phase of a list's lease. `leases.ts` has the transitions. `endsAt` includes extensions. */
export type LeaseState =
  | { readonly phase: 'none' }
  | { readonly phase: 'running'; readonly endsAt: number }
  /** `downSince` has the listed endpoints that are down, by address. */
  | { readonly phase: 'overdue'; readonly endsAt: number; readonly downSince: ReadonlyMap<string, number> }
  | { readonly phase: 'lapsed' }

/** An endpoint that its source no longer lists, but that was healthy when it left. */
export interface HeldEndpoint
  extends Pick<ListedEndpoint, 'address' | 'weight' | 'standby' | 'ready' | 'isUnapproved'> {
  readonly hold: Grace | Lapsed
  /** It goes at this time at the latest. */
  readonly until: number
  /** Since when it has been failing. */
  readonly failedAt?: number | undefined
}

/** Why an endpoint has a grace period: see `grace.ts`. */
export type Grace =
  /** The source has dropped most of its endpoints, and may be broken. */
  | 'sudden'
  /** The endpoints that are listed in its place are not up yet. */
  | 'replaced'

/** What an endpoint is after its lease has lapsed: see `last-resort.ts`. */
type Lapsed =
  /** It is remembered, but neither answered nor probed. */
  | 'reserve'
  /** It is answered, because nothing else is healthy. */
  | 'lastResort'

/** Whether the source lists nothing on purpose, which is how the owner of a host deletes it. */
export function isEmptied({ list, listed }: ListState): boolean {
  return listed.length === 0 && !list.lacksAddress
}

/** Whether an endpoint is held for a grace period, and not after a lapsed lease. */
export function isGrace(hold: HeldEndpoint['hold']): hold is Grace {
  return hold === 'sudden' || hold === 'replaced'
}

/** Starts or stops the timer of a held endpoint's failure. Returns the same object if nothing changes, and undefined if it goes. */
export function timeFailure(endpoint: HeldEndpoint, isFailing: boolean, now: number): HeldEndpoint | undefined {
  const failedAt = isFailing ? (endpoint.failedAt ?? now) : undefined
  if (failedAt !== undefined && now - failedAt >= FAILING_MS) return undefined
  return failedAt === endpoint.failedAt ? endpoint : { ...endpoint, failedAt }
}

/** The held endpoints that are answered. */
export function answeredHeldOf({ held }: Pick<ListState, 'held'>): readonly HeldEndpoint[] {
  return held.filter(({ hold }) => hold !== 'reserve')
}

/** Whether a list has any endpoint, including those in reserve. */
export function hasEndpoints({ listed, held }: ListState): boolean {
  return listed.length + held.length > 0
}

/** The state of a list before its lease and its grace periods start. */
export function initialState(list: SourceList, seenAt: number): ListState {
  return { ...tombstoneState({ list, seenAt }), listed: list.hasLapsed ? [] : listedIn(list) }
}

/** A state that only records the version of a list. */
export function tombstoneState({ list, seenAt }: SeenList): ListState {
  return { list, seenAt, lease: { phase: list.hasLapsed ? 'lapsed' : 'none' }, listed: [], held: [] }
}

/** From when its source counts as failing; undefined if never. */
export function staleAtOf({ list, seenAt }: SeenList): number | undefined {
  return list.staleAt === undefined ? undefined : seenAt + timeAfter(list, list.staleAt)
}

/** The `since` of an address on standby, or held only until something better is there: any source that lists it takes it over. */
export const NO_SENIORITY: number = Number.MAX_SAFE_INTEGER

/** The endpoints to serve; `known` itself if nothing has changed. An added one counts as new if it was listed after `newFrom`. */
export function servedEndpointsOf(
  state: ListState,
  known: readonly AddedEndpoint[],
  newFrom: number,
): readonly AddedEndpoint[] {
  const { list, listed } = state
  const { service, site, source } = list
  const team = teamOfAuthor(list.author)
  const before = new Map(known.map((endpoint) => [endpoint.address, endpoint]))
  const times = new Map(list.endpoints.map(({ address }, i) => [address, list.since?.[i] ?? 0]))
  const endpoints = [...listed, ...answeredHeldOf(state)].map((endpoint): AddedEndpoint => {
    const { address, weight = 1, isUnapproved } = endpoint
    // An application that is still starting has not failed, and no client has left it. So it is on standby, and not down.
    const ready = list.isStarting ? undefined : endpoint.ready
    // A dropped machine that is down was probably shut down on purpose. On standby it does not count against `panic`.
    const isShutDown = 'hold' in endpoint && isGrace(endpoint.hold) && endpoint.failedAt !== undefined
    const standby = isShutDown || endpoint.standby || list.isStarting
    const same = before.get(address)
    const since =
      standby || ('hold' in endpoint && endpoint.hold !== 'sudden')
        ? NO_SENIORITY
        : (times.get(address) ?? same?.since ?? 0)
    const ttl = 'hold' in endpoint ? undefined : endpoint.ttl
    const isAlike = same?.weight === weight && same.ttl === ttl && same.standby === standby && same.ready === ready
    const names = 'hold' in endpoint ? undefined : endpoint.names
    // The check of a held endpoint goes on asking for the same name.
    const routedHost = 'hold' in endpoint ? same?.routedHost : endpoint.routedHost
    const hasSameNames = same?.names?.join(' ') === names?.join(' ') && same?.routedHost === routedHost
    const hasSameRights = same?.team === team && same?.isUnapproved === isUnapproved
    if (isAlike && hasSameRights && same.since === since && hasSameNames) return same
    const isNew = same === undefined ? !list.isInitial && since !== NO_SENIORITY && since >= newFrom : same.isNew
    return {
      service,
      site,
      address,
      weight,
      source,
      since,
      ...(team !== undefined && { team }),
      ...(ttl !== undefined && { ttl }),
      ...(names !== undefined && { names }),
      ...(standby && { standby }),
      ...(ready === false && { ready }),
      ...(routedHost !== undefined && { routedHost }),
      ...(isUnapproved && { isUnapproved }),
      ...(list.isStarting && { isStarting: true }),
      ...(isNew && { isNew }),
    }
  })
  return known.length === endpoints.length && endpoints.every((endpoint) => before.get(endpoint.address) === endpoint)
    ? known
    : endpoints
}

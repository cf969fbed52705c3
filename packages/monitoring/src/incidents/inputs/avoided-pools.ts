import {
  avoidedUntil,
  describeFailures,
  episodeOf,
  type Fleet,
  isEpisodeEarly,
  type PoolRecord,
  type UnservedSubject,
} from '@windrose/fleet'
import { leafPools, type UnservedGroup } from '@windrose/guarantees'
import type { EndpointHealth } from '@windrose/steering'
import {
  cellVerdict,
  type Endpoint,
  type HealthTable,
  healthOf,
  isDrained,
  isHealthy,
  isNeverUp,
  isShownFlapping,
  isWorking,
  type PoolHealth,
  poolHealth,
  presentResult,
  type Service,
  Verdict,
} from '@windrose/steering'
import { elapsedMs, type WallTime } from '@windrose/system'
import type { Cause } from '../periods.ts'
import type { AvoidedPool } from '../step-incidents.ts'
import { findLastServingPool, isReplaced } from './last-addresses.ts'
import { reachOf } from './reach.ts'
import type { TurnTimes } from './turn-times.ts'

/** The inputs that all services have in common while their failed pools are read. */
export interface PoolReadContext {
  readonly fleet: Fleet
  readonly at: WallTime
  readonly turns: TurnTimes
  /** The services whose outage an operator has announced. */
  readonly announced: ReadonlySet<string>
  /** The health table without the holds of manual failback, and with endpoints in maintenance as drained. */
  readonly unheld: () => HealthTable
  /** The health table without any drain. Each table is made when it is first needed. */
  readonly unforced: () => HealthTable
  /** The health table as it would be if no endpoint of a site had failed. */
  readonly repaired: (site: number) => HealthTable
  readonly causeOf: (endpoint: Endpoint) => Cause
  /** When the answers with a site expire that a service has given until now. */
  readonly cachedUntil: (service: Service, site: string) => number
}

/** The sites at which a service has a pool in trouble, or on which its clients without a healthy address depend. */
export function findAvoided(service: Service, reading: PoolReadContext): readonly AvoidedPool[] {
  const { endpointIndex, verdicts } = reading.fleet
  const bySite = Map.groupBy(verdicts.records.poolsOf(service), ({ site }) => site)
  const troubles = new Map(findTroubles(service, reading))
  for (const [site, pools] of bySite) {
    if (!isReplaced(pools)) continue
    const isKeptOut = endpointsAt(service, site)!.every(({ index }) => isDrained(healthOf(reading.unheld(), index)))
    troubles.set(site, { hasFailed: true, isKeptOut })
  }
  // A drain is an excuse only while no client gets the pool (A2).
  for (const [site, { hasFailed, isKeptOut }] of troubles) {
    if (isKeptOut && reachOf(service, indexOfSite(site, reading), endpointIndex, endpointIndex.table.health) > 0)
      troubles.set(site, { hasFailed, isKeptOut: false })
  }
  const isAnnounced = reading.announced.has(service.name)
  const unserved = reading.fleet
    .unservedOf(service)
    .map((subject) => ({ ...subject, ...findSites(subject, bySite, troubles) }))
  const sites = new Set([...troubles.keys(), ...unserved.flatMap((subject) => subject.sites)])
  return [...sites].map((site) => {
    const clients = unserved
      .filter((subject) => subject.sites.includes(site))
      .map(({ subject, groups, cause }) => ({
        clients: subject,
        groups: groups.map(nameGroup),
        isCause: cause === site && !isAnnounced,
        began: reading.turns.failureOf(
          groups.flatMap(({ dependants, family }) => dependants.pools.flatMap((pool) => pool[family])),
        ),
      }))
    const { hasFailed, isKeptOut } = troubles.get(site) ?? { hasFailed: true, isKeptOut: true }
    const trouble = { hasFailed, isKeptOut: isAnnounced || (isKeptOut && !clients.some(({ isCause }) => isCause)) }
    const pool = describePool(service, site, trouble, clients, reading)
    return hasFailed ? pool : withUnreliable(pool, endpointsAt(service, site) ?? [], reading)
  })
}

/** The name of some clients of a service, by their family and their fence. It is the same on all servers. */
export function nameGroup({ dependants, family }: Pick<UnservedGroup, 'dependants' | 'family'>): string {
  return `${family} ${dependants.area ?? ''}`
}

/** A pool that is avoided as unreliable has failed in part. Its score does not tell when the failures began. */
function withUnreliable(
  pool: AvoidedPool,
  endpoints: readonly Endpoint[],
  { fleet, at }: PoolReadContext,
): AvoidedPool {
  const percent = endpoints
    .map((endpoint) => fleet.verdicts.unreliable.avoidedFor(endpoint))
    .find((share) => share !== undefined)
  if (percent === undefined) return pool
  const cause = { reason: describeFailures(percent), awaitsReason: false }
  const began = { earliest: null, latest: at }
  return { ...pool, failure: 'partial', isPartial: true, isUnreliable: true, hasDead: true, cause, began }
}

function indexOfSite(site: string, { fleet }: PoolReadContext): number {
  return fleet.endpointIndex.configuration.sites.findIndex(({ name }) => name === site)
}

interface Trouble {
  /** False if the pool only flaps. */
  readonly hasFailed: boolean
  readonly isKeptOut: boolean
}

/** By site. The clients of a service also move when a pool of a nested service fails. */
function findTroubles(service: Service, reading: PoolReadContext): ReadonlyMap<string, Trouble> {
  const inner = service.pools.flatMap(({ nested, isLastResort }) =>
    nested === undefined || isLastResort || nested.weight === 0 ? [] : [...findTroubles(nested.service, reading)],
  )
  return new Map([
    ...inner.filter(([site]) => ownPoolAt(service, site) === undefined),
    ...findOwnTroubles(service, reading),
  ])
}

/** Whether the pool of `endpointsAt` waits for the verdicts that decide if it has enough up. */
export function isUndecidedAt(service: Service, site: string, health: HealthTable): boolean {
  const own = ownPoolAt(service, site)
  if (own !== undefined) return poolHealth(service, health)[service.pools.indexOf(own)]!.state === 'undecided'
  return service.pools.some(({ nested }) => nested !== undefined && isUndecidedAt(nested.service, site, health))
}

function ownPoolAt({ pools }: Service, site: string): Service['pools'][number] | undefined {
  return pools.find(({ siteName, nested }) => siteName === site && nested === undefined)
}

/** A pool that is merely too small has no failure to report: it is the problem `pool_too_small`. */
function findOwnTroubles(service: Service, { fleet, unheld, unforced }: PoolReadContext): ReadonlyMap<string, Trouble> {
  const { health } = fleet.endpointIndex.table
  const troubles = new Map<string, Trouble>()
  const ill = service.pools
    .entries()
    .filter(([, pool]) => pool.endpoints.some(({ index }) => isDownOrFlapping(healthOf(health, index))))
    .toArray()
  if (ill.length === 0) return troubles
  const byChecks = poolHealth(service, unforced())
  if (!byChecks.some(isTroubled)) return troubles
  const inService = poolHealth(service, unheld())
  const isOut = ({ index }: Endpoint): boolean => isDrained(healthOf(unheld(), index))
  for (const [position, { siteName, endpoints }] of ill) {
    const pool = byChecks[position]!
    if (pool.state === 'avoided' && isOnlySuspected(endpoints, fleet)) continue
    const { state } = inService[position]!
    // A pool is also avoided if only drains have left it below its `min_healthy`.
    const flaps = endpoints.some((endpoint) => isShownFlapping(healthOf(health, endpoint.index)) && !isOut(endpoint))
    const isKeptOut = state !== 'failed' && (state !== 'avoided' || (!flaps && endpoints.some(isOut)))
    // If an operator keeps only some endpoints of a pool out, the others still serve its clients.
    const isServing = isKeptOut && endpoints.some(({ index }) => isHealthy(healthOf(unheld(), index)))
    if (isTroubled(pool) && !isServing) troubles.set(siteName, { hasFailed: pool.state === 'failed', isKeptOut })
  }
  return troubles
}

/** Clients that leave on an early verdict may leave a mere burst. That is no incident until regular probes confirm it. */
function isOnlySuspected(endpoints: readonly Endpoint[], { verdicts, clock }: Fleet): boolean {
  const now = clock.now()
  const records = endpoints.map((endpoint) => verdicts.records.of(endpoint))
  if (records.some(({ memory }) => now < memory.flapsUntil)) return false
  const avoided = records.filter((record) => now < avoidedUntil(record))
  return (
    avoided.length > 0 && avoided.map(episodeOf).every((episode) => episode === undefined || isEpisodeEarly(episode))
  )
}

function isTroubled({ state }: PoolHealth): boolean {
  return state === 'failed' || state === 'avoided'
}

/** The `cause` is the site that served these clients last. There is none if an operator has done it, or nothing has ever served. */
function findSites(
  { groups }: UnservedSubject,
  bySite: ReadonlyMap<string, readonly PoolRecord[]>,
  troubles: ReadonlyMap<string, Trouble>,
): { readonly sites: readonly string[]; readonly cause: string | undefined } {
  const pools = groups.flatMap(({ dependants, family }) =>
    dependants.pools.flatMap(({ pool, isLastResort, [family]: candidates }) => {
      const lost = findLastServingPool(bySite.get(pool.siteName) ?? [], family)
      const matters = lost !== undefined || candidates.length > 0 || pool.endpoints.length === 0
      return matters && !isLastResort ? { site: pool.siteName, lost } : []
    }),
  )
  const sites = pools.map(({ site }) => site)
  // Sites that fail together do so in another order on each server, and all servers must name the same one.
  const losses = pools.flatMap(({ lost }) => lost ?? []).sort((a, b) => elapsedMs(a.servedUntil, b.servedUntil))
  const [last] = losses
  if (last === undefined) return { sites, cause: sites.find((site) => troubles.get(site)?.isKeptOut === false) }
  const together = pools.find(
    ({ lost }) => lost?.wasForcedDown === false && elapsedMs(lost.servedUntil, last.servedUntil) < AT_ONCE_MS,
  )
  return { sites, cause: last.wasForcedDown ? undefined : together?.site }
}

function describePool(
  service: Service,
  site: string,
  { hasFailed, isKeptOut }: Trouble,
  unserved: AvoidedPool['unserved'],
  reading: PoolReadContext,
): AvoidedPool {
  const { at, turns, repaired, causeOf } = reading
  const { endpointIndex } = reading.fleet
  const endpoints = endpointsAt(service, site) ?? []
  const cellOf = ({ index }: Endpoint): EndpointHealth => healthOf(endpointIndex.table.health, index)
  const cells = endpoints.filter(({ weight }) => weight > 0).map(cellOf)
  const failures = endpoints
    .filter((endpoint) => cellOf(endpoint).state === 'down')
    .map((endpoint) => ({ endpoint, at: turns.firstFailureOf(endpoint) }))
    .sort((a, b) => a.at - b.at)
  // An endpoint that was down for days is not the start of this incident.
  const first = failures.find((failure) => at - failure.at < TOGETHER_MS)
  // Passive endpoints are no help to clients that have no address.
  const failure = cells.some((cell) => (unserved.length === 0 ? isWorking(cell) : cell.state === 'up'))
    ? 'partial'
    : 'down'
  const siteIndex = indexOfSite(site, reading)
  const began = turns.failureOf(endpoints)
  const cachedUntil = reading.cachedUntil(service, site)
  return {
    service: service.name,
    site,
    isKeptOut,
    isPartial: isPartial(cells) || (failure === 'partial' && cells.some(({ state }) => state === 'passive')),
    failure: hasFailed ? failure : undefined,
    firstFailureAt: first?.at ?? at,
    began,
    // Computed only when needed, at the start of an outage.
    get cause() {
      const failed = first ?? failures.at(-1)
      if (failed !== undefined) return causeOf(failed.endpoint)
      if (hasFailed && cells.some(({ state }) => state === 'passive'))
        return { reason: 'its endpoints are passive, and no other is active', awaitsReason: false }
      const successor = hasFailed && endpoints.find((endpoint) => isNeverUp(cellOf(endpoint)))
      if (successor)
        return {
          reason: `its remaining endpoints have never worked: ${causeOf(successor).reason}`,
          awaitsReason: false,
        }
      return {
        reason: hasFailed ? 'its healthy endpoints were removed' : 'its endpoints are flapping',
        awaitsReason: false,
      }
    },
    reach: reachOf(service, siteIndex, endpointIndex, endpointIndex.table.health, hasFailed && failure === 'partial'),
    get usualReach() {
      return reachOf(service, siteIndex, endpointIndex, repaired(siteIndex))
    },
    hasDead: failures.length > 0,
    unserved,
    ttlMs: cachedUntil <= (began.earliest ?? 0) ? 0 : Math.max(1, cachedUntil - at),
  }
}

/** The endpoints of a service's own pool at a site, or else those of its nested services. Undefined if there is no such pool. */
export function endpointsAt(service: Service, site: string): readonly Endpoint[] | undefined {
  const own = ownPoolAt(service, site)
  const pools = own === undefined ? leafPools(service).filter(({ siteName }) => siteName === site) : [own]
  return pools.length === 0 ? undefined : pools.flatMap(({ endpoints }) => endpoints)
}

/** Whether some of a pool's endpoints are left. A pool that flaps as a whole has not failed in part, also while it is up. */
function isPartial(cells: readonly EndpointHealth[]): boolean {
  const read = cells.some((cell) => presentResult(cell) === Verdict.down) ? presentResult : cellVerdict
  return cells.some((cell) => read(cell) === Verdict.up)
}

/** Whether an endpoint is down, or shown as flapping. */
export function isDownOrFlapping(cell: EndpointHealth): boolean {
  return cell.state === 'down' || isShownFlapping(cell)
}

const TOGETHER_MS = 300_000
const AT_ONCE_MS = 3000

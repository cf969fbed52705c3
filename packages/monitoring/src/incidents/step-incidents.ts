import { isDeepStrictEqual } from 'node:util'
import { maxOf } from '@windrose/system'
import type { PoolId } from '@windrose/text'
import { endDestinations, followDestinations } from './destinations.ts'
import {
  type ChangedServer,
  type ClientWeight,
  type EndWithoutRecovery,
  type FullSite,
  type HurtService,
  type Incident,
  incidentId,
  type MovedClientShare,
} from './incident.ts'
import { type Bounds, endUnseen, followPeriods, type PoolHarm } from './periods.ts'

/** The facts from which incidents begin, grow and end at one moment. Times are epoch milliseconds. */
export interface IncidentInputs {
  readonly at: number
  /** Pools that have failed or flap, and those of clients without a healthy address. */
  readonly avoided: readonly AvoidedPool[]
  /** All servers that answer, and when their verdicts last changed; undefined if they differ from those of this server. */
  readonly servers: readonly ChangedServer[]
  /** The state of a pool of an open incident that is no longer avoided. `unknown`: too few of its endpoints have a verdict. */
  readonly stateOf: (service: string, site: string) => 'up' | 'unknown' | EndWithoutRecovery
  /** Whether this server is cut off and hears nobody: its verdicts are no evidence about the sites. */
  readonly lacksContact: boolean
  /** Whether it has lacked contact, or was paused, since the last step. */
  readonly hasMissed: boolean
  /** Since when it has run and seen without a break. */
  readonly watchingSince: number
  /** When another server saw the end of an incident, if this one was away then. */
  readonly findMissedEnd?: (incident: Incident) => number | undefined
  /** When a pool has recovered; without a site, any pool of the service. */
  readonly recoveryOf: (service: string, site: string | undefined) => Bounds
  /** Sites that are too full, and since when: that is reported only some time later. */
  readonly full: readonly Pick<FullSite, 'site' | 'since'>[]
  /** The clients that get another site than they would if everything were up, by service, as far as they are computed. */
  readonly moves: ReadonlyMap<string, ComputedMoves>
}

type Moves = readonly ({ readonly from: string | null } & MovedClientShare)[]

/** Where the clients of one service have gone, as computed at one time. */
export interface ComputedMoves {
  /** The time of the answers that they were computed from. */
  readonly at: number
  /** As shares of networks. */
  readonly moves: Moves
  readonly weighted: { readonly by: ClientWeight; readonly units: number; readonly moves: Moves }
}

/** A pool that clients avoid, with its failure. */
export interface AvoidedPool extends PoolHarm, PoolId {
  /** Whether some of its endpoints are up, but too few for `panic` or `min_healthy`, or none of one family. */
  readonly isPartial: boolean
  readonly firstFailureAt: number
}

/**
 * Updates the list of incidents, newest first; returns the same list if nothing has changed. An incident begins when the first
 * pool of a site is avoided, and ends when each is seen up again, or gone for good.
 */
export function stepIncidents(before: readonly Incident[], inputs: IncidentInputs): readonly Incident[] {
  const known = followGaps(before, inputs)
  if (inputs.lacksContact) return known
  const bySite = Map.groupBy(inputs.avoided, ({ site }) => site)
  const open = new Set(known.flatMap(({ site, upAt }) => (upAt === undefined ? [site] : [])))
  const begun = [...bySite].flatMap(([site, pools]) => {
    const first = pools.filter(({ isKeptOut }) => !isKeptOut)
    return open.has(site) || first.length === 0 ? [] : [goOn(begin(site, first, inputs, known), first, inputs)]
  })
  const next = known.map((earlier) => {
    const incident = inputs.moves.size === 0 ? earlier : addLateMoves(earlier, inputs.moves)
    if (incident.upAt !== undefined) return incident
    const hurt = new Set(incident.services.map(({ service }) => service))
    const pools = bySite.get(incident.site)?.filter(({ isKeptOut, service }) => !isKeptOut || hurt.has(service)) ?? []
    if (pools.length > 0) return goOn(incident, pools, inputs)
    return endIfOver(incident, inputs)
  })
  return begun.length === 0 && next.every((incident, i) => incident === known[i]) ? known : [...begun, ...next]
}

function begin(
  site: string,
  pools: readonly AvoidedPool[],
  inputs: IncidentInputs,
  known: readonly Incident[],
): Incident {
  const { at, watchingSince } = inputs
  const [first] = [...pools].sort((a, b) => a.firstFailureAt - b.firstFailureAt)
  const { firstFailureAt, cause } = first!
  const nothing = { services: [], servers: [], full: [], upAt: undefined, isRemoved: false }
  const times = { firstFailureAt, downAt: at, worseAt: at, cachesExpireAt: at, watchingSince }
  // Records are kept by their id, and a site can fail twice in one second.
  let idAt = at
  while (known.some(({ id }) => id === incidentId(site, idAt))) idAt += 1000
  return { id: incidentId(site, idAt), site, ...cause, ...times, ...nothing }
}

function endIfOver(incident: Incident, inputs: IncidentInputs): Incident {
  const { at, stateOf } = inputs
  const followed = incident.services.map((hurt) => followService(hurt, incident.site, undefined, inputs))
  const states = followed.map(({ service, overAs }) =>
    overAs === 'emptied' ? overAs : stateOf(service, incident.site),
  )
  if (states.includes('unknown')) return changed(incident, { ...incident, services: followed })
  const services = followed.map(({ now: _, ...ended }, i): HurtService => {
    const state = states[i]!
    return state === 'up' || state === 'unknown' ? ended : { ...ended, endedAs: state }
  })
  const isRemoved = services.every(({ endedAs }) => endedAs === 'removed')
  const upAt = Math.max(at, incident.worseAt)
  return { ...incident, services, upAt, isRemoved, full: followFull(incident.full, [], at) }
}

function goOn(incident: Incident, pools: readonly AvoidedPool[], inputs: IncidentInputs): Incident {
  const { at } = inputs
  const known = new Set(incident.services.map(({ service }) => service))
  const added = pools.filter(({ service }) => !known.has(service))
  const servers = followServers(incident, inputs.servers)
  const changes = servers.flatMap(({ answersChangedAt }) => answersChangedAt ?? [])
  const ttlMs = maxOf(pools.map((pool) => pool.ttlMs))
  const poolOf = new Map(pools.map((pool) => [pool.service, pool]))
  const hasFallen = incident.services.some(
    ({ service, partialUntil }) => partialUntil === null && isDown(poolOf.get(service)),
  )
  const isWorse = (added.length > 0 || hasFallen) && Math.abs(at - incident.worseAt) > TOGETHER_MS
  const worseAt = isWorse ? at : incident.worseAt
  const joined = added.map(({ service, isPartial }): HurtService => {
    const late = worseAt !== incident.downAt && { joinedAt: worseAt }
    return { service, moved: undefined, ...late, ...(isPartial && { partialUntil: null }) }
  })
  const down = inputs.moves.size === 0 ? [] : inputs.avoided.filter(({ failure }) => failure === 'down')
  const dead = new Map(down.map(({ service, site, began }) => [`${service}/${site}`, began.latest ?? 0]))
  const follow = (hurt: HurtService): HurtService => {
    const pool = poolOf.get(hurt.service)
    const next = followService(hurt, incident.site, pool, inputs)
    return pool === undefined
      ? next
      : followMoves(followPool(next, pool, incident.downAt, worseAt), incident.site, inputs.moves, dead)
  }
  const services = [...incident.services, ...joined].map(follow)
  const outages = services.flatMap((hurt) => hurt.outages ?? [])
  const [first] = outages
  const next: Incident = {
    ...incident,
    ...((incident.awaitsReason || first?.isUnreliable) &&
      first && { reason: first.reason, awaitsReason: first.awaitsReason }),
    worseAt,
    services,
    servers,
    cachesExpireAt: Math.max(
      incident.cachesExpireAt,
      maxOf(added.map((pool) => at + pool.ttlMs)),
      maxOf(outages.flatMap((outage) => (outage.ttlMs === 0 ? [] : (outage.leftAt ?? outage.seenAt) + outage.ttlMs))),
      maxOf(servers === incident.servers ? [] : changes.map((changedAt) => changedAt + ttlMs)),
    ),
    full: followFull(incident.full, inputs.full, at),
  }
  return changed(incident, next)
}

function changed(before: Incident, after: Incident): Incident {
  return isDeepStrictEqual(before, after) ? before : after
}

/** A server that returns during a later outage of the same site must not take the two for one. */
function followGaps(known: readonly Incident[], { at, hasMissed, findMissedEnd }: IncidentInputs): readonly Incident[] {
  const next = known.map((incident): Incident => {
    if (incident.upAt !== undefined) return incident
    const upAt = findMissedEnd?.(incident)
    if (upAt === undefined) return hasMissed ? { ...incident, resumedAt: at } : incident
    const services = incident.services
      .filter(({ joinedAt = 0 }) => joinedAt < upAt)
      .map(({ now: _, ...hurt }) => ({ ...endMoves(hurt, upAt), ...endUnseen(hurt, upAt) }))
    return { ...incident, services, upAt, full: followFull(incident.full, [], upAt) }
  })
  return next.every((incident, i) => incident === known[i]) ? known : next
}

/** Without a `pool`, the service is not avoided at the site. */
function followService(
  hurt: HurtService,
  site: string,
  pool: AvoidedPool | undefined,
  inputs: IncidentInputs,
): HurtService {
  if (pool === undefined && hurt.now === 'over') return hurt
  const { service } = hurt
  const state = pool?.failure === undefined ? inputs.stateOf(service, site) : undefined
  const isUnknown = state === 'unknown'
  const recoveryOf = (part: 'pool' | 'service'): Bounds =>
    inputs.recoveryOf(service, part === 'pool' ? site : undefined)
  const periods = followPeriods(hurt, { at: inputs.at, pool, isUnknown, recoveryOf })
  if (pool !== undefined || isUnknown) return { ...hurt, ...periods }
  return { ...endMoves(hurt, inputs.at), ...periods, now: 'over', ...(state !== 'up' && { overAs: state! }) }
}

/** A pool that recovers and then flaps as a whole is no longer partial, but it has not lost its last endpoint. */
function isDown(pool: AvoidedPool | undefined): boolean {
  return pool?.failure !== undefined && !pool.isPartial
}

function followPool(known: HurtService, pool: AvoidedPool, downAt: number, worseAt: number): HurtService {
  const { now: _, overAs: _overAs, ...hurt } = known
  if (hurt.partialUntil !== null) return pool.isPartial ? { ...hurt, now: 'partial' } : hurt
  if (!isDown(pool)) return hurt
  // The endpoints of a site that dies fail one after the other: that is one event.
  const { partialUntil: __, ...down } = hurt
  return worseAt === (hurt.joinedAt ?? downAt) ? down : { ...down, partialUntil: worseAt }
}

/** When a site fails, its services do so within this time, because of their different checks. */
const TOGETHER_MS = 60_000

/** The first change of each server counts: later ones have other reasons. This server changed when the incident began. */
function followServers({ servers, downAt }: Incident, present: readonly ChangedServer[]): readonly ChangedServer[] {
  const known = new Map(servers.map((server) => [server.server, server.answersChangedAt]))
  const fresh = present.filter(({ server, answersChangedAt }) => {
    return !known.has(server) || (known.get(server) === undefined && answersChangedAt !== undefined)
  })
  if (fresh.length === 0) return servers
  for (const { server, answersChangedAt } of fresh) {
    // A server that was away may come back with older verdicts; its answers are the same from then on.
    known.set(server, answersChangedAt === undefined ? undefined : Math.max(answersChangedAt, downAt - EARLIER_MS))
  }
  return [...known].map(([server, answersChangedAt]) => ({ server, answersChangedAt }))
}

/** Other servers may notice the failure sooner, and clocks differ a little. */
const EARLIER_MS = 10_000

/** Ends the last period of a service's destinations. */
export function endMoves(hurt: HurtService, at: number): HurtService {
  return hurt.destinations === undefined ? hurt : { ...hurt, destinations: endDestinations(hurt.destinations, at) }
}

/** The computation of the moves may end after the outage that it is about. */
function addLateMoves(incident: Incident, moves: IncidentInputs['moves']): Incident {
  const services = incident.services.map((hurt) => {
    const endedAt = hurt.outages?.at(-1)?.ended?.latest ?? 0
    const isLate = hurt.moved === undefined && (moves.get(hurt.service)?.at ?? Infinity) < endedAt
    return isLate ? endMoves(followMoves(hurt, incident.site, moves, new Map()), endedAt) : hurt
  })
  return changed(incident, { ...incident, services })
}

/** `dead` has the pools without an endpoint up, as `service/site`, with the time of their failure. A slow computation may be older than that. */
function followMoves(
  known: HurtService,
  site: string,
  moves: IncidentInputs['moves'],
  dead: ReadonlyMap<string, number>,
): HurtService {
  const present = moves.get(known.service)
  if (present === undefined || present.at < (known.outages?.[0]?.seenAt ?? 0)) return known
  const leaving = (all: Moves): MovedClientShare[] =>
    all.flatMap(({ from, to, share }) => (from === site ? { to, share } : []))
  const { by, units } = present.weighted
  const weighted = { by, units, moved: leaving(present.weighted.moves) }
  const moved = weighted.moved.map((move) =>
    (dead.get(`${known.service}/${move.to}`) ?? Infinity) <= present.at ? { ...move, isDown: true as const } : move,
  )
  // The first computation may have waited for those of other services.
  const from = (known.moved === undefined && known.outages?.[0]?.seenAt) || present.at
  const destinations = followDestinations(known.destinations ?? [], { from, by, units, moved })
  return { ...known, moved: leaving(present.moves), weighted, destinations }
}

function followFull(known: readonly FullSite[], present: IncidentInputs['full'], at: number): readonly FullSite[] {
  const isOver = ({ site, until }: FullSite): boolean =>
    until === undefined && !present.some((full) => full.site === site)
  const lasting = new Set(known.flatMap(({ site, until }) => (until === undefined ? [site] : [])))
  const begun = present.filter(({ site }) => !lasting.has(site))
  return [
    ...known.map((full) => (isOver(full) ? { ...full, until: at } : full)),
    ...begun.map((full) => ({ ...full, until: undefined })),
  ]
}

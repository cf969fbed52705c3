import { maxOf } from '@windrose/system'
import type {
  ChangedServer,
  ClientWeight,
  EndWithoutRecovery,
  FullSite,
  HurtService,
  Incident,
  MovedClients,
} from './incident.ts'
import { incidentId } from './incident.ts'

/** What a server knows at one moment. Times are epoch milliseconds. */
export interface IncidentInputs {
  readonly at: number
  /** Pools whose clients are sent elsewhere because of checks. */
  readonly avoided: readonly AvoidedPool[]
  /** All servers that answer, and when their verdicts last changed; undefined if they differ from those of this server. */
  readonly servers: readonly ChangedServer[]
  /** The state of a pool of an open incident that is no longer avoided. `unknown`: none of its endpoints is seen up. */
  readonly stateOf: (service: string, site: string) => 'up' | 'unknown' | EndWithoutRecovery
  /** This server is cut off and has no other votes: its verdicts are no evidence about the sites. */
  readonly isBlind: boolean
  /** Sites that are too full, and since when: that is reported only some time later. */
  readonly full: readonly Pick<FullSite, 'site' | 'since'>[]
  /** The clients that get another site than they would if everything were up, by service, as far as they are computed. */
  readonly moves: ReadonlyMap<string, ServiceMoves>
}

type Moves = readonly ({ readonly from: string | null } & MovedClients)[]

interface ServiceMoves {
  /** As shares of networks. */
  readonly moves: Moves
  readonly weighted: { readonly by: ClientWeight; readonly units: number; readonly moves: Moves }
}

export interface AvoidedPool {
  readonly service: string
  readonly site: string
  /**
   * An operator drained the pool or forced it down, or what is up of it still serves because no other pool is better: that starts
   * no incident, and ends none.
   */
  readonly isKeptOut: boolean
  /** Some of its endpoints are up, but too few for `panic` or `min_healthy`, or none of one family. */
  readonly isPartial: boolean
  readonly firstFailureAt: number
  readonly reason: string
  /** The longest TTL of its service, in milliseconds. */
  readonly ttlMs: number
}

/**
 * Updates the list of incidents, newest first; returns the same list if nothing has changed. An incident begins when the first
 * pool of a site is avoided, and ends when each is seen up again, or gone for good.
 */
export function stepIncidents(known: readonly Incident[], inputs: IncidentInputs): readonly Incident[] {
  if (inputs.isBlind) return known
  const bySite = new Map<string, AvoidedPool[]>()
  for (const pool of inputs.avoided) {
    const pools = bySite.get(pool.site)
    if (pools === undefined) bySite.set(pool.site, [pool])
    else pools.push(pool)
  }
  const open = new Set(known.flatMap(({ site, upAt }) => (upAt === undefined ? [site] : [])))
  const begun = [...bySite].flatMap(([site, pools]) => {
    const first = pools.filter(({ isKeptOut }) => !isKeptOut)
    return open.has(site) || first.length === 0 ? [] : [goOn(begin(site, first, inputs.at), first, inputs)]
  })
  const next = known.map((incident) => {
    if (incident.upAt !== undefined) return incident
    const hurt = new Set(incident.services.map(({ service }) => service))
    const pools = bySite.get(incident.site)?.filter(({ isKeptOut, service }) => !isKeptOut || hurt.has(service)) ?? []
    if (pools.length > 0) return goOn(incident, pools, inputs)
    return endIfOver(incident, inputs)
  })
  return begun.length === 0 && next.every((incident, i) => incident === known[i]) ? known : [...begun, ...next]
}

function begin(site: string, pools: readonly AvoidedPool[], at: number): Incident {
  const [first] = [...pools].sort((a, b) => a.firstFailureAt - b.firstFailureAt)
  const { firstFailureAt, reason } = first!
  const nothing = { services: [], servers: [], full: [], upAt: undefined, isRemoved: false }
  const times = { firstFailureAt, downAt: at, worseAt: at, cachesExpireAt: at }
  return { id: incidentId(site, at), site, reason, ...times, ...nothing }
}

function endIfOver(incident: Incident, { at, stateOf }: IncidentInputs): Incident {
  const states = incident.services.map(({ service }) => stateOf(service, incident.site))
  const services = incident.services.map((hurt, i): HurtService => {
    const [state, { now: _, ...ended }] = [states[i]!, hurt]
    return state === 'up' || state === 'unknown' ? ended : { ...ended, endedAs: state }
  })
  if (states.includes('unknown')) {
    const marked = incident.services.map((hurt, i) => (states[i] === 'unknown' ? hurt : markOver(hurt)))
    return marked.every((hurt, i) => hurt === incident.services[i]) ? incident : { ...incident, services: marked }
  }
  const isRemoved = services.every(({ endedAs }) => endedAs === 'removed')
  return {
    ...incident,
    services,
    upAt: Math.max(at, incident.worseAt),
    isRemoved,
    full: followFull(incident.full, [], at),
  }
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
    ({ service, partialUntil }) => partialUntil === null && poolOf.get(service)?.isPartial === false,
  )
  const isWorse = (added.length > 0 || hasFallen) && Math.abs(at - incident.worseAt) > TOGETHER_MS
  const worseAt = isWorse ? at : incident.worseAt
  const joined = added.map(({ service, isPartial }): HurtService => {
    const late = worseAt !== incident.downAt && { joinedAt: worseAt }
    return { service, moved: undefined, ...late, ...(isPartial && { partialUntil: null }) }
  })
  const follow = (hurt: HurtService): HurtService => {
    const pool = poolOf.get(hurt.service)
    if (pool !== undefined) return followPool(hurt, pool, incident.downAt, worseAt)
    return inputs.stateOf(hurt.service, incident.site) === 'unknown' ? hurt : markOver(hurt)
  }
  const next: Incident = {
    ...incident,
    worseAt,
    services: [...incident.services, ...joined].map((hurt) => followMoves(follow(hurt), incident.site, inputs.moves)),
    servers,
    cachesExpireAt: Math.max(
      incident.cachesExpireAt,
      maxOf(added.map((pool) => at + pool.ttlMs)),
      maxOf(servers === incident.servers ? [] : changes.map((changedAt) => changedAt + ttlMs)),
    ),
    full: followFull(incident.full, inputs.full, at),
  }
  return JSON.stringify(next) === JSON.stringify(incident) ? incident : next
}

function markOver(hurt: HurtService): HurtService {
  return hurt.now === 'over' ? hurt : { ...hurt, now: 'over' }
}

function followPool(known: HurtService, { isPartial }: AvoidedPool, downAt: number, worseAt: number): HurtService {
  const { now: _, ...hurt } = known
  if (hurt.partialUntil !== null) return isPartial ? { ...hurt, now: 'partial' } : hurt
  if (isPartial) return hurt
  // The endpoints of a site that dies fail one after the other: that is one event.
  const { partialUntil: __, ...down } = hurt
  return worseAt === (hurt.joinedAt ?? downAt) ? down : { ...down, partialUntil: worseAt }
}

/** When a site fails, its services do so within this time, because of their different checks. */
const TOGETHER_MS = 60_000

/** The first change of each server counts: later ones have other reasons. This server changed when the incident began. */
function followServers({ servers, downAt }: Incident, present: readonly ChangedServer[]): readonly ChangedServer[] {
  const known = new Map(servers.map((one) => [one.server, one.answersChangedAt]))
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

function followMoves(known: HurtService, site: string, moves: IncidentInputs['moves']): HurtService {
  const present = moves.get(known.service)
  if (present === undefined) return known
  const leaving = (all: Moves): MovedClients[] =>
    all.flatMap(({ from, to, share }) => (from === site ? { to, share } : []))
  const { weighted } = present
  return {
    ...known,
    moved: leaving(present.moves),
    weighted: { by: weighted.by, units: weighted.units, moved: leaving(weighted.moves) },
  }
}

function followFull(known: readonly FullSite[], present: IncidentInputs['full'], at: number): readonly FullSite[] {
  const isOver = ({ site, until }: FullSite): boolean =>
    until === undefined && !present.some((one) => one.site === site)
  const lasting = new Set(known.flatMap(({ site, until }) => (until === undefined ? [site] : [])))
  const begun = present.filter(({ site }) => !lasting.has(site))
  return [
    ...known.map((one) => (isOver(one) ? { ...one, until: at } : one)),
    ...begun.map((one) => ({ ...one, until: undefined })),
  ]
}

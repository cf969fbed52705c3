import type { ProblemKind } from '@windrose/api'
import { hasSameSettings } from '@windrose/config'
import { BEAT_MS, type DetailLookup, SILENCE_MS, type Votes } from '@windrose/health'
import {
  cellVerdict,
  DRAINED,
  decide,
  LAPSED,
  listFences,
  type Service,
  STALE,
  smallPools,
  UNPLACED,
  Verdict,
} from '@windrose/steering'
import type { Store } from '@windrose/store'
import { printPlainCount, printSpan } from '@windrose/text'
import type { SiteUse } from '../capacity/load-sharing.ts'
import type { ServerBody } from '../entries/server-body.ts'
import { sourcesDiffer } from '../keyed/source-digest.ts'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import type { Peer } from '../verdicts/peers.ts'
import { findDeniedAgents } from './denied-agents.ts'
import type { FoundProblem } from './problems.ts'

/**
 * Finds services without a healthy endpoint, for all clients or for those behind a fence, and services with only drained ones:
 * they fail if the drained site is switched off.
 *
 * An endpoint that has never worked is unknown and may be answered, but it is not healthy after `fall` failures. What
 * this server sees while it is cut off does not count.
 */
export function findServiceProblems(
  { configuration, table: { health }, endpoints, targets }: EndpointIndex,
  detailOf: DetailLookup,
  isCut: boolean,
): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
  const healthy = new Set<number>()
  const drained = new Set<number>()
  const dead = new Set<number>()
  const hurt = new Set<number>()
  /** By service: how long its endpoints that have never worked take for `fall` failures. */
  const waits = new Map<number, number>()
  for (const { endpoint, servedBy, lastResortOf } of configuration.endpoints) {
    const cell = health.cells[endpoint.index]!
    // An endpoint that flaps and was down for long counts as down. Otherwise there would be no report for minutes.
    const isLapsed = cellVerdict(cell) === Verdict.flapping && (cell & LAPSED) !== 0
    if (cellVerdict(cell) === Verdict.down || isLapsed || endpoint.weight === 0) {
      dead.add(endpoint.index)
      for (const service of servedBy) hurt.add(service)
      continue
    }
    const failing =
      cellVerdict(cell) === Verdict.unknown && (cell & STALE) === 0 && !isCut
        ? endpoints[endpoint.index]!.counting.find((position) => detailOf(position)?.hasFailed)
        : undefined
    if (failing !== undefined) {
      const { fall, intervalMs } = targets[failing]!.check
      for (const service of servedBy) waits.set(service, Math.max(waits.get(service) ?? 0, fall * intervalMs))
      continue
    }
    for (const service of servedBy) {
      if (!lastResortOf?.includes(service)) ((cell & DRAINED) === 0 ? healthy : drained).add(service)
    }
  }
  const templates = new Set(configuration.templates?.map(({ service }) => service))
  const left = configuration.services.filter(
    ({ index, pools }) => !healthy.has(index) && pools.length > 0 && !templates.has(index),
  )
  const report = (level: FoundProblem['level'], has: string, services: readonly Service[]): readonly FoundProblem[] =>
    services.map((service) => {
      const sites = sitesAnswered(service, health)
      const answering = sites === '' ? 'returning no addresses' : `answering ${sites} anyway`
      const message = `service ${service.name} has ${has}, ${answering}`
      return { level, subject: service.name, message, afterMs: waits.get(service.index) ?? 0 }
    })
  const fenced = configuration.services.filter(({ index }) => hurt.has(index) && healthy.has(index))
  return new Map([
    [
      'service_unhealthy',
      [
        ...report(
          'error',
          'no healthy endpoints',
          left.filter(({ index }) => !drained.has(index)),
        ),
        ...fenced.flatMap((service) => findDeadFences(service, dead)),
      ],
    ],
    [
      'service_drained',
      report(
        'warn',
        'only drained endpoints',
        left.filter(({ index }) => drained.has(index)),
      ),
    ],
    [
      'pool_too_small',
      configuration.services.flatMap((service) =>
        templates.has(service.index) ? [] : findSmallPools(service, health),
      ),
    ],
  ])
}

function findSmallPools(service: Service, health: EndpointIndex['table']['health']): readonly FoundProblem[] {
  return smallPools(service, health).map(({ position, healthy, family }): FoundProblem => {
    const { siteName, minHealthy } = service.pools[position]!
    const subject = `${service.name}/${siteName}`
    const has = printPlainCount(healthy, family === 'ipv6' ? 'healthy IPv6 endpoint' : 'healthy endpoint')
    const message = `pool ${subject} has ${has} and needs ${minHealthy} (min_healthy): it is skipped while another pool has enough`
    return { level: 'warn', subject, service: service.name, message, afterMs: FIRST_VERDICTS_MS }
  })
}

/** Endpoints that start together get their first verdicts one after the other. */
const FIRST_VERDICTS_MS = 5000

function findDeadFences(service: Service, dead: ReadonlySet<number>): readonly FoundProblem[] {
  return listFences(service).flatMap(({ label, pools }): FoundProblem[] => {
    // A pool without endpoints stands for another service.
    const areDead = pools.every(
      ({ endpoints }) => endpoints.length > 0 && endpoints.every(({ index }) => dead.has(index)),
    )
    if (!areDead) return []
    const subject = `${service.name} in ${label}`
    const sites = pools.map(({ siteName }) => siteName).join(', ')
    const message = `service ${subject} has no healthy endpoints: its fence allows only ${sites}`
    return [{ level: 'error', subject, service: service.name, message }]
  })
}

function sitesAnswered(service: Service, health: EndpointIndex['table']['health']): string {
  const answers = (['ipv4', 'ipv6'] as const).flatMap((family) => decide(service, family, UNPLACED, health).variants)
  const sites = answers.flatMap(({ endpoints }) => endpoints.map(({ id }) => id.split('/')[1]!))
  return [...new Set(sites)].join(', ')
}

export interface FleetSituation {
  readonly stores: readonly Pick<Store, 'label' | 'link'>[]
  readonly namespace: string
  readonly isCut: boolean
  readonly isDisplaced: boolean
  readonly peers: readonly Peer[]
  readonly basis: Votes['basis']
  /** Milliseconds of LivedClock. */
  readonly now: number
}

/** Finds problems of stores, servers and agents. */
export function findFleetProblems(situation: FleetSituation): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
  const { isCut, isDisplaced, peers, namespace } = situation
  const cut =
    'this server is cut off: no control server answers; not voting, using the results of other servers and agents'
  const displaced = 'another server with this name started earlier, so others ignore this one: set health.name'
  return new Map<ProblemKind, readonly FoundProblem[]>([
    ['stores_lost', lostStores(situation)],
    ['store_refuses', [...faultyStores(situation), ...findDeniedAgents(peers, namespace)]],
    ['cut_off', isCut ? [{ level: 'warn', subject: '', message: cut }] : []],
    ['name_in_use', isDisplaced ? [{ level: 'error', subject: '', message: displaced }] : []],
    ['witness_lost', lostPeers(situation)],
  ])
}

function lostStores({ stores, basis, now }: FleetSituation): readonly FoundProblem[] {
  const lost = stores.filter(({ link }) => !link.up)
  // Connections take a moment to open.
  if (now < SILENCE_MS) return []
  const left = stores.length - lost.length
  const whatNow = left > 0 ? `${left} of ${stores.length} stores left` : `no store left, ${BASIS[basis]}`
  return lost.map(({ label, link }) => ({
    level: left === 0 ? 'error' : 'warn',
    subject: label,
    message: `store ${label} lost, ${whatNow}: ${link.reason}`,
  }))
}

/** Stores that can be reached, but do not work fully. */
function faultyStores({ stores }: FleetSituation): readonly FoundProblem[] {
  return stores.flatMap(({ label, link }): FoundProblem[] =>
    link.up && link.reason !== '' ? [{ level: 'warn', subject: label, message: `store ${label}: ${link.reason}` }] : [],
  )
}

const BASIS: Readonly<Record<Votes['basis'], string>> = {
  witnesses: "using this server's own checks",
  own: "using this server's own checks",
  nobody: 'keeping the last verdicts',
}

function lostPeers({ peers }: FleetSituation): readonly FoundProblem[] {
  return peers.flatMap(({ kind, vantage, name, isAlive, ageMs, knownMs, body }): FoundProblem[] => {
    const subject = `${vantage}/${name}`
    // It may have been lost before this process started.
    if (!isAlive && (Number.isFinite(ageMs) || knownMs >= SILENCE_MS + BEAT_MS)) {
      const last = Number.isFinite(ageMs) ? printSpan(ageMs) : `over ${printSpan(knownMs)}`
      return [{ level: 'warn', subject, message: `${kind} ${subject} lost: last heartbeat ${last} ago` }]
    }
    if (isAlive && body.cut) {
      return [
        { level: 'warn', subject, message: `${kind} ${subject} is cut off: it reaches no control server; not voting` },
      ]
    }
    return []
  })
}

/**
 * Finds sites that stay above their limit. Load that can move does so within two minutes, so this is reported later.
 */
export function findFullSites(sites: readonly SiteUse[]): readonly FoundProblem[] {
  return sites.flatMap(({ site, load = 0, limit, unit, excess }): FoundProblem[] => {
    if (excess <= limit * TOLERANCE) return []
    const message = `site ${site} is over capacity: ${Math.round(load)} of ${Math.round(limit)} ${unit}`
    return [{ level: 'error', subject: site, message, afterMs: SPREAD_MS }]
  })
}

const TOLERANCE = 0.05
const SPREAD_MS = 180_000

/** Finds servers that answer differently from this one; `own` is this server's body. */
export function findDifferences(own: ServerBody, peers: readonly Peer[]): readonly FoundProblem[] {
  return peers.flatMap(({ kind, vantage, name, isAlive, body }): FoundProblem[] => {
    const isAlike = body.digest === own.digest && !sourcesDiffer(own.sources, body.sources)
    if (kind !== 'server' || !isAlive || (hasSameSettings(body, own) && isAlike)) return []
    const subject = `${vantage}/${name}`
    if (!hasSameSettings(body, own)) {
      const message = `server ${subject} has configuration ${body.revision}, this one ${own.revision}: reload the older one`
      return [{ level: 'warn', subject, message, afterMs: ROLLOUT_MS, cause: 'configuration' }]
    }
    const message = `server ${subject} answers differently with the same configuration: compare "windrose status" on both`
    return [{ level: 'warn', subject, message, afterMs: AGREE_MS }]
  })
}

/** A new configuration is rolled out to one server after the other. */
const ROLLOUT_MS = 600_000
/** Servers with a common store agree after 12 s; with a flapping endpoint it may take longer. */
const AGREE_MS = 60_000

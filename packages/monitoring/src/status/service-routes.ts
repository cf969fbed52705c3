import type { ServiceBody, ServicesBody } from '@windrose/api'
import type { Configuration } from '@windrose/config'
import { ApiError, chooseServices, countedLoad, type Server, VERDICT_WORDS } from '@windrose/core'
import { createReporter, type EndpointIndex } from '@windrose/fleet'
import { namesByService } from '@windrose/snapshot'
import { type HealthTable, healthOf, isHealthy, isShownFlapping } from '@windrose/steering'
import { BEAT_MS, Memo } from '@windrose/system'
import { listAvoided } from '../unreliable/unreliable.ts'
import { ANSWER_RATES_MS, AnswerRates } from './answer-rates.ts'
import { BEAT_LOG_MS, BeatLog } from './beat-log.ts'
import { listEndpointBodies } from './endpoints.ts'
import { ProbeLatencies } from './probe-latencies.ts'
import { search } from './search.ts'
import { rankSites } from './site-ranks.ts'

/** Routes for one service in detail, for the list of services, and for the search, with the timers that collect their series. */
export function addServiceRoutes(server: Server): void {
  const { routes, fleet, answering } = server
  const { clock } = server.host
  const beatLog = new BeatLog(fleet)
  clock.every(BEAT_MS, () => beatLog.watch())
  clock.every(BEAT_LOG_MS, () => beatLog.take())
  const answerRates = new AnswerRates(clock.monotonicMs())
  clock.every(ANSWER_RATES_MS, () => answerRates.take(countedLoad(answering), clock.monotonicMs()))
  const latencies = new ProbeLatencies(fleet)
  clock.every(ANSWER_RATES_MS, () => latencies.take())

  routes.add('GET /api/v1/services', async ({ team }) => listServices(server, answerRates, team))
  routes.add('GET /api/v1/services/{service}', async (asked) =>
    describeService(server, { beatLog, answerRates, latencies }, asked),
  )
  routes.add('GET /api/v1/find', async ({ text }, { signal }) => search(server, text.toLowerCase(), signal))
}

const SERVICES_SHOWN = 100
const NAMES_SHOWN = 20
const ENDPOINTS_SHOWN = 100

/** Lists all services in a single pass over names and endpoints, because there may be many. */
function listServices(server: Server, answerRates: AnswerRates, team: string | undefined): ServicesBody {
  const { configuration } = server.served.current.compiled
  const isChosen = chooseServices(configuration, team)
  const names = namesOf(server)
  const sites = sitesByService(server)
  const lost = sites.map(severity)
  const order = configuration.services
    .flatMap(({ name, index }) => (isChosen(name) ? index : []))
    .sort((a, b) => lost[b]! - lost[a]! || a - b)
  return {
    services: order.slice(0, SERVICES_SHOWN).map((index) => ({
      service: configuration.services[index]!.name,
      ...names[index]!,
      sites: markStandbys(server, index, sites[index]!),
      answersPerSecond: sumLast(
        sites[index]!.map(({ site }) => answerRates.of(configuration.services[index]!.name, site)),
      ),
    })),
    servicesLeftOut: Math.max(0, order.length - SERVICES_SHOWN),
  }
}

/** The share of a service's endpoints that are not up; 2 if none is up and some are down. */
function severity(pools: ServiceSites): number {
  const sum = (key: 'endpoints' | 'up' | 'down' | 'passive'): number =>
    pools.reduce((all, pool) => all + (pool[key] ?? 0), 0)
  if (sum('up') === 0 && sum('down') + sum('passive') > 0) return 2
  return (sum('endpoints') - sum('up') - sum('passive')) / Math.max(1, sum('endpoints'))
}

/** The rates of the last minute together; null before the first minute is over. */
function sumLast(rates: readonly (readonly number[])[]): number | null {
  return rates.reduce<number | null>(
    (sum, minutes) => (minutes.length === 0 ? sum : (sum ?? 0) + minutes.at(-1)!),
    null,
  )
}

/** The first names of each service. Finding them reads all zones. */
function namesOf({ served }: Server): ReturnType<typeof namesByService> {
  const { compiled } = served.current
  return NAMES.of(compiled, [], () =>
    namesByService(compiled.zones, compiled.configuration.services.length, NAMES_SHOWN),
  )
}

type ServiceSites = ServicesBody['services'][number]['sites']

type Writable<Body> = { -readonly [Key in keyof Body]: Body[Key] }

const NAMES = new Memo<ReturnType<typeof namesByService>>()
const SITES = new Memo<readonly ServiceSites[]>()

/** The sites of each service, with the number of their endpoints. All open dashboards ask for them after the same change. */
function sitesByService({ served, fleet }: Server): readonly ServiceSites[] {
  const { configuration } = served.current.compiled
  const { health } = fleet.endpointIndex.table
  const avoided = listAvoided(fleet)
  return SITES.of(configuration, [health.cells, avoided.join()], () =>
    countPools(configuration, health, new Set(avoided)),
  )
}

/** This asks the policy, so it is done only for the services that are shown. */
function markStandbys({ fleet: { endpointIndex } }: Server, service: number, sites: ServiceSites): ServiceSites {
  const ranks = rankSites(endpointIndex.configuration.services[service]!, endpointIndex)
  return sites.map((pool) => (ranks.get(pool.site) === 0 ? pool : { ...pool, standby: ranks.get(pool.site) ?? null }))
}

function countPools(
  { services, sites, endpoints }: Configuration,
  health: HealthTable,
  avoided: ReadonlySet<string>,
): readonly ServiceSites[] {
  const pools = services.map(() => new Map<number, Writable<ServiceSites[number]>>())
  for (const { endpoint, service, site } of endpoints) {
    const cell = healthOf(health, endpoint.index)
    const pool = pools[service]!.getOrInsert(site, { site: sites[site]!.name, endpoints: 0, up: 0, down: 0 })
    pool.endpoints++
    if (isHealthy(cell)) pool.up++
    if (isHealthy(cell) && isShownFlapping(cell)) pool.flapping = (pool.flapping ?? 0) + 1
    if (cell.state === 'down') pool.down++
    if (cell.state === 'passive') pool.passive = (pool.passive ?? 0) + 1
  }
  return pools.map((own, i) =>
    own
      .values()
      .map((pool) => (avoided.has(`${services[i]!.name}/${pool.site}`) ? { ...pool, isAvoided: true as const } : pool))
      .toArray(),
  )
}

interface Series {
  readonly beatLog: BeatLog
  readonly answerRates: AnswerRates
  readonly latencies: ProbeLatencies
}

function describeService(
  server: Server,
  { beatLog, answerRates, latencies }: Series,
  { service: name, endpoint: wanted }: { readonly service: string; readonly endpoint?: string | undefined },
): ServiceBody {
  const { served, fleet } = server
  const { configuration } = served.current.compiled
  const index = configuration.services.findIndex((service) => service.name === name)
  const service = configuration.services[index]
  if (service === undefined) throw new ApiError(404, `no service "${name.slice(0, 100)}"`)
  const { listed, leftOut } = listEndpointBodies(server, { service: name, limit: ENDPOINTS_SHOWN, wanted })
  const shown = new Map([...listed].map((endpoint) => [endpoint.id, endpoint]))
  const byId = new Map(
    fleet.endpointIndex.endpoints.filter(({ id }) => shown.has(id)).map((endpoint) => [endpoint.id, endpoint]),
  )
  const report = createReporter(fleet)
  const endpoints = shown
    .values()
    .map((endpoint) => {
      const own = byId.get(endpoint.id)!
      const seen = report(own)
        .seen()
        .map(({ verdict, latencyMs = null, ...vote }) => {
          const probes = beatLog.of(vote.vantage, vote.name, own)
          return { ...vote, verdict: VERDICT_WORDS[verdict]!, latencyMs, beats: probes.replaceAll('!', '+'), probes }
        })
      return { ...endpoint, seen }
    })
    .toArray()
  return {
    service: name,
    ...namesOf(server)[index]!,
    sites: markStandbys(server, index, sitesByService(server)[index]!).map((pool) => ({
      ...pool,
      answersPerSecond: answerRates.of(name, pool.site),
      latencyMs: latencies.of(name, pool.site),
    })),
    answers: Number.isFinite(service.answers) ? service.answers : null,
    checks: checksOf(fleet.endpointIndex, byId.values()),
    endpoints,
    endpointsLeftOut: leftOut,
  }
}

function checksOf(
  { targets }: EndpointIndex,
  endpoints: Iterable<EndpointIndex['endpoints'][number]>,
): ServiceBody['checks'] {
  const positions = [...endpoints].flatMap((endpoint) => [...endpoint.positions.values()])
  const checks = new Map(positions.map((position) => [targets[position]!.check.name, targets[position]!.check]))
  return checks
    .values()
    .map(({ name, type, intervalMs, fall, rise }) => ({
      ...{ name, type, fall, rise },
      intervalSeconds: intervalMs / 1000,
    }))
    .toArray()
}

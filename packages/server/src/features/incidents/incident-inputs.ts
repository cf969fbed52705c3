import { hasSameSettings } from '@windrose/config'
import type { Fleet, IndexedEndpoint } from '@windrose/fleet'
import { createReporter } from '@windrose/fleet'
import { isHealthy } from '@windrose/guarantees'
import { isUpState } from '@windrose/health'
import {
  avoidedPools,
  cellResult,
  cellVerdict,
  DRAINED,
  type Endpoint,
  FORCED,
  type Service,
  troubledPools,
  Verdict,
} from '@windrose/steering'
import { minOf } from '@windrose/system'
import type { ChangedServer } from './incident.ts'
import type { AvoidedPool, IncidentInputs } from './step-incidents.ts'

/**
 * Collects the data that incidents are derived from. There may be thousands of services, so pools are evaluated only when a verdict
 * has changed.
 */
export class IncidentInputsReader {
  readonly #fleet: Fleet
  readonly #server: string
  #evaluated: { readonly table: unknown; readonly mark: string; readonly avoided: readonly AvoidedPool[] } | undefined

  /** Since when the pools of open incidents have no endpoints, in milliseconds of LivedClock. */
  #emptySince = new Map<string, number>()

  /** `server` is the name of this one: `vantage/name`. */
  constructor(fleet: Fleet, server: string) {
    this.#fleet = fleet
    this.#server = server
  }

  poll(): Omit<IncidentInputs, 'moves'> {
    const fleet = this.#fleet
    const at = fleet.clock.timeMs()
    const { digest } = fleet
    const { table } = fleet.endpointIndex
    // The digest leaves out the addresses of aliases; the epochs move with them.
    const mark = `${digest} ${table.epochs.reduce((sum, epoch) => sum + epoch, 0)}`
    if (this.#evaluated?.mark !== mark || this.#evaluated.table !== table) {
      this.#evaluated = { table, mark, avoided: findAvoided(fleet, at) }
    }
    const wereEmpty = this.#emptySince
    this.#emptySince = new Map()
    let services: ReadonlyMap<string, Service> | undefined
    const poolsOf = (service: string, site: string): Service['pools'] => {
      services ??= new Map(fleet.endpointIndex.configuration.services.map((one) => [one.name, one]))
      return services.get(service)?.pools.filter(({ siteName }) => siteName === site) ?? []
    }
    return {
      at,
      avoided: this.#evaluated.avoided,
      servers: [{ server: this.#server, answersChangedAt: at }, ...otherServers(fleet, digest, at)],
      stateOf: (service, site) => {
        const pools = poolsOf(service, site)
        if (pools.length === 0) return 'removed'
        if (pools.some(({ nested }) => nested !== undefined)) return 'up'
        const endpoints = pools.flatMap((pool) => pool.endpoints)
        if (endpoints.length > 0) return stateOfEndpoints(fleet, endpoints)
        const [pool, now] = [`${service}/${site}`, fleet.clock.now()]
        const since = wereEmpty.get(pool) ?? now
        this.#emptySince.set(pool, since)
        return now - since < EMPTY_MS ? 'unknown' : 'emptied'
      },
      isBlind: fleet.prober.isCut && fleet.votes.basis !== 'witnesses',
      full: fleet.problems.all.flatMap(({ kind, subject, since }) =>
        kind === 'site_full' ? { site: subject, since } : [],
      ),
    }
  }
}

/**
 * Dead machines leave their source, so an empty pool is no sign of recovery. But it may also be empty on purpose, and while its
 * incident lasts, a new outage of the same services at the site pages nobody.
 */
const EMPTY_MS = 3_600_000

function stateOfEndpoints(
  { endpointIndex, verdicts }: Fleet,
  endpoints: readonly Endpoint[],
): 'up' | 'unknown' | 'forced' {
  const { cells } = endpointIndex.table.health
  const up = endpoints.filter(({ index }) => cellResult(cells[index]!) === Verdict.up)
  if (up.length === 0) return 'unknown'
  const isSeen = ({ index, id }: Endpoint): boolean =>
    (cells[index]! & FORCED) === 0 || isUpState(verdicts.memoryOf(id).verdict)
  return up.some(isSeen) ? 'up' : 'forced'
}

function otherServers({ endpointIndex, peers }: Fleet, digest: string, at: number): readonly ChangedServer[] {
  return peers.flatMap(({ kind, vantage, name, isAlive, body }): ChangedServer[] => {
    if (kind !== 'server' || !isAlive) return []
    const isAlike = hasSameSettings(body, endpointIndex.configuration) && body.digest === digest
    return [{ server: `${vantage}/${name}`, answersChangedAt: isAlike ? (body.digestAt ?? at) : undefined }]
  })
}

function findAvoided(fleet: Fleet, at: number): readonly AvoidedPool[] {
  const { configuration, endpoints, table } = fleet.endpointIndex
  const { health } = table
  const ill = new Set<Service>()
  // Reads only endpoints that are not well: this follows every change.
  for (let row = 0; row < health.endpoints; row++) {
    if (!isIll(health.cells[row]!)) continue
    ill.add(configuration.services[configuration.endpoints[row]!.service]!)
  }
  if (ill.size === 0) return []
  const unforced = { ...health, cells: health.cells.map((cell) => cell & ~(DRAINED | FORCED)) }
  const report = createReporter(fleet)
  return [...ill].flatMap((service) => {
    const avoided = avoidedPools(service, health)
    const troubled = troubledPools(service, health)
    // If an operator keeps only some endpoints of a pool out, the others still serve its clients.
    const isServing = (position: number): boolean =>
      !troubled.has(position) && service.pools[position]!.endpoints.some(({ index }) => isHealthy(health.cells[index]!))
    // A pool that is merely too small has no failure to report: it is the problem `pool_too_small`.
    const hasFailure = (position: number): boolean =>
      service.pools[position]!.endpoints.some(({ index }) => isIll(health.cells[index]!))
    const positions = [...troubledPools(service, unforced)].filter(
      (position) => hasFailure(position) && !isServing(position),
    )
    return positions.map((position): AvoidedPool => {
      const pool = service.pools[position]!
      const failures = pool.endpoints
        .map(({ index }) => ({ endpoint: endpoints[index]!, at: firstFailure(fleet, endpoints[index]!) ?? at }))
        // An endpoint that was down for days is not the start of this incident.
        .filter((one) => at - one.at < TOGETHER_MS)
        .sort((a, b) => a.at - b.at)
      const first = failures[0] ?? { endpoint: endpoints[pool.endpoints[0]!.index]!, at }
      return {
        service: service.name,
        site: pool.siteName,
        isKeptOut: !avoided.has(position),
        isPartial: isPartial(pool.endpoints.flatMap(({ index, weight }) => (weight > 0 ? health.cells[index]! : []))),
        firstFailureAt: first.at,
        // Computed only when needed, once at the start of an incident.
        get reason() {
          return report(first.endpoint).reason
        },
        ttlMs: service.ttl.max * 1000,
      }
    })
  })
}

/** Whether some of a pool's endpoints are left. A pool that flaps as a whole has not failed in part, also while it is up. */
function isPartial(cells: readonly number[]): boolean {
  const read = cells.some((cell) => cellResult(cell) === Verdict.down) ? cellResult : cellVerdict
  return cells.some((cell) => read(cell) === Verdict.up)
}

function isIll(cell: number): boolean {
  return cellVerdict(cell) === Verdict.down || cellVerdict(cell) === Verdict.flapping
}

const TOGETHER_MS = 300_000

function firstFailure({ verdicts, endpointIndex }: Fleet, { counting }: IndexedEndpoint): number | undefined {
  const times = counting.flatMap((position) => verdicts.failures.of(endpointIndex.list.ids[position]!) ?? [])
  return times.length === 0 ? undefined : minOf(times)
}

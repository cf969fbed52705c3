import { type Configuration, withImpliedSettings } from '@windrose/config'
import type { ProbeTarget } from '@windrose/health'
import type { Service } from '@windrose/steering'
import type { AddedEndpoint } from './added-endpoint.ts'
import type { ExpandedAlias } from './alias/expand-alias.ts'
import type { CompiledEndpoint } from './compiled-endpoint.ts'
import { AddedPlacer } from './place-added.ts'
import {
  listUnprobedAliases,
  type UnprobedEndpoint,
  withoutProbesByName,
  withoutReportsByName,
} from './team-networks.ts'

/** A configuration with the endpoints of sources and the addresses of aliases. */
export interface MergedEndpoints {
  readonly configuration: Configuration
  /** By row of the health table. */
  readonly aliases: ReadonlyMap<number, ExpandedAlias>
  /** The rows of the health table whose endpoints are others than before. */
  readonly changed: readonly number[]
  /** Why some of the added endpoints are ignored, one message each. */
  readonly refused: readonly string[]
  /** What is left out for the sake of the networks of teams, or of the secrets of checks. */
  readonly unprobed: readonly UnprobedEndpoint[]
  /** Passes to the next merge, which changes it. */
  readonly placement: Placement
}

interface Placement {
  readonly placer: AddedPlacer
  /** The rows of added endpoints and of addresses of aliases, by id. */
  readonly rows: Map<string, number>
}

/**
 * Adds the endpoints from run time and the addresses of aliases to the configuration. No probe of the result leaves the
 * networks of a team.
 *
 * `before` is the last result for the same configuration. Unchanged parts are the same objects in both. Added endpoints keep
 * their rows; if rows in the middle become free, the last endpoints move there. There may be tens of thousands of configured
 * endpoints and targets: only those that change are read, because most of them are in no processor cache.
 */
export function mergeEndpoints(
  configuration: Configuration,
  added: readonly AddedEndpoint[],
  expanded: MergedEndpoints['aliases'],
  last?: MergedEndpoints,
): MergedEndpoints {
  const aliases = withoutProbesByName(configuration, expanded)
  const sites = withoutReportsByName(configuration)
  const before = last?.configuration ?? configuration
  const aliasesBefore: MergedEndpoints['aliases'] = last?.aliases ?? new Map()
  const placement = last?.placement ?? { placer: new AddedPlacer(configuration), rows: new Map() }
  const endpoints = before.endpoints.slice()
  for (const row of aliasesBefore.keys()) endpoints[row] = configuration.endpoints[row]!
  for (const [row, { alias }] of aliases) endpoints[row] = alias
  const changes = placement.placer.place(added)
  for (const [id, address] of changedAddresses(aliases, aliasesBefore)) changes.set(id, address)
  const touched = new Set([
    ...aliases.keys(),
    ...aliasesBefore.keys(),
    ...applyChanges(endpoints, changes, placement.rows),
  ])
  const changed = [...touched].filter((row) => endpoints[row] !== before.endpoints[row]).sort((a, b) => a - b)
  const areProbed = changed.some((row) =>
    [endpoints[row], before.endpoints[row]].some((configured) => commonTargetsOf(configured).length > 0),
  )
  return {
    configuration: {
      ...configuration,
      sites,
      endpoints,
      services: renewServices(configuration, endpoints, before, changed),
      probeTargets: areProbed
        ? targetsOf({ ...configuration, sites }, endpoints, aliases, before)
        : before.probeTargets,
    },
    aliases,
    changed,
    refused: placement.placer.refused,
    unprobed: [...listUnprobedAliases(configuration, expanded), ...placement.placer.unprobed],
    placement,
  }
}

type Changes = ReadonlyMap<string, CompiledEndpoint | undefined>

/** The addresses of aliases that are new or belong to another alias, by id; undefined for those that are gone. */
function changedAddresses(aliases: MergedEndpoints['aliases'], before: MergedEndpoints['aliases']): Changes {
  const byId = (some: MergedEndpoints['aliases']): ReadonlyMap<string, CompiledEndpoint> =>
    new Map(
      [...some.values()]
        .flatMap(({ addresses }) => addresses)
        .map((configured) => [configured.endpoint.id, configured]),
    )
  const present = byId(aliases)
  const known = byId(before)
  return new Map([
    ...[...known.keys()].filter((id) => !present.has(id)).map((id) => [id, undefined] as const),
    ...[...present].filter(([id, { endpoint }]) => known.get(id)?.endpoint.addressOf !== endpoint.addressOf),
  ])
}

/** New endpoints take the rows of those that are gone, and the last ones fill the rest. Returns the rows that it has changed. */
function applyChanges(endpoints: CompiledEndpoint[], changes: Changes, rows: Placement['rows']): readonly number[] {
  const touched: number[] = []
  const put = (configured: CompiledEndpoint, index: number): void => {
    endpoints[index] = { ...configured, endpoint: { ...configured.endpoint, index } }
    rows.set(configured.endpoint.id, index)
    touched.push(index)
  }
  const free: number[] = []
  for (const [id, configured] of changes) {
    if (configured !== undefined) continue
    free.push(rows.get(id)!)
    rows.delete(id)
  }
  free.sort((a, b) => b - a)
  for (const [id, configured] of changes)
    if (configured !== undefined) put(configured, rows.get(id) ?? free.pop() ?? endpoints.length)
  for (const row of free) {
    const last = endpoints.pop()!
    touched.push(endpoints.length)
    if (row < endpoints.length) put(last, row)
  }
  return touched
}

/** Makes new objects only for services whose endpoints have changed. */
function renewServices(
  configuration: Configuration,
  endpoints: readonly CompiledEndpoint[],
  before: Configuration,
  changed: readonly number[],
): readonly Service[] {
  const touched = new Set(
    changed.flatMap((row) => [...(endpoints[row]?.servedBy ?? []), ...(before.endpoints[row]?.servedBy ?? [])]),
  )
  if (touched.size === 0) return before.services
  const poolOf = (service: number, site: number): number => service * configuration.sites.length + site
  const joined = new Map<number, CompiledEndpoint['endpoint'][]>()
  const configured = configuration.endpoints.length
  for (const row of changed) {
    if (row < configured || row >= endpoints.length) continue
    const { endpoint, service, site } = endpoints[row]!
    joined.getOrInsert(poolOf(service, site), []).push(endpoint)
  }
  const rows = new Set(changed)
  /** The service with its present endpoints, including those of nested services. */
  const renew = (service: Service): Service =>
    withImpliedSettings({
      ...service,
      pools: service.pools.map((pool) => {
        if (pool.nested !== undefined) {
          return { ...pool, nested: { ...pool.nested, service: renew(pool.nested.service) } }
        }
        const present = pool.endpoints
          .filter(({ index }) => index < configured)
          .map(({ index }) => endpoints[index]!.endpoint)
        const kept = pool.endpoints.filter(({ index }) => index >= configured && !rows.has(index))
        // Rows depend on the order in which endpoints came. All servers must have the same pools.
        const added = [...kept, ...(joined.get(poolOf(service.index, pool.site)) ?? [])].sort(byId)
        return { ...pool, endpoints: [...present, ...added] }
      }),
    })
  const services = [...before.services]
  for (const index of touched) services[index] = renew(before.services[index]!)
  return services
}

/** The addresses of aliases keep their order, before the endpoints of sources. */
function byId(a: CompiledEndpoint['endpoint'], b: CompiledEndpoint['endpoint']): number {
  if (a.source === undefined || b.source === undefined)
    return Number(b.source === undefined) - Number(a.source === undefined) || a.index - b.index
  return a.id < b.id ? -1 : 1
}

/** Endpoints of sources carry their targets themselves. */
function commonTargetsOf(configured: CompiledEndpoint | undefined): readonly string[] {
  return configured === undefined || configured.probes !== undefined ? [] : configured.targets
}

/** The targets that the configuration, its aliases and load reports need. Returns the same list as before if nothing changed. */
function targetsOf(
  { sites, probeTargets }: Configuration,
  endpoints: readonly CompiledEndpoint[],
  aliases: MergedEndpoints['aliases'],
  before: Configuration,
): readonly ProbeTarget[] {
  const reporting = sites.flatMap(({ capacity }) => capacity?.reported?.targets.map(({ id }) => id) ?? [])
  const ids = new Set([...endpoints.flatMap(commonTargetsOf), ...reporting])
  const isSame = ids.size === before.probeTargets.length && before.probeTargets.every(({ id }) => ids.has(id))
  if (isSame) return before.probeTargets
  const ofAliases = [...aliases.values()].flatMap((alias) => alias.probes)
  const probes = new Map([...probeTargets, ...ofAliases, ...before.probeTargets].map((target) => [target.id, target]))
  return [...ids].map((id) => probes.get(id)!)
}

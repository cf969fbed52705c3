import type { Configuration } from '@windrose/config'
import type { AddedEndpoint } from '@windrose/fleet'
import type { ProbeTarget } from '@windrose/health'
import type { Service } from '@windrose/steering'
import type { ExpandedAlias } from './alias/expand-alias.ts'
import type { CompiledEndpoint } from './compile/compiled.ts'
import { placeAdded } from './place-added.ts'

export interface MergedEndpoints {
  readonly configuration: Configuration
  /** By row of the health table. */
  readonly aliases: ReadonlyMap<number, ExpandedAlias>
  /** The rows of the health table whose endpoints are others than before. */
  readonly changed: readonly number[]
  /** Why some of the added endpoints are ignored, one message each. */
  readonly refused: readonly string[]
}

/**
 * Adds the endpoints from run time and the addresses of aliases to the configuration.
 *
 * `before` is the last result for the same configuration. Unchanged parts are the same objects in both. Added endpoints keep
 * their rows; if rows in the middle become free, the last endpoints move there. There may be tens of thousands of configured
 * endpoints and targets: only those that change are read, because most of them are in no processor cache.
 */
export function mergeEndpoints(
  configuration: Configuration,
  added: readonly AddedEndpoint[],
  aliases: MergedEndpoints['aliases'],
  { configuration: before, aliases: aliasesBefore }: Pick<MergedEndpoints, 'configuration' | 'aliases'> = {
    configuration,
    aliases: new Map(),
  },
): MergedEndpoints {
  const configured = configuration.endpoints.length
  const endpoints = before.endpoints.slice(0, configured)
  for (const row of aliasesBefore.keys()) endpoints[row] = configuration.endpoints[row]!
  for (const [row, { alias }] of aliases) endpoints[row] = alias
  const changed = [...new Set([...aliases.keys(), ...aliasesBefore.keys()])].filter(
    (row) => endpoints[row] !== before.endpoints[row],
  )
  const known = new Map(before.endpoints.slice(configured).map((one) => [one.endpoint.id, one]))
  let byId: Map<string, ProbeTarget> | undefined
  const probes = (): Map<string, ProbeTarget> => {
    if (byId !== undefined) return byId
    const ofAliases = [...aliases.values()].flatMap((alias) => alias.probes)
    byId = new Map([...configuration.probeTargets, ...ofAliases, ...before.probeTargets].map((one) => [one.id, one]))
    return byId
  }
  const { placed, refused } = placeAdded(configuration, added, known, (probe) =>
    probes().set(probe.id, probes().get(probe.id) ?? probe),
  )
  appendPlaced(endpoints, [...placed, ...placeAddresses(aliases, known)])
  for (let row = configured; row < Math.max(endpoints.length, before.endpoints.length); row++) {
    if (endpoints[row] !== before.endpoints[row]) changed.push(row)
  }
  const areProbed = changed.some((row) =>
    [endpoints[row], before.endpoints[row]].some((one) => one?.targets[0] !== undefined),
  )
  return {
    configuration: {
      ...configuration,
      endpoints,
      services: renewServices(configuration, endpoints, before, changed),
      probeTargets: areProbed ? targetsOf(configuration, endpoints, probes(), before) : before.probeTargets,
    },
    aliases,
    changed,
    refused,
  }
}

/** The addresses of all aliases. Those that are known keep their rows. */
function placeAddresses(
  aliases: MergedEndpoints['aliases'],
  known: ReadonlyMap<string, CompiledEndpoint>,
): readonly CompiledEndpoint[] {
  return [...aliases.values()]
    .flatMap(({ addresses }) => addresses)
    .map((one) => {
      const same = known.get(one.endpoint.id)
      if (same === undefined) return one
      if (same.endpoint.addressOf === one.endpoint.addressOf) return same
      return { ...one, endpoint: { ...one.endpoint, index: same.endpoint.index } }
    })
}

/** Appends the added endpoints. Those that have a row keep it if there are enough others to fill the rows before it. */
function appendPlaced(endpoints: CompiledEndpoint[], placed: readonly CompiledEndpoint[]): void {
  const configured = endpoints.length
  const moving: CompiledEndpoint[] = []
  const free = new Set(placed.keys())
  for (const one of placed) {
    const { index } = one.endpoint
    if (index < 0 || index >= configured + placed.length) moving.push(one)
    else {
      endpoints[index] = one
      free.delete(index - configured)
    }
  }
  for (const i of free) {
    const one = moving.shift()!
    const index = configured + i
    endpoints[index] = { ...one, endpoint: { ...one.endpoint, index } }
  }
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
  for (let row = configuration.endpoints.length; row < endpoints.length; row++) {
    const { endpoint, service, site, servedBy } = endpoints[row]!
    if (!servedBy.some((index) => touched.has(index))) continue
    if (!joined.has(poolOf(service, site))) joined.set(poolOf(service, site), [])
    joined.get(poolOf(service, site))!.push(endpoint)
  }
  // Rows depend on the order in which endpoints came. All servers must have the same pools.
  for (const pool of joined.values()) pool.sort(byId)
  /** The service with its present endpoints, including those of nested services. */
  const renew = (service: Service): Service => ({
    ...service,
    pools: service.pools.map((pool) => {
      if (pool.nested !== undefined) {
        return { ...pool, nested: { ...pool.nested, service: renew(pool.nested.service) } }
      }
      const present = pool.endpoints.map(({ index }) => endpoints[index]!.endpoint)
      return { ...pool, endpoints: [...present, ...(joined.get(poolOf(service.index, pool.site)) ?? [])] }
    }),
  })
  const services = [...before.services]
  for (const index of touched) services[index] = renew(configuration.services[index]!)
  return services
}

/** The addresses of aliases keep their order, before the endpoints of sources. */
function byId(a: CompiledEndpoint['endpoint'], b: CompiledEndpoint['endpoint']): number {
  if (a.source === undefined || b.source === undefined)
    return Number(b.source === undefined) - Number(a.source === undefined)
  return a.id < b.id ? -1 : 1
}

/** The targets that endpoints or load reports need. Returns the same list as before if nothing changed. */
function targetsOf(
  { sites }: Configuration,
  endpoints: readonly CompiledEndpoint[],
  probes: ReadonlyMap<string, ProbeTarget>,
  before: Configuration,
): readonly ProbeTarget[] {
  const reporting = sites.flatMap(({ capacity }) => capacity?.reported?.targets.map(({ id }) => id) ?? [])
  const ids = new Set([...endpoints.flatMap(({ targets }) => targets), ...reporting])
  const isSame = ids.size === before.probeTargets.length && before.probeTargets.every(({ id }) => ids.has(id))
  return isSame ? before.probeTargets : [...ids].map((id) => probes.get(id)!)
}

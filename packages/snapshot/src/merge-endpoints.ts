import type { Configuration } from '@windrose/config'
import { makeProbeTarget, type ProbeTarget } from '@windrose/health'
import { printAddress, readAddress } from '@windrose/ip'
import type { Service } from '@windrose/steering'
import { type ExpandedAlias, mapLeaves, withRule } from './alias/expand-alias.ts'
import type { CompiledEndpoint } from './compile/compiled.ts'

/** An address that is added to a pool at run time. It is checked like the first endpoint of the pool. */
export interface AddedEndpoint {
  readonly service: string
  readonly site: string
  readonly address: string
  /** Default 1. */
  readonly weight?: number
}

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
  const { placed, refused } = placeAdded(configuration, added, known, probes)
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

/** Finds the pool of each added endpoint. New endpoints get their row later. */
function placeAdded(
  { services, endpoints }: Configuration,
  added: readonly AddedEndpoint[],
  known: ReadonlyMap<string, CompiledEndpoint>,
  probes: () => Map<string, ProbeTarget>,
): { readonly placed: readonly CompiledEndpoint[]; readonly refused: readonly string[] } {
  const placed = new Map<string, CompiledEndpoint>()
  const refused: string[] = []
  for (const { service, site, address, weight = 1 } of added) {
    const poolName = `${service}/${site}`
    const pool = indexServices(services)
      .get(service)
      ?.pools.find(({ siteName }) => siteName === site)
    const first = pool?.endpoints[0]
    const target = readAddress(address)
    if (first === undefined || target === undefined || (first.kind === 'name' && first.isAlias !== true)) {
      const why = target === undefined ? 'expected an IP address' : `${poolName} is not a pool of addresses`
      refused.push(`endpoint ${poolName}/${address} ignored: ${why}`)
      continue
    }
    const label = printAddress(target)
    const id = `${poolName}/${label}`
    if (placed.has(id) || pool!.endpoints.some((other) => other.id === id)) continue
    const same = known.get(id)
    if (same?.endpoint.weight === weight) {
      placed.set(id, same)
      continue
    }
    const kind = target.length === 16 ? 'ipv6' : 'ipv4'
    const group = first.group === undefined ? {} : { group: first.group }
    const { checkAddress: _, ...like } = endpoints[first.index]!
    const rule = mapLeaves(like.rule, (leaf) => {
      const probe = makeProbeTarget(label, kind, probes().get(leaf.target)!.check)
      if (!probes().has(probe.id)) probes().set(probe.id, probe)
      return { ...leaf, target: probe.id }
    })
    const index = same?.endpoint.index ?? -1
    placed.set(id, withRule({ ...like, endpoint: { index, id, kind, target, label, weight, ...group } }, rule))
  }
  return { placed: [...placed.values()], refused }
}

const indexes = new WeakMap<readonly Service[], ReadonlyMap<string, Service>>()

/** Services by name. Built once per configuration, which may have a large number of them. */
function indexServices(services: readonly Service[]): ReadonlyMap<string, Service> {
  const known = indexes.get(services)
  if (known !== undefined) return known
  const index = new Map(services.map((service) => [service.name, service]))
  indexes.set(services, index)
  return index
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
  const poolOf = ({ service, site }: CompiledEndpoint): string => `${service}/${site}`
  const joined = new Map<string, CompiledEndpoint['endpoint'][]>()
  for (const one of endpoints.slice(configuration.endpoints.length)) {
    if (!joined.has(poolOf(one))) joined.set(poolOf(one), [])
    joined.get(poolOf(one))!.push(one.endpoint)
  }
  /** The service with its present endpoints, including those of nested services. */
  const renew = (service: Service): Service => ({
    ...service,
    pools: service.pools.map((pool) => {
      if (pool.nested !== undefined) {
        return { ...pool, nested: { ...pool.nested, service: renew(pool.nested.service) } }
      }
      const present = pool.endpoints.map(({ index }) => endpoints[index]!.endpoint)
      return { ...pool, endpoints: [...present, ...(joined.get(poolOf(endpoints[present[0]!.index]!)) ?? [])] }
    }),
  })
  const services = [...before.services]
  for (const index of touched) services[index] = renew(configuration.services[index]!)
  return services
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

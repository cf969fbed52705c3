import { type Configuration, withLoadField } from '@windrose/config'
import type { AddedEndpoint } from '@windrose/fleet'
import { makeProbeTarget, type ProbeTarget } from '@windrose/health'
import { readAddress } from '@windrose/ip'
import type { Pool, Service } from '@windrose/steering'
import { mapLeaves, withRule } from './alias/expand-alias.ts'
import type { CompiledEndpoint } from './compile/compiled.ts'

/** The pool that sources may add endpoints to, or why there is none. */
export function findOpenPool(
  { services }: Pick<Configuration, 'services'>,
  name: string,
  site: string,
): { readonly service: Service; readonly pool: Pool } | { readonly problem: string } {
  const service = indexServices(services).get(name)
  if (service === undefined) return { problem: `there is no service "${name}"` }
  const pool = service.pools.find(({ siteName, isLastResort }) => siteName === site && !isLastResort)
  if (pool === undefined) return { problem: `${name} has no pool at "${site}": add "${site}: []" to its pools` }
  const isOfNames = pool.endpoints.some(({ kind, isAlias }) => kind === 'name' && isAlias !== true)
  return pool.nested !== undefined || isOfNames
    ? { problem: `${name}/${site} is not a pool of addresses` }
    : { service, pool }
}

/**
 * Makes endpoints of what sources list, with the checks of their services. Those that are `known` by id keep their rows; new ones
 * get theirs later. `addProbe` gets their targets.
 *
 * An address is in a service only once. The configuration comes first, then the site and the source that are first by name, so
 * that all servers agree.
 */
export function placeAdded(
  configuration: Configuration,
  added: readonly AddedEndpoint[],
  known: ReadonlyMap<string, CompiledEndpoint>,
  addProbe: (probe: ProbeTarget) => void,
): { readonly placed: readonly CompiledEndpoint[]; readonly refused: readonly string[] } {
  const chosen = new Map<string, Placement>()
  const refused: string[] = []
  for (const one of added) {
    const placement = placementOf(configuration, one)
    const { key, id, problem } = placement
    if (problem !== undefined) {
      if (problem !== '') refused.push(`endpoint ${id} of source ${one.source} ignored: ${problem}`)
      continue
    }
    const other = chosen.get(key) ?? placement
    const [first, second] =
      other !== placement && orderOf(other) < orderOf(placement) ? [other, placement] : [placement, other]
    chosen.set(key, first)
    if (first.id !== second.id)
      refused.push(`endpoint ${second.id} of source ${second.added.source} ignored: it is ${first.id}`)
  }
  const placed = [...chosen.values()].map(({ id, added: one }) => {
    const same = known.get(id)
    const { weight = 1, source } = one
    if (same === undefined) return compileAdded(configuration, one, id, addProbe)
    const isSame = same.endpoint.weight === weight && same.endpoint.source === source
    return isSame ? same : { ...same, endpoint: { ...same.endpoint, weight, source } }
  })
  return { placed, refused }
}

interface Placement {
  readonly added: AddedEndpoint
  readonly services: Configuration['services']
  readonly id: string
  /** The service and the address. */
  readonly key: string
  /** Why it is left out; empty if the configuration has the same endpoint. */
  readonly problem: string | undefined
}

/** Of ten thousand added endpoints, one has changed. */
const placements = new WeakMap<AddedEndpoint, Placement>()

function placementOf({ services }: Configuration, added: AddedEndpoint): Placement {
  const known = placements.get(added)
  if (known?.services === services) return known
  const { service, site, address } = added
  const found = findOpenPool({ services }, service, site)
  const problem = 'problem' in found ? found.problem : clashOf(found.service, added)
  const placement = { added, services, id: `${service}/${site}/${address}`, key: `${service}/${address}`, problem }
  placements.set(added, placement)
  return placement
}

function clashOf({ pools }: Service, { site, address }: AddedEndpoint): string | undefined {
  const pool = pools.find(({ endpoints }) => endpoints.some(({ label }) => label === address))
  if (pool === undefined) return undefined
  return pool.siteName === site ? '' : `the configuration has it at ${pool.siteName}`
}

function orderOf({ added: { site, source } }: Placement): string {
  return `${site}/${source}`
}

function compileAdded(
  configuration: Configuration,
  { service: name, site: siteName, address, weight = 1, source }: AddedEndpoint,
  id: string,
  addProbe: (probe: ProbeTarget) => void,
): CompiledEndpoint {
  const { joinRules, checks, sites, services } = configuration
  const service = indexServices(services).get(name)!
  const { site } = service.pools.find((pool) => pool.siteName === siteName)!
  const { groups, rule, ...ofService } = joinRules[service.index]!
  const target = readAddress(address)!
  const kind = target.length === 16 ? 'ipv6' : 'ipv4'
  const group = groups[site]
  const endpoint = {
    index: -1,
    id,
    kind,
    target,
    label: address,
    weight,
    source,
    ...(group === undefined ? {} : { group }),
  } as const
  const own = mapLeaves(rule, (leaf) => {
    const check = withLoadField(checks.find((one) => one.name === leaf.check)!, sites[site]?.capacity)
    const probe = makeProbeTarget(address, kind, check)
    addProbe(probe)
    return { ...leaf, target: probe.id }
  })
  return withRule({ ...ofService, endpoint, site, rule, targets: [] }, own)
}

const indexes = new WeakMap<readonly Service[], ReadonlyMap<string, Service>>()

function indexServices(services: readonly Service[]): ReadonlyMap<string, Service> {
  const index = indexes.get(services) ?? new Map(services.map((service) => [service.name, service]))
  indexes.set(services, index)
  return index
}

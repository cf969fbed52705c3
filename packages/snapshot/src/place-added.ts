import { type Configuration, withHost, withLoadField } from '@windrose/config'
import type { AddedEndpoint } from '@windrose/fleet'
import { makeProbeTarget, type ProbeTarget } from '@windrose/health'
import { readAddress } from '@windrose/ip'
import type { Service } from '@windrose/steering'
import { mapLeaves, withRule } from './alias/expand-alias.ts'
import type { CompiledEndpoint } from './compile/compiled.ts'
import { findOpenPool, indexServices } from './open-pool.ts'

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
  /** Why it is left out; empty if the configuration has the same endpoint, or its host is about to get a service. */
  readonly problem: string | undefined
}

/** Of ten thousand added endpoints, one has changed. */
const placements = new WeakMap<AddedEndpoint, Placement>()

function placementOf({ services, templates }: Configuration, added: AddedEndpoint): Placement {
  const known = placements.get(added)
  if (known?.services === services) return known
  const { service, site, address } = added
  const found = findOpenPool({ services, templates }, service, site)
  const problem = 'problem' in found ? found.problem : found.isOfTemplate ? '' : clashOf(found.service, added)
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
  const { groups, rule, host, ...ofService } = joinRules[service.index]!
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
    const probe = makeProbeTarget(address, kind, withHost(check, host))
    addProbe(probe)
    return { ...leaf, target: probe.id }
  })
  return withRule({ ...ofService, endpoint, site, rule, targets: [] }, own)
}

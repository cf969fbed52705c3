import { type Configuration, isInNetworks, type Team, teamOfService } from '@windrose/config'
import type { CheckRule, ProbeTarget } from '@windrose/health'
import { formatAddress, readAddress } from '@windrose/ip'
import type { AliasAddresses } from '@windrose/nameserver'
import type { ExpandedAlias } from './alias/expand-alias.ts'
import { type CompiledEndpoint, withRule } from './compiled-endpoint.ts'

/** An address or an alias that is not probed, because that could leave the networks of its team, or leak a check's secret. */
export interface UnprobedEndpoint {
  readonly service: string
  readonly message: string
}

/** Why a team's service cannot have this address; undefined if it can, or if the address is not well-formed. */
export function findOutsideNetworks(team: Team, address: string): string | undefined {
  if (isInNetworks(team, address) || readAddress(address) === undefined) return undefined
  return `${address} is outside the networks of the team ${team.name}; ask the platform to add it to teams.${team.name}.networks`
}

const BOUND = new WeakMap<Configuration['endpoints'], ReadonlyMap<number, BoundAlias>>()

interface BoundAlias {
  readonly team: Team
  /** The alias without its checks. */
  readonly unchecked: ExpandedAlias
}

/** The aliases of teams whose checks connect to whatever their names lead to, by row. */
function boundAliases(configuration: Configuration): ReadonlyMap<number, BoundAlias> {
  const { teams, endpoints, services, probeTargets } = configuration
  if (teams === undefined) return NONE
  const known = BOUND.get(endpoints)
  if (known !== undefined) return known
  const ids = new Set(probeTargets.filter(isByName).map(({ id }) => id))
  const bound = new Map<number, BoundAlias>()
  for (const configured of endpoints) {
    if (!configured.targets.some((id) => ids.has(id))) continue
    const team = teamOfService(configuration, services[configured.service]!.name)
    const unchecked = { alias: withRule(configured, NO_CHECKS), addresses: [], probes: [] }
    if (team !== undefined) bound.set(configured.endpoint.index, { team, unchecked })
  }
  BOUND.set(endpoints, bound)
  return bound
}

const NONE: ReadonlyMap<number, BoundAlias> = new Map()
const NO_CHECKS: CheckRule = { kind: 'group', word: 'all', least: 0, of: [] }

/** Parts the addresses of an alias into those that it may have, and the reasons against the others. */
export function confineAlias(
  configuration: Configuration,
  { endpoint }: CompiledEndpoint,
  addresses: AliasAddresses | undefined,
): { readonly addresses: AliasAddresses | undefined; readonly outside: readonly string[] } {
  const team = boundAliases(configuration).get(endpoint.index)?.team
  if (team === undefined || addresses === undefined) return { addresses, outside: [] }
  const problemOf = (address: Uint8Array): string | undefined => findOutsideNetworks(team, formatAddress(address))
  const inside = (some: readonly Uint8Array[]): Uint8Array[] =>
    some.filter((address) => problemOf(address) === undefined)
  return {
    addresses: { ...addresses, ipv4: inside(addresses.ipv4), ipv6: inside(addresses.ipv6) },
    outside: [...addresses.ipv4, ...addresses.ipv6].flatMap((address) => problemOf(address) ?? []),
  }
}

/**
 * Takes the checks from the aliases of teams that have no known addresses, or lead to a steered name. A prober would look the name up
 * itself, and connect to any address.
 */
export function withoutProbesByName(
  configuration: Configuration,
  aliases: ReadonlyMap<number, ExpandedAlias>,
): ReadonlyMap<number, ExpandedAlias> {
  const bound = boundAliases(configuration)
  if (bound.size === 0) return aliases
  const confined = new Map(aliases)
  for (const [row, { unchecked }] of bound) {
    const expanded = aliases.get(row)
    if (expanded === undefined) confined.set(row, unchecked)
    else if (expanded.alias.targets === configuration.endpoints[row]!.targets) {
      confined.set(
        row,
        UNCHECKED.getOrInsertComputed(expanded, () => ({ ...expanded, alias: withRule(expanded.alias, NO_CHECKS) })),
      )
    }
  }
  return confined
}

/** An alias that has not changed must stay the same object. */
const UNCHECKED = new WeakMap<ExpandedAlias, ExpandedAlias>()

/** The sites without the load reports that only aliases of teams would ask for by name. */
export function withoutReportsByName(configuration: Configuration): Configuration['sites'] {
  const { sites, endpoints, probeTargets } = configuration
  const bound = boundAliases(configuration)
  if (bound.size === 0 || sites.every(({ capacity }) => capacity?.reported === undefined)) return sites
  if (!SITES.has(endpoints)) {
    const ofOthers = new Set(endpoints.flatMap(({ endpoint, targets }) => (bound.has(endpoint.index) ? [] : targets)))
    const byName = new Set(probeTargets.filter(isByName).map(({ id }) => id))
    const confined = sites.map((site) => {
      const { capacity } = site
      if (capacity?.reported === undefined) return site
      const targets = capacity.reported.targets.filter(({ id }) => ofOthers.has(id) || !byName.has(id))
      return { ...site, capacity: { ...capacity, reported: { ...capacity.reported, targets } } }
    })
    SITES.set(endpoints, confined)
  }
  return SITES.get(endpoints)!
}

const SITES = new WeakMap<Configuration['endpoints'], Configuration['sites']>()

function isByName({ family, check, connectTo }: ProbeTarget): boolean {
  return family === 'name' && check.type !== 'push' && connectTo === undefined
}

/** What the aliases of teams lack for the sake of their networks. `aliases` are those of a server, which omit steered names. */
export function listUnprobedAliases(
  configuration: Configuration,
  aliases: ReadonlyMap<number, ExpandedAlias>,
): readonly UnprobedEndpoint[] {
  return [...boundAliases(configuration)].flatMap(([row, { team, unchecked }]) => {
    const { endpoint, service: index } = unchecked.alias
    const service = configuration.services[index]!.name
    const expanded = aliases.get(row)
    if (expanded !== undefined)
      return (expanded.outside ?? []).map((why) => ({
        service,
        message: `an address of alias ${endpoint.id} is ignored: ${why}`,
      }))
    const why = `it leads to a steered name, whose addresses may be outside the networks of the team ${team.name}`
    return { service, message: `alias ${endpoint.id} is not checked: ${why}; add check_address, or "checks: []"` }
  })
}

import type { Configuration } from '@windrose/config'
import { formatName, type Name, nameKey } from '@windrose/dns'
import { formatPrefix, type Prefix } from '@windrose/ip'
import { type AliasAddresses, cellsByEndpoint, poolAliasKey, type Snapshot } from '@windrose/nameserver'
import type { ZoneSet } from '@windrose/zone'
import type { AliasName } from './alias-resolver.ts'
import { outsideNames } from './trace-alias.ts'

type Aliased = Pick<Configuration, 'endpoints' | 'services' | 'sites'>

/**
 * The names outside our zones that aliases lead to, without duplicates. If a site has a `client_subnet`, its names are also
 * resolved for that subnet.
 */
export function aliasNames({ endpoints, services, sites }: Aliased, zones: ZoneSet): readonly AliasName[] {
  const names = new Map<string, AliasName>()
  for (const { endpoint, site } of endpoints) {
    if (endpoint.isAlias !== true) continue
    for (const name of outsideNames(zones, services, endpoint.target)) {
      const text = formatName(name).replace(/\.$/, '')
      names.set(nameKey(name), { key: nameKey(name), text, name })
      const subnet = sites[site]?.clientSubnet
      if (subnet === undefined) continue
      const key = subnetKey(name, subnet)
      names.set(key, { key, text: `${text} for ${formatPrefix(subnet)}`, name, subnet })
    }
  }
  return [...names.values()]
}

/** The addresses of a name for the clients of a site. Until there are some for its subnet, they get the same as all clients. */
export function aliasAddressesFor(
  resolved: Snapshot['aliases'],
  name: Name,
  subnet: Prefix | undefined,
): AliasAddresses | undefined {
  const own = subnet && resolved.get(subnetKey(name, subnet))
  return own !== undefined && own.ipv4.length + own.ipv6.length > 0 ? own : resolved.get(nameKey(name))
}

/** Adds the addresses that were resolved for a site's clients, under the keys of its pools. */
export function aliasesByPool(
  { endpoints, services, sites }: Aliased,
  zones: ZoneSet,
  resolved: Snapshot['aliases'],
): Snapshot['aliases'] {
  if (!sites.some(({ clientSubnet }) => clientSubnet !== undefined)) return resolved
  const { cells } = cellsByEndpoint(services, endpoints.length)
  const aliases = new Map(resolved)
  for (const { endpoint, site } of endpoints) {
    const subnet = sites[site]?.clientSubnet
    if (endpoint.isAlias !== true || subnet === undefined) continue
    for (const name of outsideNames(zones, services, endpoint.target)) {
      const addresses = aliasAddressesFor(resolved, name, subnet)
      if (addresses !== undefined) aliases.set(poolAliasKey(cells[endpoint.index]!, nameKey(name)), addresses)
    }
  }
  return aliases
}

function subnetKey(name: Name, subnet: Prefix): string {
  return `${nameKey(name)} ${formatPrefix(subnet)}`
}

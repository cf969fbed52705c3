import { nameKey, printName } from '@windrose/dns'
import { printPrefix } from '@windrose/ip'
import { cellsByEndpoint, isServed, poolAliasKey, type Snapshot } from '@windrose/nameserver'
import type { ZoneImage } from '@windrose/zone'
import type { ServedConfiguration } from '../compile/compiled.ts'
import type { AliasName } from './alias-resolver.ts'

/**
 * The targets of aliases outside our zones, without duplicates. Targets inside are looked up for each query. If a site has a
 * `client_subnet`, its targets are also resolved for that subnet.
 */
export function aliasNames(
  { endpoints, sites }: Pick<ServedConfiguration, 'endpoints' | 'sites'>,
  zones: ZoneImage,
): readonly AliasName[] {
  const names = new Map<string, AliasName>()
  for (const { endpoint, site } of endpoints) {
    const { isAlias, target } = endpoint
    if (isAlias !== true || isServed(zones, target)) continue
    const key = nameKey(target)
    const text = printName(target).replace(/\.$/, '')
    names.set(key, { key, text, name: target })
    const subnet = sites[site]?.clientSubnet
    if (subnet === undefined) continue
    const ownKey = `${key} ${printPrefix(subnet)}`
    names.set(ownKey, { key: ownKey, text: `${text} for ${printPrefix(subnet)}`, name: target, subnet })
  }
  return [...names.values()]
}

/** Adds the addresses that were resolved for a site's clients, under the keys of its pools. */
export function aliasesByPool(
  { endpoints, services, sites }: Pick<ServedConfiguration, 'endpoints' | 'services' | 'sites'>,
  resolved: Snapshot['aliases'],
): Snapshot['aliases'] {
  if (!sites.some(({ clientSubnet }) => clientSubnet !== undefined)) return resolved
  const { cells } = cellsByEndpoint(services, endpoints.length)
  const aliases = new Map(resolved)
  for (const { endpoint, site } of endpoints) {
    const subnet = sites[site]?.clientSubnet
    if (endpoint.isAlias !== true || subnet === undefined) continue
    const key = nameKey(endpoint.target)
    const own = resolved.get(`${key} ${printPrefix(subnet)}`)
    // Until there are addresses for the site's clients, they get the same as all clients.
    if (own !== undefined && own.ipv4.length + own.ipv6.length > 0)
      aliases.set(poolAliasKey(cells[endpoint.index]!, key), own)
  }
  return aliases
}

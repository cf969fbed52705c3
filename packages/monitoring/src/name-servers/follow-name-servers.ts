import type { Server } from '@windrose/core'
import { formatName, type Name, Rtype, readName } from '@windrose/dns'
import { NameFollower, Resolvers, resolverAddresses } from '@windrose/dns-client'
import { recordsAt } from '@windrose/zone'
import { addressesIn, hostsIn, resolveHost } from '../delegation/find-parent.ts'

/** Zones that have the same NS records. All names end with a dot. */
export interface NameServerSet {
  readonly zones: readonly string[]
  /** Without the hosts that have no known address. */
  readonly hosts: readonly { readonly name: string; readonly addresses: readonly string[] }[]
}

/**
 * Calls `onChange` with the name servers of all zones, at once and whenever they may have changed. Resolvers are asked only for
 * hosts whose addresses are not in a served zone. With `server.check_name_servers` off, the list is empty.
 */
export function followNameServers(server: Server, onChange: (sets: readonly NameServerSet[]) => void): void {
  const { host, served, lifecycle } = server
  let groups: readonly ZoneGroup[] = []
  const outside = new NameFollower<readonly string[]>({
    clock: host.clock,
    refreshMs: [REFRESH_MS, REFRESH_MS],
    retryMs: [RETRY_MS, REFRESH_MS],
    atOnce: 4,
    lookUp: (last, name) =>
      resolveAddresses(server, name).then(
        (known) => ({ known, ttl: REFRESH_MS / 1000 }),
        () => ({ known: last }),
      ),
    onResult: announce,
  })

  function announce(): void {
    const withAddresses = (name: string): NameServerSet['hosts'] => {
      const addresses = outside.get(name) ?? servedAddresses(server, name)
      return addresses.length === 0 ? [] : [{ name, addresses }]
    }
    onChange(groups.map(({ zones, names }) => ({ zones, hosts: names.flatMap(withAddresses) })))
  }

  function readZones(): void {
    groups = served.current.compiled.configuration.server.checksNameServers ? groupZones(server) : []
    const unknown = [...new Set(groups.flatMap(({ names }) => names))].filter(
      (name) => servedAddresses(server, name).length === 0,
    )
    outside.follow(new Map(unknown.slice(0, LOOKUPS_MAX).map((name) => [name, []])))
    announce()
  }

  served.followFiles(readZones)
  lifecycle.onStop(() => outside.follow(new Map()))
  readZones()
}

/** The addresses of a name server, from a served zone or else, if it `mayResolve`, from the resolvers. Empty if the lookup fails. */
export async function addressesOfHost(server: Server, name: string, mayResolve: boolean): Promise<readonly string[]> {
  const served = servedAddresses(server, name)
  return served.length > 0 || !mayResolve ? served : resolveAddresses(server, name).catch(() => [])
}

/** The addresses that a served zone has for a host. */
export function servedAddresses({ served }: Server, name: string): readonly string[] {
  const { zones } = served.current.compiled
  return [Rtype.A, Rtype.AAAA].flatMap((rtype) => addressesIn(recordsAt(zones, readName(name) as Name, rtype)))
}

function resolveAddresses({ host, served }: Server, name: string): Promise<readonly string[]> {
  const addresses = resolverAddresses(host.dns, served.current.compiled.configuration.server.resolvers)
  return resolveHost(readName(name) as Name, new Resolvers(host.dns, addresses, { timeoutMs: RESOLVER_MS }))
}

interface ZoneGroup {
  readonly zones: string[]
  readonly names: readonly string[]
}

/** The zones, grouped by the hosts of their NS records. */
export function groupZones({ served }: Server): readonly ZoneGroup[] {
  const { zones, configuration } = served.current.compiled
  const groups = new Map<string, ZoneGroup>()
  for (const { apex } of configuration.zones) {
    const owner = readName(apex) as Name
    const names = hostsIn(recordsAt(zones, owner, Rtype.NS), owner)
      .map((name) => formatName(name).toLowerCase())
      .sort()
    const group = groups.getOrInsert(names.join(), { zones: [], names })
    group.zones.push(apex)
  }
  return [...groups.values()]
}

const REFRESH_MS = 300_000
const RETRY_MS = 5000
const RESOLVER_MS = 2500
const LOOKUPS_MAX = 100

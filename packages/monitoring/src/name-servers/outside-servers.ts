import { isLoopbackAddress, type Server } from '@windrose/core'
import { Memo } from '@windrose/system'
import { type Dashboards, dnsAddresses } from '../status/dashboard-url.ts'
import { groupZones, type NameServerSet, servedAddresses } from './follow-name-servers.ts'
import { hostsOfServer } from './lost-servers.ts'

type Hosts = NameServerSet['hosts']

/** The name servers of the NS records that may get no overrides from this server: secondaries, and servers that share no store with it. */
export function listOutsideServers(server: Server, dashboards: Dashboards): readonly string[] {
  const { fleet, served, self } = server
  // Behind NAT, the addresses of the fleet's own servers are unknown. Without transfers, no host can be a secondary.
  if (fleet.replication.hasStores && !served.current.snapshot.copies?.length) return []
  const own = dnsAddresses(server)
  // A server that only this machine can query is not in the company of public name servers.
  if (!own.isProxied && own.addresses.every(isLoopbackAddress)) return []
  const hosts = HOSTS.of(server, [served.current.compiled.zones], () =>
    [...new Set(groupZones(server).flatMap(({ names }) => names))].map((name) => ({
      name,
      addresses: servedAddresses(server, name),
    })),
  )
  if (hosts.length < 2) return []
  const members = fleet.roster.members.filter(({ kind }) => kind === 'server')
  const inside = new Set([
    ...hostsOfServer(self.name, own.addresses, hosts),
    ...members.flatMap(({ key, name }) => hostsOfServer(name, dashboards.of(key)?.addresses, hosts)),
  ])
  return hosts.flatMap((host) => (inside.has(host) ? [] : host.name.slice(0, -1)))
}

const HOSTS = new Memo<Hosts>()

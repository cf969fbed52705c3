import { type Address, containsAddress, type Prefix } from '@windrose/ip'
import type { MapEntries } from './bpf.ts'
import type { StackedLink } from './network/links.ts'
import { type MachineNetwork, ROUTES_MAX, type RouteGroup } from './network/network-reader.ts'
import type { Neighbour } from './network/routes.ts'

/** The layout of a key in the filter's map of routes, in which the longest prefix of group and address wins. */
export const RouteKey = { bits: 0, group: 4, address: 8, octets: 24 } as const
/** The layout of a next hop: its MAC address, its VLAN IDs as in StackedLink, and the bits of them that count. */
export const Hop = { mac: 0, tags: 8, tagBits: 12, octets: 16 } as const
/** Next hops of one route on one card. A query from a further one is treated as from any other neighbour. */
export const HOPS_MAX = 4
/** The layout of a value. A query that one of the next hops has brought is taken; `otherwise` is for all others. */
export const Route = { otherwise: 0, hops: 8, octets: 72 } as const
/** The last two hold only for a query with the tags of the first next hop. Any other is a detour. */
export const Otherwise = {
  /** The sockets answer, and the filter counts the query. */
  detour: 0,
  /** The sockets answer, which makes the kernel find or confirm the next hop. */
  resolve: 1,
  /** The answer goes to the neighbour that brought the query. */
  sendBack: 2,
  /** The answer goes to the first next hop. */
  sendOn: 3,
} as const
/** Routes, and clients on the link. The sockets answer further clients. */
export const ROUTE_KEYS_MAX: number = 2 * ROUTES_MAX

/**
 * The routing table as the filter of one card needs it: for each client, where a socket would send the answer. The kernel's own
 * look-up, bpf_fib_lookup, works only on machines that forward packets.
 */
export function filterRoutes(
  { groups, neighbours }: Pick<MachineNetwork, 'groups' | 'neighbours'>,
  stack: ReadonlyMap<number, StackedLink>,
): MapEntries {
  const near = neighbours.filter(({ link }) => stack.has(link))
  const byAddress = new Map(near.map((one) => [`${one.link} ${hexOf(one.address)}`, one]))
  const entries = new Map<string, string>()
  const clients: [string, string][] = []
  for (const [group, { network, routes }] of groups.entries()) {
    for (const { prefix, hops } of routes) {
      const key = keyOf(group, prefix)
      const here = (hops ?? []).filter(({ link }) => stack.has(link))
      const onLink = here.find(({ gateway }) => gateway === undefined)
      if (hops === undefined) {
        // No socket could answer, so the way back is the only chance.
        entries.set(key, routeValue(Otherwise.sendBack, [{ tags: 'any' }]))
      } else if (onLink === undefined) {
        const routers = here.map(({ link, gateway }) => byAddress.get(`${link} ${hexOf(gateway!)}`))
        entries.set(key, byWayOf(routers, stack))
      } else if (network !== undefined && isInside(prefix, network)) {
        // A client in the network of our address sends its queries directly.
        entries.set(key, routeValue(Otherwise.sendBack, [stack.get(onLink.link)!]))
      } else {
        entries.set(key, byWayOf([undefined], stack))
        for (const client of clientsOf(
          prefix,
          routes,
          near.filter(({ link }) => link === onLink.link),
        )) {
          const host = { address: client.address, length: 8 * client.address.length }
          clients.push([keyOf(group, host), byWayOf([client], stack)])
        }
      }
    }
  }
  return new Map([...entries, ...clients.slice(0, ROUTE_KEYS_MAX - entries.size)])
}

/**
 * The value for a route with these next hops on the card; undefined is one whose MAC address is unknown. A query may come from
 * another neighbour: a load balancer, or a router that shares its address by VRRP. Its answer goes to a next hop that is known to be
 * alive, and to be behind this card.
 */
function byWayOf(hops: readonly (Neighbour | undefined)[], stack: ReadonlyMap<number, StackedLink>): string {
  const known = hops.flatMap((hop) => (hop === undefined ? [] : { ...hop, ...stack.get(hop.link)! }))
  const first = known.find(({ isStale, isBridged }) => !isStale && !isBridged)
  if (first !== undefined) return routeValue(Otherwise.sendOn, [first, ...known.filter((hop) => hop !== first)])
  const mayChange = known.length < hops.length || known.some(({ isBridged }) => !isBridged)
  return routeValue(mayChange ? Otherwise.resolve : Otherwise.detour, known)
}

/** The neighbours for which `prefix` is the longest match. */
function clientsOf(prefix: Prefix, routes: RouteGroup['routes'], neighbours: readonly Neighbour[]): Neighbour[] {
  const longer = routes.filter((route) => route.prefix.length > prefix.length && isInside(route.prefix, prefix))
  return neighbours.filter(
    ({ address }) =>
      containsAddress(prefix, address) && !longer.some((route) => containsAddress(route.prefix, address)),
  )
}

function isInside(inner: Prefix, outer: Prefix): boolean {
  return inner.length >= outer.length && containsAddress(outer, inner.address)
}

function keyOf(group: number, { address, length }: Prefix): string {
  const key = Buffer.alloc(RouteKey.octets)
  key.writeUInt32LE(8 * (RouteKey.address - RouteKey.group) + length, RouteKey.bits)
  key.writeUInt32LE(group, RouteKey.group)
  key.set(address, RouteKey.address)
  return key.toString('hex')
}

function routeValue(otherwise: number, hops: readonly { mac?: Uint8Array; tags: StackedLink['tags'] }[]): string {
  // No query matches a MAC address that is left as it is here.
  const value = Buffer.alloc(Route.octets, 0xff)
  value.writeUInt32LE(otherwise, Route.otherwise)
  for (const [i, { mac, tags }] of hops.slice(0, HOPS_MAX).entries()) {
    const at = Route.hops + i * Hop.octets
    if (mac !== undefined) value.fill(0, at + Hop.mac, at + Hop.tags).set(mac, at + Hop.mac)
    if (tags === 'any') value.fill(0, at + Hop.tags, at + Hop.octets)
    else value.writeInt32LE(tags, at + Hop.tags)
  }
  return value.toString('hex')
}

function hexOf(address: Address): string {
  return Buffer.from(address).toString('hex')
}

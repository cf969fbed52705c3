import { containsAddress, maskAddress, type Prefix } from '@windrose/ip'
import type { MapEntries } from './bpf.ts'
import type { StackedLink } from './network/links.ts'
import { type MachineNetwork, ROUTES_MAX } from './network/network-reader.ts'
import { type Neighbour, neighbourKey } from './network/routes.ts'

/** The layout of a key in the filter's map of routes, in which the longest prefix of group and address wins. */
export const RouteKey = { bits: 0, group: 4, address: 8, octets: 24 } as const
/** The layout of a next hop: its MAC address, its VLAN IDs as in StackedLink, and the bits of them that count. */
export const Hop = { mac: 0, tags: 8, tagBits: 12, octets: 16 } as const
/** The most next hops of one route on one card. A query from a further one is treated as from any other neighbour. */
export const HOPS_MAX = 4
/** The layout of a value. A query that one of the next hops has brought is taken; `otherwise` is for all others. */
export const RouteValue = { otherwise: 0, hops: 8, octets: 72 } as const
/**
 * What the filter does with a query that none of the next hops has brought. The last three hold only for a query with the tags of the first
 * next hop. Any other is a detour.
 */
export const Otherwise = {
  /** The sockets answer, and the filter counts the query. */
  detour: 0,
  /** As `sendBack`, because the router's MAC address is unknown. The filter counts the query. */
  guess: 1,
  /** The answer goes to the neighbour that brought the query. */
  sendBack: 2,
  /** The answer goes to the first next hop. */
  sendOn: 3,
} as const
/** The most keys for routes, and for clients on the link. The sockets answer further clients. */
export const ROUTE_KEYS_MAX: number = 2 * ROUTES_MAX

/**
 * The routing table as the filter of one card needs it: for each client, where a socket would send the answer. The kernel's own
 * look-up, bpf_fib_lookup, works only on machines that forward packets.
 */
export function filterRoutes(
  { groups, neighbours }: Pick<MachineNetwork, 'groups' | 'neighbours'>,
  stack: ReadonlyMap<number, StackedLink>,
): MapEntries {
  const byAddress = new Map(neighbours.map((neighbour) => [neighbourKey(neighbour.link, neighbour.address), neighbour]))
  const entries = new Map<string, string>()
  const onLinks = new Map<string, number>()
  for (const [group, { networks, routes }] of groups.entries()) {
    for (const { prefix, hops } of routes) {
      const key = routeKey(group, prefix)
      const here = (hops ?? []).filter(({ link }) => stack.has(link))
      const onLink = here.find(({ gateway }) => gateway === undefined)
      if (hops === undefined) {
        // No socket could answer, so the way back is the only chance.
        entries.set(key, routeValue(Otherwise.sendBack, [{ tags: 'any' }]))
      } else if (onLink === undefined) {
        const routers = here.map(({ link, gateway }) => ({
          ...byAddress.get(neighbourKey(link, gateway!)),
          ...stack.get(link)!,
        }))
        entries.set(key, byWayOf(routers))
      } else {
        // An unknown client in the network of our address has most likely sent its query directly.
        const isDirect = networks.some((network) => isInside(prefix, network))
        entries.set(key, isDirect ? routeValue(Otherwise.sendBack, [stack.get(onLink.link)!]) : byWayOf([]))
        onLinks.set(key, onLink.link)
      }
    }
  }
  for (const [group, { routes }] of groups.entries()) {
    const lengths = [...new Set(routes.map(({ prefix }) => prefix.length))].sort((a, b) => b - a)
    for (const client of neighbours) {
      if (entries.size === ROUTE_KEYS_MAX) return entries
      const { address, link } = client
      if (address.length !== routes[0]?.prefix.address.length) continue
      const keyAt = (length: number): string => routeKey(group, { address: maskAddress(address, length), length })
      const longest = lengths.find((length) => entries.has(keyAt(length)))
      if (longest === undefined || onLinks.get(keyAt(longest)) !== link) continue
      entries.set(keyAt(8 * address.length), byWayOf([{ ...client, ...stack.get(link)! }]))
    }
  }
  return entries
}

/**
 * The value for a route with these next hops on the card. A query may come from another neighbour: a load balancer, or a router that
 * shares its address by VRRP. Its answer goes to a next hop that is known to be alive, and to be behind this card. The sockets make
 * the kernel confirm a stale one. They cannot reach a dead one, so without a MAC address the way back is the better chance.
 */
function byWayOf(hops: readonly (StackedLink & Partial<Pick<Neighbour, 'mac' | 'isStale'>>)[]): string {
  const known = hops.filter(({ mac }) => mac !== undefined)
  const first = known.find(({ isStale, isBridged }) => !isStale && !isBridged)
  if (first !== undefined) return routeValue(Otherwise.sendOn, [first, ...known.filter((hop) => hop !== first)])
  const unknown = hops.find(({ mac }) => mac === undefined)
  return unknown === undefined ? routeValue(Otherwise.detour, known) : routeValue(Otherwise.guess, [unknown, ...known])
}

function isInside(inner: Prefix, outer: Prefix): boolean {
  return inner.length >= outer.length && containsAddress(outer, inner.address)
}

function routeKey(group: number, { address, length }: Prefix): string {
  const key = Buffer.allocUnsafe(RouteKey.octets).fill(0)
  key.writeUInt32LE(8 * (RouteKey.address - RouteKey.group) + length, RouteKey.bits)
  key.writeUInt32LE(group, RouteKey.group)
  key.set(address, RouteKey.address)
  return key.toString('hex')
}

function routeValue(otherwise: number, hops: readonly { mac?: Uint8Array; tags: StackedLink['tags'] }[]): string {
  // No query matches a MAC address that is left as it is here.
  const value = Buffer.allocUnsafe(RouteValue.octets).fill(0xff)
  value.writeUInt32LE(otherwise, RouteValue.otherwise)
  for (const [i, { mac, tags }] of hops.slice(0, HOPS_MAX).entries()) {
    const at = RouteValue.hops + i * Hop.octets
    if (mac !== undefined) value.fill(0, at + Hop.mac, at + Hop.tags).set(mac, at + Hop.mac)
    if (tags === 'any') value.fill(0, at + Hop.tags, at + Hop.octets)
    else value.writeInt32LE(tags, at + Hop.tags)
  }
  return value.toString('hex')
}

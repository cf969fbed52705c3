import { createHash } from 'node:crypto'
import { constants } from 'node:os'
import type { Address, Prefix } from '@windrose/ip'
import * as linux from '../../../sockets/linux.ts'
import { SocketError } from '../../../sockets/udp-socket.ts'
import { PROTOCOL_UDP } from '../frame.ts'
import {
  type Attributes,
  attributeNumber,
  type Netlink,
  type NetlinkObject,
  readAttributes,
  splitParts,
} from './netlink.ts'

/** The prefixes by which routes and rules tell packets apart, in all tables. */
export interface RoutingPrefixes {
  readonly destinations: readonly Prefix[]
  readonly sources: readonly Prefix[]
  /** A digest that changes with any route or rule. */
  readonly digest: string
}

/** Where a route sends packets: the index of an interface, and a router unless the destination is on that link. */
export interface NextHop {
  readonly link: number
  readonly gateway: Address | undefined
}

/** An entry of ARP or neighbour discovery that has a MAC address. */
export interface Neighbour {
  readonly link: number
  readonly address: Address
  readonly mac: Uint8Array
  /** Whether the kernel has not used it lately, and so would not notice that it is gone. */
  readonly isStale: boolean
}

/** A key that tells neighbours and routers apart. */
export function neighbourKey(link: number, address: Address): string {
  return `${link} ${address.join()}`
}

/** Lists the prefixes of all routes and rules. Undefined if there are more than `limit`; then the socket is of no more use. */
export function listRoutingPrefixes(netlink: Netlink, limit: number): RoutingPrefixes | undefined {
  const rules = listRules(netlink, limit + 1)
  if (rules.length > limit) return undefined
  const routes = netlink.list(GET_ROUTE, limit + 1)
  if (routes.length > limit) return undefined
  const objects = [...rules, ...routes].filter(({ header }) => IP_FAMILIES.includes(header[0]!))
  const digest = createHash('sha256')
  for (const { header, attributes } of objects) {
    digest.update(
      Buffer.concat([header, ...[...attributes].flatMap(([type, value]) => (type === Attribute.timers ? [] : value))]),
    )
  }
  // Routes and rules agree in these fields.
  const prefixes = (type: number, lengthAt: number): Prefix[] =>
    objects.flatMap(({ header, attributes }) => {
      const address = attributes.get(type)
      return address === undefined ? [] : { address, length: header[lengthAt]! }
    })
  return {
    destinations: prefixes(Attribute.destination, Header.destinationLength),
    sources: prefixes(Attribute.source, Header.sourceLength),
    digest: digest.digest('hex'),
  }
}

function listRules(netlink: Netlink, limit: number): NetlinkObject[] {
  try {
    return netlink.list(GET_RULE, limit)
  } catch (error) {
    // A kernel without policy routing.
    if (error instanceof SocketError && error.errno === constants.errno.EOPNOTSUPP) return []
    throw error
  }
}

/**
 * Asks the kernel which next hops it has for a datagram from our address and port, so rules, tables and metrics count as they do
 * for a socket. Undefined if there is no route; empty if the route is not a plain one, such as a blackhole.
 */
export function lookUpRoute(netlink: Netlink, from: Address, port: number, to: Address): NextHop[] | undefined {
  const header = Buffer.alloc(GET_ROUTE.headerOctets)
  header.set([to.length === 4 ? linux.AF_INET : linux.AF_INET6, 8 * to.length, 8 * from.length])
  header.writeUInt32LE(RTM_F_FIB_MATCH, Header.flags)
  const attributes = new Map([
    [Attribute.destination, Buffer.from(to)],
    [Attribute.source, Buffer.from(from)],
    [Attribute.protocol, Buffer.of(PROTOCOL_UDP)],
    [Attribute.sourcePort, Buffer.of(port >> 8, port)],
  ])
  try {
    const route = netlink.get(GET_ROUTE, { header, attributes })
    return route === undefined ? [] : readNextHops(route)
  } catch (error) {
    if (!(error instanceof SocketError)) throw error
    return error.errno === constants.errno.ENETUNREACH ? undefined : []
  }
}

/** Reads a struct rtmsg and its attributes. Leaves out next hops that are down, or that wrap packets in MPLS or the like. */
export function readNextHops({ header, attributes }: NetlinkObject): NextHop[] {
  if (header[Header.type] !== RTN_UNICAST) return []
  const hop = (link: number, flags: number, more: Attributes): NextHop[] => {
    if ((flags & DOWN_BITS) !== 0 || more.has(Attribute.encapsulation)) return []
    // A struct rtvia has a family before the address: an IPv4 route may have an IPv6 router.
    return [{ link, gateway: more.get(Attribute.gateway) ?? more.get(Attribute.via)?.subarray(2) }]
  }
  const several = attributes.get(Attribute.multipath)
  if (several === undefined)
    return hop(attributeNumber(attributes.get(Attribute.link)), header[Header.flags]!, attributes)
  // Each is a struct rtnexthop.
  return splitParts(several, 8, 2).flatMap((part) =>
    hop(part.readUInt32LE(4), part[2]!, readAttributes(part.subarray(8))),
  )
}

/** Lists about `limit` neighbours at most; with that many, the socket is of no more use. */
export function listNeighbours(netlink: Netlink, limit: number): Neighbour[] {
  return netlink.list(GET_NEIGHBOUR, limit).flatMap(({ header, attributes }) => {
    const address = attributes.get(NDA_DST)
    const mac = attributes.get(NDA_LLADDR)
    if (address === undefined || mac?.length !== 6) return []
    return { link: header.readUInt32LE(4), address, mac, isStale: (header.readUInt16LE(8) & NUD_STALE) !== 0 }
  })
}

const GET_ROUTE = { type: 26, headerOctets: 12 } as const
const GET_NEIGHBOUR = { type: 30, headerOctets: 12 } as const
const GET_RULE = { type: 34, headerOctets: 12 } as const
const IP_FAMILIES: readonly number[] = [linux.AF_INET, linux.AF_INET6]
const Header = { destinationLength: 1, sourceLength: 2, type: 7, flags: 8 } as const
const Attribute = {
  destination: 1,
  source: 2,
  link: 4,
  gateway: 5,
  multipath: 9,
  timers: 12,
  via: 18,
  encapsulation: 22,
  protocol: 27,
  sourcePort: 28,
} as const
const RTN_UNICAST = 1
/** Asks for the whole route, not for the one next hop of this flow. */
const RTM_F_FIB_MATCH = 0x2000
/** RTNH_F_DEAD and RTNH_F_LINKDOWN. */
const DOWN_BITS = 0x11
const NDA_DST = 1
const NDA_LLADDR = 2
const NUD_STALE = 4

import { embeddedIpv4, findClass, findLeaf, findScope, leafNumber } from '@windrose/ip'
import { type ClientMap, SPECIAL_CLASS } from '@windrose/steering'
import type { Exchange } from '../exchange.ts'

/** The client as steering sees it. One per thread, overwritten by each query. */
export class SteeredClient {
  /** Index into the client map's classes. */
  clientClass = 0
  /** Prefix length for which the class is valid, in the address family of the client subnet. */
  scope = 0
  /** The IPv4 address embedded in an IPv6 address. */
  readonly embedded: Uint8Array = new Uint8Array(4)
}

/**
 * Finds the client's class by the client subnet of the query (RFC 7871 7.2.1), or by the resolver's address if there is none.
 *
 * A special-purpose subnet without an entry in `geo.networks` has no location: the resolver's location is used, with the scope of
 * the special-purpose space around the subnet. A subnet of length 0 counts as none and gets scope 0. Any other subnet gets at least
 * scope 1, even if one leaf covers its whole address family: scope 0 would make the answer valid for all clients of both
 * families.
 */
export function identifyClient(exchange: Exchange, map: ClientMap, client: SteeredClient): void {
  const { query } = exchange
  let scope = 0
  if (query.bySubnet) {
    classifyAddress(client, query.subnetAddress, query.subnetFamily === 1 ? 4 : 6, map)
    if (client.scope === 0) client.scope = 1
    if (client.clientClass !== SPECIAL_CLASS) return
    scope = client.scope
  }
  const { source, family } = exchange
  const isEmbedded = family === 6 && embeddedIpv4(source, 0, client.embedded) > 0
  const found = isEmbedded ? findClass(map, client.embedded, 4) : findClass(map, source, family)
  client.clientClass = found === SPECIAL_CLASS ? 0 : found
  client.scope = scope
}

/** Looks an address up. An IPv6 address with an embedded IPv4 address is looked up as that IPv4 address. */
export function classifyAddress(client: SteeredClient, octets: Uint8Array, family: 4 | 6, map: ClientMap): void {
  const embedded = family === 6 ? embeddedIpv4(octets, 0, client.embedded) : 0
  const address = embedded > 0 ? client.embedded : octets
  const version = embedded > 0 ? 4 : family
  const leaf = findLeaf(map.world, address, 0, version)
  client.clientClass = map.classOf[leafNumber(leaf)]!
  client.scope = embedded + findScope(map, leaf, address, version)
  if (family === 6 && embedded === 0) client.scope = scopeOutsideEmbeddings(octets, client.scope)
}

/**
 * The shortest scope, at least `scope`, for which the prefix of this IPv6 address contains no address with an embedded IPv4
 * address. Those clients are looked up by their IPv4 address, so they may need another answer. The address itself must have no
 * embedded IPv4 address. The prefixes are those of `embeddedIpv4`.
 */
function scopeOutsideEmbeddings(octets: Uint8Array, scope: number): number {
  // Almost all addresses differ from those prefixes in their first 16 bits.
  if (scope >= 16 && !mayEmbed((octets[0]! << 8) | octets[1]!)) return scope
  const first = word(octets, 0)
  let least = scope
  least = Math.max(least, 1 + Math.clz32(first ^ SIX_TO_FOUR))
  least = Math.max(least, 1 + Math.clz32(first ^ TEREDO))
  least = Math.max(least, 1 + (first === NAT64 ? 32 + sharedTail(octets, 0) : Math.clz32(first ^ NAT64)))
  return Math.max(least, 1 + (first === 0 ? 32 + sharedTail(octets, MAPPED_THIRD) : Math.clz32(first)))
}

/** Number of leading bits of the second and third word that match a 96-bit prefix whose second word is 0. */
function sharedTail(octets: Uint8Array, third: number): number {
  const second = word(octets, 4)
  return second === 0 ? 32 + Math.clz32(word(octets, 8) ^ third) : Math.clz32(second)
}

function word(octets: Uint8Array, at: number): number {
  return (octets[at]! << 24) | (octets[at + 1]! << 16) | (octets[at + 2]! << 8) | octets[at + 3]!
}

/** First words: 2002::/16, 2001::/32, 64:ff9b::/96. */
const SIX_TO_FOUR = 0x20020000
const TEREDO = 0x20010000
const NAT64 = 0x0064ff9b
/** Third word of ::ffff:0:0/96. */
const MAPPED_THIRD = 0x0000ffff

/** Whether these 16 bits start a prefix of addresses with embedded IPv4 addresses. */
function mayEmbed(half: number): boolean {
  return half === SIX_TO_FOUR >>> 16 || half === TEREDO >>> 16 || half === NAT64 >>> 16 || half === 0
}

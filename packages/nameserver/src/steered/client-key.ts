import type { Prefix } from '@windrose/ip'
import { maskAddress } from '@windrose/ip'
import { BUCKETS, bucketOf, mixHash } from '@windrose/steering'
import { hashName } from '@windrose/zone'
import type { Exchange } from '../exchange.ts'
import type { Query } from '../wire/query.ts'

/**
 * The network that identifies a client when answers are picked by client: the client subnet of the query, otherwise the
 * resolver's address, cut to /24 (IPv4) or /56 (IPv6). A client whose last bits change keeps its answer, and a longer prefix
 * would identify a person.
 *
 * An IPv6 address with an embedded IPv4 address is treated as IPv6.
 */
const KEY_BITS = { ipv4: 24, ipv6: 56 } as const

/** The client's bucket under the seed of a service (`bucketSeed`). Allocates nothing. */
export function clientBucket(exchange: Exchange, seed: number, buckets: number = BUCKETS): number {
  const { query } = exchange
  // Bits after the source prefix length are zero, so leaving out whole octets is enough to mask the subnet.
  const { bySubnet } = query
  const octets = bySubnet ? query.subnetAddress : exchange.source
  const first = (octets[0]! << 24) | (octets[1]! << 16) | (octets[2]! << 8)
  if (bySubnet ? query.subnetFamily === 1 : exchange.family === 4) return bucketOf(seed, first, 0, buckets)
  return bucketOf(seed, first | octets[3]!, (octets[4]! << 24) | (octets[5]! << 16) | (octets[6]! << 8), buckets)
}

/**
 * A draw for the clients of a full site, as a 32-bit integer: the same for all types of a name that a client asks for within 4
 * seconds, on any server. So A and AAAA lead to one site, and the clients of a resolver still get new draws all the time.
 */
export function sharedDraw(exchange: Exchange, service: number, seconds: number): number {
  const { view, start, length } = exchange.query.qname
  const seed = mixHash(hashName(view, start, length) ^ mixHash(seconds >> 2) ^ service)
  return (clientBucket(exchange, seed) << 20) | (seed >>> 12)
}

/**
 * Prefix length for which the bucket is valid, even if the query names a shorter subnet: other clients inside that subnet may
 * have other buckets (RFC 7871 7.2.1). 0 if the query has no subnet or one of length 0: the resolver then counts as the client
 * (7.1.2).
 */
export function clientKeyScope(query: Query): number {
  if (!query.bySubnet) return 0
  return query.subnetFamily === 1 ? KEY_BITS.ipv4 : KEY_BITS.ipv6
}

/** Returns the network that identifies the client of a query, as a prefix for `explain`. */
export function clientKey({ query, source, family }: Exchange): Prefix {
  const { bySubnet } = query
  const isIpv4 = bySubnet ? query.subnetFamily === 1 : family === 4
  const length = isIpv4 ? KEY_BITS.ipv4 : KEY_BITS.ipv6
  return { address: maskAddress((bySubnet ? query.subnetAddress : source).slice(0, isIpv4 ? 4 : 16), length), length }
}

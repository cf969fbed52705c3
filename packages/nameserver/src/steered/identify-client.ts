import { embeddedIpv4, findLeaf, leafClass, leafLength } from '@windrose/ip'
import { type ClientMap, SPECIAL_CLASS } from '@windrose/steering'
import type { Exchange } from '../exchange.ts'
import { scopeOutsideEmbeddings } from './embedding-scope.ts'

/** The client as steering sees it. One per thread, overwritten by each query. */
export class Client {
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
 * the trie leaf that contains the subnet. A subnet of length 0 counts as none and gets scope 0. Any other subnet gets at least
 * scope 1, even if one leaf covers its whole address family: scope 0 would make the answer valid for all clients of both
 * families.
 */
export function identifyClient(exchange: Exchange, map: ClientMap, client: Client): void {
  const { query } = exchange
  let scope = 0
  if (query.bySubnet) {
    placeClient(client, query.subnetAddress, query.subnetFamily === 1 ? 4 : 6, map)
    if (client.scope === 0) client.scope = 1
    if (client.clientClass !== SPECIAL_CLASS) return
    scope = client.scope
  }
  placeClient(client, exchange.source, exchange.family, map)
  if (client.clientClass === SPECIAL_CLASS) client.clientClass = 0
  client.scope = scope
}

/** Looks an address up. An IPv6 address with an embedded IPv4 address is looked up as that IPv4 address. */
export function placeClient(client: Client, octets: Uint8Array, family: 4 | 6, map: ClientMap): void {
  const embedded = family === 6 ? embeddedIpv4(octets, 0, client.embedded) : 0
  const leaf = embedded > 0 ? findLeaf(map.trie, client.embedded, 0, 4) : findLeaf(map.trie, octets, 0, family)
  client.clientClass = leafClass(leaf)
  client.scope = embedded + leafLength(leaf)
  if (family === 6 && embedded === 0) client.scope = scopeOutsideEmbeddings(octets, client.scope)
}

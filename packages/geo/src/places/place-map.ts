import { createHash } from 'node:crypto'
import { BinaryTrie, type TrieRoots } from '@windrose/ip'
import { type NamedAreas, NO_AREAS } from '../areas/named-areas.ts'
import type { Database } from '../mmdb/database.ts'
import { METADATA_MARKER } from '../mmdb/search-tree.ts'
import { walkSearchTree } from '../mmdb/walk-search-tree.ts'
import { mergeTries } from '../overlay.ts'
import { mapNetworks, type NetworkMap } from './network-map.ts'
import { PlaceTable } from './place-table.ts'

/**
 * The locations of all clients, as far as the databases know them: a place number for each address.
 *
 * It is made once for a set of databases; every client map is compiled from it.
 */
export interface PlaceMap extends TrieRoots {
  /** The trie of places. A leaf is a place number; 0 stands for an unknown place. */
  readonly trie: BinaryTrie
  readonly places: PlaceTable
  /** A hash of what the databases say, whatever their paths and times. */
  readonly hash: string
  /** The networks of the AS numbers that areas name; undefined if they name none. */
  readonly networks: NetworkMap | undefined
}

/**
 * Walks the databases and merges them: the first one that can place an address decides.
 *
 * `named` has the areas of the maps that will be compiled. Of other data, only the point and the country of a place are kept.
 *
 * Throws an Error with a one-line message if the search tree of a file is damaged.
 */
export function mapPlaces(databases: readonly Database[], named: NamedAreas = NO_AREAS): PlaceMap {
  const trie = new BinaryTrie(databases.reduce((nodes, { tree }) => nodes + tree.nodeCount, 1024))
  const places = new PlaceTable(named)
  const rank = (place: number): number => (place === 0 ? 0 : places.hasPoint(place) ? 2 : 1)
  let ipv4 = 0
  let ipv6 = 0
  for (const database of databases) {
    if (database.schema.precision === 'asn') continue
    const roots = walkSearchTree(database, places.reader(database), trie)
    ipv4 = mergeTries(trie, ipv4, roots.ipv4, rank)
    ipv6 = mergeTries(trie, ipv6, roots.ipv6, rank)
  }
  const networks = named.asns.length === 0 ? undefined : mapNetworks(databases, named.asns)
  return { trie, places, networks, ipv4, ipv6, hash: hashDatabases(databases) }
}

function hashDatabases(databases: readonly Database[]): string {
  const hash = createHash('sha256')
  for (const { octets } of databases.map(({ tree }) => tree)) {
    hash.update(
      octets.subarray(0, Buffer.from(octets.buffer, octets.byteOffset, octets.length).lastIndexOf(METADATA_MARKER)),
    )
  }
  return hash.digest('base64url')
}

import { BinaryTrie } from '@windrose/ip'
import type { Database } from '../mmdb/database.ts'
import { FieldReader } from '../mmdb/field-reader.ts'
import { memoizeRecords } from '../mmdb/record-numbers.ts'
import { dataOffset } from '../mmdb/search-tree.ts'
import { walkSearchTree } from '../mmdb/walk-search-tree.ts'
import type { NumberedSpace } from '../mmdb/walk-together.ts'
import { mergeTries } from '../overlay.ts'
import { readAsn } from './network-map.ts'
import { compileField, firstString } from './region-table.ts'

/** The network of each address, for sums over the whole address space, in which every network counts. */
export interface AllNetworks extends NumberedSpace {
  /** The network for each leaf of the trie; number 0 stands for unknown networks. */
  readonly list: readonly AutonomousSystem[]
}

/** An autonomous system: its number and its owner. */
export interface AutonomousSystem {
  readonly asn: number
  /** The name in the first of its records, in the order of addresses; empty if that has no name. */
  readonly organisation: string
}

const NO_NETWORK: AutonomousSystem = { asn: 0, organisation: '' }

/**
 * Walks the databases that have AS numbers: the first one that has an address decides. Undefined if none of them has AS numbers.
 * Throws the same errors as mapPlaces.
 */
export function mapAllNetworks(databases: readonly Database[]): AllNetworks | undefined {
  const knowing = databases.filter(({ schema }) => schema.fields.asn.length > 0)
  if (knowing.length === 0) return undefined
  const trie = new BinaryTrie(1 << 16)
  const list: AutonomousSystem[] = [NO_NETWORK]
  const numbers = new Map<number, number>()
  const rank = (leaf: number): number => (leaf === 0 ? 0 : 2)
  let ipv4 = 0
  let ipv6 = 0
  for (const database of knowing) {
    const roots = walkSearchTree(database, readNetworks(database, list, numbers), trie)
    ipv4 = mergeTries(trie, ipv4, roots.ipv4, rank)
    ipv6 = mergeTries(trie, ipv6, roots.ipv6, rank)
  }
  return { trie, list, ipv4, ipv6 }
}

function readNetworks(
  { tree, schema }: Database,
  list: AutonomousSystem[],
  numbers: Map<number, number>,
): (record: number) => number {
  const fields = new FieldReader(tree)
  const asns = compileField(schema, 'asn')
  const names = compileField(schema, 'organisation')
  return memoizeRecords((record) => {
    const offset = dataOffset(tree, record)
    const asn = readAsn(fields, offset, asns)
    if (asn === undefined) return 0
    const known = numbers.get(asn)
    if (known !== undefined) return known
    numbers.set(asn, list.length)
    return list.push({ asn, organisation: firstString(fields, offset, names) }) - 1
  })
}

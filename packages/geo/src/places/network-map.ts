import { BinaryTrie, type TrieRoots } from '@windrose/ip'
import type { Database } from '../mmdb/database.ts'
import { type CompiledPath, FieldReader } from '../mmdb/field-reader.ts'
import { memoizeRecords } from '../mmdb/record-numbers.ts'
import { toAsn } from '../mmdb/schema.ts'
import { dataOffset } from '../mmdb/search-tree.ts'
import { walkSearchTree } from '../mmdb/walk-search-tree.ts'
import { mergeTries } from '../overlay.ts'
import { compileField } from './region-table.ts'

/** The networks of addresses, for the AS numbers that areas name. */
export interface NetworkMap extends TrieRoots {
  /** The trie of networks. A leaf is 1 + the index of an AS number, or 0 for all other networks. */
  readonly trie: BinaryTrie
  readonly asns: readonly number[]
}

/** Walks the databases that have AS numbers: the first one that has an address decides. Throws the same errors as mapPlaces. */
export function mapNetworks(databases: readonly Database[], asns: readonly number[]): NetworkMap {
  const walked = new BinaryTrie(1 << 16)
  const indexes = new Map(asns.map((asn, index) => [asn, index]))
  const rank = (leaf: number): number => (leaf === 0 ? 0 : 2)
  let ipv4 = 0
  let ipv6 = 0
  for (const database of databases) {
    if (database.schema.fields.asn.length === 0) continue
    const roots = walkSearchTree(database, readNetworks(database, indexes), walked)
    ipv4 = mergeTries(walked, ipv4, roots.ipv4, rank)
    ipv6 = mergeTries(walked, ipv6, roots.ipv6, rank)
  }
  const trie = new BinaryTrie()
  const numbers = Int32Array.from([0, 0, ...asns.keys()], (index, leaf) => (leaf < FIRST_NAMED ? 0 : index + 1))
  return { trie, asns, ...walked.copyLeaves({ ipv4, ipv6 }, numbers, trie) }
}

/** The leaf for an AS that no area names. It differs from no AS during the walk, because the next database is then not asked. */
const UNNAMED = 1
const FIRST_NAMED = 2

function readNetworks(database: Database, indexes: ReadonlyMap<number, number>): (record: number) => number {
  const { tree, schema } = database
  const fields = new FieldReader(tree)
  const paths = compileField(schema, 'asn')
  return memoizeRecords((record) => {
    const asn = readAsn(fields, dataOffset(tree, record), paths)
    if (asn === undefined) return 0
    const index = indexes.get(asn)
    return index === undefined ? UNNAMED : FIRST_NAMED + index
  })
}

/** The AS number in the data at an offset; undefined if there is none. */
export function readAsn(fields: FieldReader, offset: number, paths: readonly CompiledPath[]): number | undefined {
  for (const path of paths) {
    const number = fields.number(offset, path)
    const asn = Number.isNaN(number) ? toAsn(fields.string(offset, path)) : number
    if (Number.isInteger(asn)) return asn
  }
  return undefined
}

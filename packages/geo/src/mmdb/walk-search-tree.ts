import type { BinaryTrie, TrieRoots } from '@windrose/ip'
import type { Database } from './database.ts'
import { afterZeros, ipv4Start, readTreeRecord, type SearchTree } from './search-tree.ts'

/**
 * The longest prefixes that a client map tells apart. Longer prefixes of a database are merged into these: resolvers do not cache by longer
 * ones, and no database is reliable below.
 */
const COARSEST = { ipv4: 24, ipv6: 56 } as const

/** The most levels of a subtree that has several parents in a reduced database. The limit bounds later walks of the trie. */
export const SHARED_HEIGHT_MAX = 6

/**
 * Copies a database's search tree into a binary trie of place numbers, one trie for each address family.
 *
 * `placeOf` gives the place of a record. If a database distinguishes addresses inside one /24 or /56, the whole prefix gets the
 * place that covers most of it; at equal size the first one. Addresses without a place do not count.
 *
 * In an IPv6 tree, the IPv4 tree is below ::/96, and other prefixes may point to it (::ffff:0:0/96, 2002::/16). It is walked
 * once, for IPv4, and has no places for IPv6: an IPv6 address that contains an IPv4 address is looked up by that one.
 *
 * Throws an Error with a one-line message if the tree is damaged.
 */
export function walkSearchTree(database: Database, placeOf: (record: number) => number, trie: BinaryTrie): TrieRoots {
  const { tree } = database
  const start = ipv4Start(tree)
  // A tree may have a single record, or none, for all of IPv4. Then there are no aliases to recognise.
  const alias = start < tree.nodeCount ? start : -1
  const walk = new Walk(database, placeOf, trie)
  try {
    const ipv4 = walk.from(start, { bits: 32, coarsest: COARSEST.ipv4, alias: -1 })
    if (tree.ipVersion === 4) return { ipv4, ipv6: 0 }
    // A reduced database has nothing but the path to the IPv4 tree in ::/3.
    const skipped = database.schema.hasCells ? afterZeros(tree, 3) : alias
    const ipv6 = walk.from(0, { bits: 128, coarsest: COARSEST.ipv6, alias: skipped < tree.nodeCount ? skipped : -1 })
    return { ipv4, ipv6 }
  } catch (error) {
    throw new Error(`geo database ${database.path}: ${(error as Error).message}; download it again`)
  }
}

class Walk {
  readonly #tree: SearchTree
  readonly #placeOf: (record: number) => number
  readonly #trie: BinaryTrie
  #bits = 0
  #coarsest = 0
  #alias = -1
  /** Limits the walk to the number of nodes: a damaged file could contain a loop. */
  #visitsLeft: number
  readonly #mixture: Mixture = new Mixture()
  /** For a reduced database, by node: the levels of its subtree (0 until it is walked), and its reference in the trie. */
  readonly #heights: Uint8Array | undefined
  readonly #copies: Int32Array

  constructor({ tree, schema }: Database, placeOf: (record: number) => number, trie: BinaryTrie) {
    this.#tree = tree
    this.#placeOf = placeOf
    this.#trie = trie
    this.#visitsLeft = tree.nodeCount * 2
    this.#heights = schema.hasCells ? new Uint8Array(tree.nodeCount) : undefined
    this.#copies = new Int32Array(schema.hasCells ? tree.nodeCount : 0)
  }

  from(record: number, family: { bits: number; coarsest: number; alias: number }): number {
    this.#bits = family.bits
    this.#coarsest = family.coarsest
    this.#alias = family.alias
    return this.#heights === undefined ? this.#walk(record, 0) : this.#walkShared(record, 0, this.#heights)
  }

  /** Walks a shared subtree once, and shares it in the trie too. A reduced database has no prefix that must be merged. */
  #walkShared(record: number, depth: number, heights: Uint8Array): number {
    if (record >= heights.length || record === this.#alias) return this.#leaf(record)
    const height = heights[record]!
    if (depth + Math.max(height, 1) > this.#coarsest || height > SHARED_HEIGHT_MAX) throw new Error(DAMAGED)
    if (height > 0) return this.#copies[record]!
    const zero = readTreeRecord(this.#tree, record, 0)
    const oneRecord = readTreeRecord(this.#tree, record, 1)
    const copy = this.#trie.join(
      this.#walkShared(zero, depth + 1, heights),
      this.#walkShared(oneRecord, depth + 1, heights),
    )
    this.#copies[record] = copy
    heights[record] =
      1 + Math.max(zero < heights.length ? heights[zero]! : 0, oneRecord < heights.length ? heights[oneRecord]! : 0)
    return copy
  }

  #walk(record: number, depth: number): number {
    if (record >= this.#tree.nodeCount || record === this.#alias) return this.#leaf(record)
    if (depth === this.#coarsest) return this.#coarsen(record)
    this.#visit(depth)
    const zero = this.#walk(readTreeRecord(this.#tree, record, 0), depth + 1)
    return this.#trie.join(zero, this.#walk(readTreeRecord(this.#tree, record, 1), depth + 1))
  }

  #leaf(record: number): number {
    return record === this.#tree.nodeCount || record === this.#alias ? 0 : this.#placeOf(record)
  }

  #coarsen(record: number): number {
    this.#mixture.clear()
    this.#measure(record, this.#coarsest, 1)
    return this.#mixture.largest()
  }

  #measure(record: number, depth: number, share: number): void {
    if (record >= this.#tree.nodeCount || record === this.#alias) {
      const place = this.#leaf(record)
      if (place !== 0) this.#mixture.add(place, share)
      return
    }
    this.#visit(depth)
    this.#measure(readTreeRecord(this.#tree, record, 0), depth + 1, share / 2)
    this.#measure(readTreeRecord(this.#tree, record, 1), depth + 1, share / 2)
  }

  #visit(depth: number): void {
    if (depth >= this.#bits || this.#visitsLeft-- === 0) throw new Error(DAMAGED)
  }
}

const DAMAGED = 'the search tree is damaged'

/** The places inside one merged prefix, in the order of addresses, with the share that each covers. */
class Mixture {
  readonly #places: number[] = []
  readonly #shares: number[] = []

  clear(): void {
    this.#places.length = 0
    this.#shares.length = 0
  }

  add(place: number, share: number): void {
    const at = this.#places.indexOf(place)
    if (at < 0) {
      this.#places.push(place)
      this.#shares.push(share)
    } else {
      this.#shares[at] = this.#shares[at]! + share
    }
  }

  /** The place with the largest share, the first one at equal size; 0 if there is none. */
  largest(): number {
    let best = 0
    for (let i = 1; i < this.#shares.length; i++) if (this.#shares[i]! > this.#shares[best]!) best = i
    return this.#places[best] ?? 0
  }
}

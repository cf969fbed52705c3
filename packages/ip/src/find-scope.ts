import { BLOCK_LEAVES_MAX, DIVIDED, LIST_END } from './build-surroundings.ts'
import { entryAt, findLeaf, firstEntry, leafLength, leafNumber, NODE_FLAG } from './prefix-trie.ts'

/** A prefix trie, and the class of each number in its leaves. Many tables can share one trie. */
export interface ClassTable {
  readonly world: Uint32Array
  /** The result of `buildSurroundings`. It may be empty if no two numbers have the same class. */
  readonly surroundings: Uint32Array
  readonly classOf: Uint32Array
}

/** The class of an address. */
export function findClass(
  { world, classOf }: Omit<ClassTable, 'surroundings'>,
  octets: Uint8Array,
  family: 4 | 6,
): number {
  return classOf[leafNumber(findLeaf(world, octets, 0, family))]!
}

/** The position of the list for an address in `surroundings`, which must not be empty. */
export function findList(surroundings: Uint32Array, octets: Uint8Array, start: number, family: 4 | 6): number {
  return surroundings[surroundings.length - 1]! + leafNumber(findLeaf(surroundings, octets, start, family))
}

/**
 * The length of the widest prefix around an address in which all leaves have the class of its own `leaf`.
 * This is the scope of an EDNS client subnet (RFC 7871 section 7.2.1).
 *
 * The prefix doubles until its new half has another class, or until it would take too long to find that out. Both depend on the
 * prefix alone, so all its addresses get the same scope, and scopes never overlap. See
 * docs/decisions/one-map-of-the-world.md.
 */
export function findScope(table: ClassTable, leaf: number, octets: Uint8Array, family: 4 | 6): number {
  const { world, surroundings, classOf } = table
  if (surroundings.length === 0) return leafLength(leaf)
  const wanted = classOf[leafNumber(leaf)]!
  let at = findList(surroundings, octets, 0, family)
  let word = surroundings[at]!
  while (leafNumber(word) !== LIST_END && classOf[leafNumber(word)] === wanted) word = surroundings[++at]!
  const length = leafLength(word)
  if (length !== DIVIDED) return length
  return widenInNode(world, classOf, wanted, octets, 2, firstEntry(world, octets, 0, family)) & 0xff
}

/**
 * Widens the prefix within the entry that the first `position` octets lead to. Returns its length in the low octet, and above
 * that how many more leaves it may have.
 */
function widenInNode(
  words: Uint32Array,
  classOf: Uint32Array,
  wanted: number,
  octets: Uint8Array,
  position: number,
  entry: number,
): number {
  if (entry >= 0 || position === 16) return ((BLOCK_LEAVES_MAX - 1) << 8) | leafLength(entry)
  const node = entry & ~NODE_FLAG
  const octet = octets[position]!
  let low = entryAt(words, node, octet)
  let high = low
  const widened = widenInNode(words, classOf, wanted, octets, position + 1, words[low]! | 0)
  let length = widened & 0xff
  let left = widened >> 8
  const bottom = 8 * position + 8
  for (; length > bottom - 8 && length <= bottom; length--) {
    const size = 1 << (bottom - length)
    const first = (octet & -size) ^ size
    if (first < octet) {
      const end = low - 1
      low = entryAt(words, node, first)
      left = countDown(words, classOf, wanted, low, end, position, left)
    } else {
      const start = high + 1
      high = entryAt(words, node, first + size - 1)
      left = countDown(words, classOf, wanted, start, high, position, left)
    }
    if (left < 0) return length
  }
  return (left << 8) | length
}

/**
 * Subtracts the leaves below the entries from `first` to `last`, which are for the octet at `position`. The result is negative if
 * one of them has another class.
 */
function countDown(
  words: Uint32Array,
  classOf: Uint32Array,
  wanted: number,
  first: number,
  last: number,
  position: number,
  leaves: number,
): number {
  let left = leaves - (last - first + 1)
  for (let at = first; at <= last && left >= 0; at++) {
    const entry = words[at]! | 0
    if (entry < 0 && position < 15) {
      const node = entry & ~NODE_FLAG
      left = countDown(
        words,
        classOf,
        wanted,
        entryAt(words, node, 0),
        entryAt(words, node, 255),
        position + 1,
        left + 1,
      )
    } else if (classOf[leafNumber(entry)] !== wanted) return -1
  }
  return left
}

import { entryAt, findLeaf, firstEntry, leafLength, leafNumber, NODE_FLAG, TABLE_WORDS } from './prefix-trie.ts'

/** A prefix trie, and the class of each number in its leaves. Many tables can share one trie. */
export interface ClassTable {
  readonly world: Uint32Array
  readonly classOf: Uint32Array
}

export function findClass({ world, classOf }: ClassTable, octets: Uint8Array, family: 4 | 6): number {
  return classOf[leafNumber(findLeaf(world, octets, 0, family))]!
}

/** A query reads at most so many leaves to widen its scope. See docs/decisions/one-map-of-the-world.md. */
export const SCOPE_LEAVES_MAX = 192

/**
 * The length of the widest prefix around an address in which all leaves have the class `wanted`, which must be that of the address.
 * This is the scope of an EDNS client subnet (RFC 7871 section 7.2.1).
 *
 * The prefix doubles until its new half has another class, or until it would have more than SCOPE_LEAVES_MAX leaves. Both depend on
 * the prefix alone, so all its addresses get the same scope, and scopes never overlap.
 */
export function findScope(
  { world: words, classOf }: ClassTable,
  wanted: number,
  octets: Uint8Array,
  family: 4 | 6,
): number {
  const widened = widenInNode(words, classOf, wanted, octets, 2, firstEntry(words, octets, 0, family))
  const table = family === 4 ? 0 : TABLE_WORDS
  const index = (octets[0]! << 8) | octets[1]!
  let length = widened & 0xff
  let left = widened >> 8
  for (; length > 0 && length <= 16; length--) {
    const size = 1 << (16 - length)
    const first = table + ((index & -size) ^ size)
    for (let at = first; at < first + size; ) {
      const entry = words[at]! | 0
      left = countDown(words, classOf, wanted, at, at, 1, left)
      if (left < 0) return length
      at += entry < 0 ? 1 : 1 << (16 - leafLength(entry))
    }
  }
  return length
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
  if (entry >= 0 || position === 16) return ((SCOPE_LEAVES_MAX - 1) << 8) | leafLength(entry)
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

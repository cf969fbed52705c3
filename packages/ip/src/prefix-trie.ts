/**
 * Maps an address to the number of the longest prefix that contains it, and to the length of that prefix.
 *
 * This is a flat multibit trie in one Uint32Array, which may lie on shared memory. The first 16 bits index a table. Each further
 * octet leads to a node, which stores an entry only where its 256 entries change:
 *
 *   words 0 ..           IPv4 table, 65,536 entries
 *   words 65,536 ..      IPv6 table, 65,536 entries
 *   then nodes           8 words of bitmap: a bit is set where an entry differs from the one before it
 *                        2 words of counts: octet i is the number of bits set in the bitmap words before word i
 *                        one entry for each bit set
 *
 * An entry is a leaf, `length << 24 | number`, or the index of a node with the top bit set. Length 128 also sets the top bit, but
 * only entries for the last octet of an IPv6 address have it, and these are always leaves. An IPv4 address costs one load, and
 * two more for each octet needed after the second.
 *
 * The leaves are those of a binary trie with equal siblings merged. So the length is the shortest for which the whole prefix has
 * one number.
 */

/** Words in front of the nodes: the tables of both families. */
export const TABLE_WORDS = 0x10000

/** Marks an entry that is the index of a node. */
export const NODE_FLAG = 0x80000000

/** Words of a node in front of its entries. */
export const NODE_HEADER_WORDS = 10

/**
 * The leaf of the address whose octets start at `start`: four for family 4, sixteen for family 6.
 *
 * Read it with `leafNumber` and `leafLength`. It is a signed 32-bit integer, so that the engine never boxes it.
 */
export function findLeaf(words: Uint32Array, octets: Uint8Array, start: number, family: 4 | 6): number {
  const end = start + (family === 4 ? 4 : 16)
  let entry = firstEntry(words, octets, start, family)
  for (let position = start + 2; entry < 0 && position < end; position++) {
    entry = words[entryAt(words, entry & ~NODE_FLAG, octets[position]!)]! | 0
  }
  return entry
}

/** The position of a node's entry for an octet. */
export function entryAt(words: Uint32Array, node: number, octet: number): number {
  const word = octet >>> 5
  // All bits up to and including the octet's own. Shifting right by the complement avoids a shift by 32.
  const bits = words[node + word]! & (0xffffffff >>> (31 - (octet & 31)))
  const before = (words[node + 8 + (word >>> 2)]! >>> ((word & 3) << 3)) & 0xff
  return node + NODE_HEADER_WORDS - 1 + before + countBits(bits)
}

/** The first entry in the look-up of an address: a leaf, or a negative number that leads to a node. */
export function firstEntry(words: Uint32Array, octets: Uint8Array, start: number, family: 4 | 6): number {
  return words[(family === 4 ? 0 : TABLE_WORDS) + (octets[start]! << 8) + octets[start + 1]!]! | 0
}

/** Reads the node behind an entry, so that it is in the cache when it is needed. The result has no meaning. */
export function touchEntry(words: Uint32Array, entry: number): number {
  return entry < 0 ? words[entry & ~NODE_FLAG]! | 0 : 0
}

/** The number of a leaf, 24 bits. */
export function leafNumber(leaf: number): number {
  return leaf & 0xffffff
}

/** The length, in bits, of the merged prefix that a leaf stands for: 0 to 32, or 0 to 128. */
export function leafLength(leaf: number): number {
  return leaf >>> 24
}

/** Counts the set bits of a word by adding neighbours: JavaScript has no instruction for it. */
function countBits(word: number): number {
  let sum = (word - ((word >>> 1) & 0x55555555)) | 0
  sum = (sum & 0x33333333) + ((sum >>> 2) & 0x33333333)
  sum = (sum + (sum >>> 4)) & 0x0f0f0f0f
  return Math.imul(sum, 0x01010101) >>> 24
}

import type { BucketTable } from '@windrose/steering'

/*
 * A bucket table in 32-bit words: the number of its buckets, the bits of an entry (8, 16 or 32), and then the entries, the first in
 * the lowest bits.
 */
const TableWord = { buckets: 0, bits: 1, entries: 2 } as const

/** Returns the size of an encoded bucket table, in 32-bit words. */
export function bucketWords(buckets: BucketTable): number {
  return TableWord.entries + buckets.byteLength / 4
}

/** The number of buckets in the table at this position. */
export function countBuckets(words: Int32Array, table: number): number {
  return words[table + TableWord.buckets]!
}

/** The variant that a bucket maps to, in the table at this position. */
export function bucketVariant(words: Int32Array, table: number, bucket: number): number {
  const bits = words[table + TableWord.bits]!
  const at = bucket * bits
  return (words[table + TableWord.entries + (at >> 5)]! >> (at & 31)) & (-1 >>> (32 - bits))
}

/** Writes a table; returns its hash. */
export function writeBuckets(buckets: BucketTable, words: Int32Array, table: number): number {
  const bits = buckets.BYTES_PER_ELEMENT * 8
  words[table + TableWord.buckets] = buckets.length
  words[table + TableWord.bits] = bits
  let hash = 0
  for (let at = table + TableWord.entries, bucket = 0; bucket < buckets.length; at++) {
    let word = 0
    for (let shift = 0; shift < 32; shift += bits) word |= buckets[bucket++]! << shift
    words[at] = word
    hash = imul(hash ^ word, 0x01000193) ^ (hash >>> 15)
  }
  return hash
}

/** Whether two ranges of an array have the same words. */
export function equalWords(words: Int32Array, a: number, b: number, length: number): boolean {
  for (let i = 0; i < length; i++) if (words[a + i] !== words[b + i]) return false
  return true
}

const { imul } = Math

import type { BucketTable } from '../decision.ts'
import { mixHash } from '../mix-hash.ts'
import { tieBreakHash } from '../policies/tie-break.ts'

/** Number of buckets that clients are hashed into when answers are picked by client. A power of two. */
export const BUCKETS = 4096

/** The number of fine buckets. For large pools, each bucket is split into 64. Fine bucket `f` is a part of bucket `f >> 6`. */
export const FINE_BUCKETS = 262_144

/** Seed of a service's client hash: clients that share a bucket in one service are spread over buckets in another. */
export function bucketSeed(service: string): number {
  return tieBreakHash(service, 'clients') | 0
}

/**
 * The bucket of a client, 0 to `buckets` - 1: a hash of the service's seed and the first 64 bits of the masked address as
 * two integers. An IPv4 address is the first of them.
 */
export function bucketOf(seed: number, first: number, second: number, buckets: number = BUCKETS): number {
  return mixHash(mixHash(seed ^ first) ^ second) >>> (clz32(buckets) + 1)
}

/** By how many bits one of `buckets` buckets is shifted to get its position in a table that may be coarser. */
export function shiftTo(table: { readonly length: number }, buckets: number): number {
  return clz32(table.length) - clz32(buckets)
}

/** The smallest table for so many variants; undefined if there is nothing to choose. */
export function packBuckets(numbers: Uint32Array, variants: number): BucketTable | undefined {
  if (variants < 2) return undefined
  return variants <= 2 ** 8 ? new Uint8Array(numbers) : variants <= 2 ** 16 ? new Uint16Array(numbers) : numbers
}

const { clz32 } = Math

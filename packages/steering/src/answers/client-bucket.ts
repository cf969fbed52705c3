import { tieBreakHash } from '../policies/tie-break.ts'
import { mixHash } from './mix-hash.ts'

/** Number of buckets that clients are hashed into when answers are picked by client. A power of two. */
export const BUCKETS = 4096

const BUCKET_BITS = 12

/** Seed of a service's client hash: clients that share a bucket in one service are spread over buckets in another. */
export function bucketSeed(service: string): number {
  return tieBreakHash(service, 'clients') | 0
}

/**
 * The bucket of a client, 0 to BUCKETS - 1: a hash of the service's seed and the first 64 bits of the masked address as
 * two integers. An IPv4 address is the first of them.
 */
export function bucketOf(seed: number, first: number, second: number): number {
  return mixHash(mixHash(seed ^ first) ^ second) >>> (32 - BUCKET_BITS)
}

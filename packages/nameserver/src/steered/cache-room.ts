import { FEW, FINE_BUCKETS, type Service } from '@windrose/steering'
import { VARIANT_WORDS } from './cache-words.ts'

/** A size of the two stores of the answer cache. */
export interface CacheSize {
  readonly words: number
  readonly octets: number
}

/** The size without large pools. 8 MB hold over 100,000 variants of two IPv4 addresses. */
export const BASIC_CACHE_SIZE: CacheSize = { words: 4 << 20, octets: 8 << 20 }

/** How large the stores may grow. Large pools add room for their answers, so that these do not displace each other all the time. */
export function cacheSizeFor(services: readonly Service[]): CacheSize {
  let { words, octets } = BASIC_CACHE_SIZE
  for (const { pools, answers, steps } of services) {
    const count = pools.reduce((sum, { endpoints }) => sum + endpoints.length, 0)
    if (count <= FEW) continue
    // An answer with all addresses is a circle, which is stored twice.
    const records = count * VARIANTS_EACH * (Number.isFinite(answers) ? answers : 1)
    octets += records * RECORD_OCTETS
    words += records + count * VARIANTS_EACH * VARIANT_WORDS
    if (steps.at(-1)?.kind === 'consistent') words += Math.min(pools.length, Math.floor(count / FEW)) * TABLE_WORDS
  }
  return { words, octets }
}

/** The variants to make room for, for each endpoint of a large pool: two before a change, and two after it. */
const VARIANTS_EACH = 4
/** The length of an AAAA record. */
const RECORD_OCTETS = 28
/** The words of two bucket tables with 16 bits for each bucket. */
const TABLE_WORDS = FINE_BUCKETS

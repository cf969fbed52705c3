import { type BucketTable, FEW, type Variant } from '../decision.ts'
import { mixHash } from '../mix-hash.ts'
import { BUCKETS, FINE_BUCKETS, packBuckets, shiftTo } from './client-bucket.ts'
import type { Spread } from './fill-buckets.ts'
import { variantKey } from './variants.ts'

/** One of several sources of answers. */
export interface MixPart {
  /** Its share of the answers, above 0. The shares of all parts sum to 1. */
  readonly share: number
  readonly spread: Spread
}

/** The answer of a site without addresses of the family. */
export const NO_ADDRESS: Spread = { variants: [{ endpoints: [], share: 1 }], buckets: undefined }

/** Mixes the answers of all parts by the share of each part, for answers that are drawn. */
export function mixByDraw(parts: readonly MixPart[]): Spread {
  if (parts.length === 1) return parts[0]!.spread
  const merged = new Merged()
  for (const { share, spread } of parts) {
    for (const variant of spread.variants) merged.add(variant, variant.share * share)
  }
  return { variants: merged.variants, buckets: undefined }
}

/** Lists each answer once, with the sum of its shares. */
export function mergeVariants(variants: readonly Variant[]): readonly Variant[] {
  const merged = new Merged()
  for (const variant of variants) merged.add(variant, variant.share)
  return merged.variants
}

class Merged {
  readonly variants: (Variant & { share: number })[] = []
  readonly #positions = new Map<string, number>()

  /** Returns the position of the variant. */
  add(variant: Variant, share: number): number {
    const key = variantKey(variant)
    const position = this.#positions.getOrInsertComputed(key, () => this.variants.push({ ...variant, share: 0 }) - 1)
    this.variants[position]!.share += share
    return position
  }
}

/**
 * Mixes the answers of all parts, for answers that are picked by client. `partOf` gives the part of each of `buckets` buckets: a
 * position in `parts`.
 */
export function mixByClient(
  parts: readonly MixPart[],
  partOf: (bucket: number) => number,
  buckets: number = BUCKETS,
): Spread {
  if (parts.length === 1) return parts[0]!.spread
  const tables = parts.map(({ spread }) => numberBuckets(spread))
  const size = tables.reduce((max, { length }) => Math.max(max, length), buckets)
  // The variants of all parts are numbered in one row.
  const starts = [0]
  for (const { spread } of parts) starts.push(starts.at(-1)! + spread.variants.length)
  const counts = new Uint32Array(starts.at(-1)!)
  const numbers = new Uint32Array(size)
  const step = size / buckets
  for (let bucket = 0; bucket < buckets; bucket++) {
    const part = partOf(bucket)
    const table = tables[part]!
    const start = starts[part]!
    const shift = shiftTo(table, size)
    for (let at = bucket * step; at < (bucket + 1) * step; at++) {
      numbers[at] = start + table[at >> shift]!
      counts[numbers[at]!]!++
    }
  }
  const merged = new Merged()
  const positions = parts
    .flatMap(({ spread }) => spread.variants)
    .map((variant, number) => (counts[number] === 0 ? 0 : merged.add(variant, counts[number]! / size)))
  for (let at = 0; at < size; at++) numbers[at] = positions[numbers[at]!]!
  return { variants: merged.variants, buckets: packBuckets(numbers, merged.variants.length) }
}

/** The variant of each bucket. If a part has no table, each of its variants gets its share of the buckets. */
export function numberBuckets({ variants, buckets }: Spread): BucketTable {
  if (buckets !== undefined) return buckets
  if (variants.length > FEW) return numberFineBuckets(variants)
  const numbers = new Uint8Array(BUCKETS)
  if (variants.length === 1) return numbers
  for (let bucket = 0; bucket < BUCKETS; bucket++) {
    let left = (mixHash(bucket ^ SPREAD_SEED) >>> 0) / 2 ** 32
    let number = 0
    while (number < variants.length - 1 && left >= variants[number]!.share) left -= variants[number++]!.share
    numbers[bucket] = number
  }
  return numbers
}

/** Gives each variant its share of the fine buckets. Those of one variant are in neighbouring buckets, which `isMoved` splits evenly. */
function numberFineBuckets(variants: readonly Variant[]): BucketTable {
  const numbers = new Uint32Array(FINE_BUCKETS)
  const parts = FINE_BUCKETS / BUCKETS
  let number = 0
  let end = variants[0]!.share * FINE_BUCKETS
  for (let part = 0; part < parts; part++) {
    for (let bucket = 0; bucket < BUCKETS; bucket++) {
      const point = part * BUCKETS + bucket + 0.5
      while (end <= point && number < variants.length - 1) end += variants[++number]!.share * FINE_BUCKETS
      numbers[bucket * parts + part] = number
    }
  }
  return packBuckets(numbers, variants.length)!
}

const SPREAD_SEED = 0x51ed270b

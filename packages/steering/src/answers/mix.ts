import { VARIANTS_MAX, type Variant } from '../decision.ts'
import { BUCKETS } from './client-bucket.ts'
import type { Spread } from './fill-buckets.ts'
import { mixHash } from './mix-hash.ts'

/** One of several sources of answers. */
export interface MixPart {
  /** Above 0; the shares of all parts sum to 1. */
  readonly share: number
  readonly spread: Spread
}

/** Mixes the answers of all parts by the share of each part, for answers that are drawn. */
export function mixByDraw(parts: readonly MixPart[]): Spread {
  if (parts.length === 1) return parts[0]!.spread
  const merged = new Map<string, Variant & { share: number }>()
  for (const { share, spread } of parts) {
    for (const variant of spread.variants) {
      const key = variantKey(variant)
      const known = merged.get(key)
      if (known === undefined) merged.set(key, { ...variant, share: variant.share * share })
      else known.share += variant.share * share
    }
  }
  return { variants: thinOut([...merged.values()]), buckets: undefined }
}

/**
 * Mixes the answers of all parts, for answers that are picked by client. `partOf` gives the part of a bucket: a position in
 * `parts`.
 */
export function mixByClient(parts: readonly MixPart[], partOf: (bucket: number) => number): Spread {
  if (parts.length === 1) return parts[0]!.spread
  const numbers = parts.map(({ spread }) => numberBuckets(spread))
  const counts = parts.map(({ spread }) => new Uint32Array(spread.variants.length))
  const partsOfBuckets = new Uint8Array(BUCKETS)
  for (let bucket = 0; bucket < BUCKETS; bucket++) {
    const part = partOf(bucket)
    partsOfBuckets[bucket] = part
    counts[part]![numbers[part]![bucket]!]!++
  }
  const kept = keepVariants(parts, counts)
  const found = new Map<string, number>()
  const variants: Variant[] = []
  /** By part and number of its variant: the position among all variants. */
  const positions = parts.map(({ spread }, part) =>
    spread.variants.map((variant, number) => {
      if (!kept[part]!.includes(number)) return -1
      const position = found.get(variantKey(variant)) ?? variants.push(variant) - 1
      found.set(variantKey(variant), position)
      return position
    }),
  )
  const buckets = new Uint8Array(BUCKETS)
  const sizes = new Uint32Array(variants.length)
  for (let bucket = 0; bucket < BUCKETS; bucket++) {
    const part = partsOfBuckets[bucket]!
    const list = kept[part]!
    const own = positions[part]![numbers[part]![bucket]!]!
    const position = own >= 0 ? own : positions[part]![list[(mixHash(bucket) >>> 0) % list.length]!]!
    buckets[bucket] = position
    sizes[position]!++
  }
  return {
    variants: variants.map((variant, position) => ({ ...variant, share: sizes[position]! / BUCKETS })),
    buckets: variants.length > 1 ? buckets : undefined,
  }
}

/** The variant of each bucket. If a part has no table, each of its variants gets its share of the buckets, by hash. */
export function numberBuckets({ variants, buckets }: Spread): Uint8Array {
  if (buckets !== undefined) return buckets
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

/**
 * By part: the variants that stay if there are more than a decision holds. The ones with most clients stay, at least one per
 * part.
 */
function keepVariants(parts: readonly MixPart[], counts: readonly Uint32Array[]): readonly (readonly number[])[] {
  const used = parts.map((_, part) => [...counts[part]!.keys()].filter((number) => counts[part]![number]! > 0))
  const total = used.reduce((sum, numbers) => sum + numbers.length, 0)
  if (total <= VARIANTS_MAX) return used
  return used.map((numbers, part) => {
    const room = Math.max(1, Math.floor((VARIANTS_MAX * numbers.length) / total))
    return numbers
      .sort((a, b) => counts[part]![b]! - counts[part]![a]! || a - b)
      .slice(0, room)
      .sort((a, b) => a - b)
  })
}

/** Reduces the variants to the number that a decision holds, by an even sample of their draws. */
function thinOut(variants: readonly Variant[]): readonly Variant[] {
  if (variants.length <= VARIANTS_MAX) return variants
  const sampled = new Map<number, number>()
  let number = 0
  let end = variants[0]!.share
  for (let tooth = 0; tooth < VARIANTS_MAX; tooth++) {
    const point = (tooth + 0.5) / VARIANTS_MAX
    while (end <= point && number < variants.length - 1) end += variants[++number]!.share
    sampled.set(number, (sampled.get(number) ?? 0) + 1 / VARIANTS_MAX)
  }
  return [...sampled].map(([sample, share]) => ({ ...variants[sample]!, share }))
}

function variantKey({ endpoints, from }: Variant): string {
  return `${from ?? ''}:${endpoints.map(({ index }) => index).join()}`
}

const SPREAD_SEED = 0x51ed270b

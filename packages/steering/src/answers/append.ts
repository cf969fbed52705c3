import { FEW, type Variant } from '../decision.ts'
import { mixHash } from '../mix-hash.ts'
import { tieBreakHash } from '../policies/tie-break.ts'
import { BUCKETS, packBuckets, shiftTo } from './client-bucket.ts'
import { deal } from './deal.ts'
import type { Spread } from './fill-buckets.ts'
import { memoizedAppendix } from './memoized-spreads.ts'
import { mergeVariants, numberBuckets } from './mix.ts'
import { variantKey } from './variants.ts'

/** What is appended to the answers of a spread. */
export interface Appendix {
  readonly byClient: boolean
  /** By variant of the base: the spreads from each of which it gets one answer. */
  readonly wanted: readonly (readonly Spread[])[]
  /** Appends one of those answers. */
  readonly join: (variant: Variant, more: Variant) => Variant
  /** All that the base and `join` depend on. The result is remembered for as long as the first of these exists. */
  readonly madeOf: readonly [object, ...unknown[]]
}

/** Appends addresses from other spreads to the answers of `base`. Every spread keeps its shares. */
export function append(base: Spread, { byClient, wanted, join, madeOf }: Appendix): Spread {
  if (byClient) {
    const lists = wanted.flatMap((spreads) => [spreads.length, ...spreads.map(({ variants }) => variants)])
    return memoizedAppendix([...madeOf, ...lists], () => appendByClient(base, wanted, join))
  }
  const hands = base.variants.map(({ share }, i) => ({ share, lists: wanted[i]!.map(({ variants }) => variants) }))
  const variants = deal(hands).map(({ hand, items, share }) => ({ ...items.reduce(join, base.variants[hand]!), share }))
  return { variants: mergeVariants(variants), buckets: undefined }
}

/**
 * Appends to answers that are picked by client. A bucket gets what it has in each spread, so its addresses change only if they change
 * there. If that gives too many combinations, the buckets of a variant form a few lanes, and each lane gets what one bucket has.
 */
function appendByClient(base: Spread, wanted: Appendix['wanted'], join: Appendix['join']): Spread {
  const next = wanted.map(([spread]) => spread)
  if (next.every((spread) => spread === undefined)) return mergeBuckets(base)
  const own = numberBuckets(base)
  const tables = new Map([...new Set(next)].map((spread) => [spread, spread && numberBuckets(spread)]))
  const size = tables.values().reduce((max, table) => Math.max(max, table?.length ?? BUCKETS), own.length)
  const lanes = countLanes(base.variants.length)
  const rows = base.variants.map(({ endpoints }, i) => {
    const table = tables.get(next[i])
    // The first address always goes by bucket, and BUCKETS cannot make too many combinations.
    const hasLanes = size > BUCKETS && endpoints.length > 0 && (next[i]?.variants.length ?? 0) > lanes
    const seed = hasLanes ? tieBreakHash('lanes', endpoints.map(({ id }) => id).join()) : undefined
    return { table, shift: table ? shiftTo(table, size) : 0, seed, numbers: new Map<number, number>() }
  })
  const found: { readonly variant: Variant; readonly rest: readonly Spread[]; buckets: number }[] = []
  const buckets = new Uint32Array(size)
  const ownShift = shiftTo(own, size)
  for (let bucket = 0; bucket < size; bucket++) {
    const row = own[bucket >> ownShift]!
    const { table, shift, seed, numbers } = rows[row]!
    const at = seed === undefined ? bucket : mixHash(seed + (bucket % lanes)) & (size - 1)
    const more = table === undefined ? 0 : table[at >> shift]!
    let number = numbers.get(more)
    if (number === undefined) {
      const variant = table ? join(base.variants[row]!, next[row]!.variants[more]!) : base.variants[row]!
      number = found.push({ variant, rest: wanted[row]!.slice(1), buckets: 0 }) - 1
      numbers.set(more, number)
    }
    found[number]!.buckets++
    buckets[bucket] = number
  }
  const variants = found.map(({ variant, buckets: count }) => ({ ...variant, share: count / size }))
  const rests = found.map(({ rest }) => rest)
  return appendByClient({ variants, buckets: packBuckets(buckets, variants.length) }, rests, join)
}

/** The number of lanes for so many rows, a power of two. Many rows need few lanes each to reach all that is appended. */
function countLanes(rows: number): number {
  const most = 1 << (31 - Math.clz32(Math.max(1, COMBINATIONS_MAX / rows)))
  return rows > FEW ? Math.min(most, 4) : most
}

/** Merges equal variants, because different rows may have led to the same answer. */
function mergeBuckets(spread: Spread): Spread {
  const positions = new Map<string, number>()
  const numbers = spread.variants.map((variant) => {
    const key = variantKey(variant)
    return positions.getOrInsert(key, positions.size)
  })
  if (positions.size === numbers.length) return spread
  const merged = new Uint32Array(numberBuckets(spread)).map((number) => numbers[number]!)
  return { variants: mergeVariants(spread.variants), buckets: packBuckets(merged, positions.size) }
}

/** The most combined answers. That is enough for every order of three addresses with each of 4,096 others. */
const COMBINATIONS_MAX = 32_768

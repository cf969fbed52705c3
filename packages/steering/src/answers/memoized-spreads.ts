import type { DrawKind, Endpoint, Service } from '../service.ts'
import { BUCKETS } from './client-bucket.ts'
import { fillBuckets, type Spread } from './fill-buckets.ts'
import type { MixPart } from './mix.ts'

/** What the answers of a pool are made from. A pool belongs to one service, so only what may differ between decisions is here. */
interface SpreadInputs {
  readonly draw: DrawKind
  readonly answers: number
  /** The ones that serve, among `candidates`. */
  readonly endpoints: readonly Endpoint[]
  /** All endpoints of the pool for the family; of a tier, those of its first pool. This list is the key. */
  readonly candidates: readonly Endpoint[]
}

/**
 * Memoizes the latest answers of each pool: most decisions end there, and making these answers takes most of their time. While endpoints
 * come back, each decision needs several sets of answers.
 */
export function memoizedSpread(asked: SpreadInputs, make: () => Spread): Spread {
  const { candidates } = asked
  const known = spreads.get(candidates) ?? []
  const same = known.find((entry) => isSame(entry, asked))
  if (same !== undefined) return same.spread
  const spread = make()
  spreads.set(candidates, [{ ...asked, spread }, ...known.slice(0, SETS - 1)])
  return spread
}

/**
 * How many sets of answers are kept for a pool: the whole pool, and what is left of it without the endpoints that are down and those in two
 * steps of their return.
 */
const SETS = 4

type MemoizedSpread = SpreadInputs & { readonly spread: Spread }
const spreads = new WeakMap<readonly Endpoint[], readonly MemoizedSpread[]>()

function isSame(known: SpreadInputs, asked: SpreadInputs): boolean {
  if (known.draw !== asked.draw || known.answers !== asked.answers) return false
  if (known.endpoints === asked.endpoints) return true
  return (
    known.endpoints.length === asked.endpoints.length &&
    known.endpoints.every((endpoint, position) => endpoint === asked.endpoints[position])
  )
}

/**
 * Memoizes `fillBuckets` for each service. Ranking all buckets takes a thousand times as long as the rest of a decision, and after a change
 * of health most client classes are served by the same few sets of endpoints.
 */
export function memoizedBuckets(
  service: Service,
  endpoints: readonly Endpoint[],
  answers: number,
  candidates: readonly Endpoint[],
): Spread {
  const remembered = bucketSpreads.getOrInsertComputed(service, () => new Map<string, Spread>())
  const key = `${answers} of ${contestKey(endpoints)} among ${candidates.map(({ index }) => index).join()}`
  const known = remembered.get(key)
  // Moved to the end, so that the first entry is the least recently used.
  if (known !== undefined) remembered.delete(key)
  const spread = known ?? fillBuckets(service.name, endpoints, answers, candidates)
  remembered.set(key, spread)
  if (remembered.size > SPREADS_MAX) remembered.delete(remembered.keys().next().value!)
  if (known === undefined && isFine(spread)) {
    const fine = [...remembered].filter(([, spread]) => isFine(spread))
    if (fine.length > FINE_PER_POOL * service.pools.length) remembered.delete(fine[0]![0])
  }
  return spread
}

function isFine({ buckets }: Spread): boolean {
  return buckets !== undefined && buckets.length > BUCKETS
}

/**
 * Memoizes the last mix of these parts. While an endpoint returns to a large pool, mixing takes milliseconds, and all classes of clients of
 * the pool need the same mix.
 */
export function memoizedMix(parts: readonly MixPart[], make: () => Spread): Spread {
  const key = parts[0]!.spread.variants
  const known = mixes.get(key)
  const isKnown =
    known?.parts.length === parts.length &&
    known.parts.every(
      ({ share, spread }, i) => share === parts[i]!.share && spread.variants === parts[i]!.spread.variants,
    )
  if (isKnown) return known.spread
  const spread = make()
  mixes.set(key, { parts, spread })
  return spread
}

const mixes = new WeakMap<Spread['variants'], { readonly parts: readonly MixPart[]; readonly spread: Spread }>()

/** Memoizes the last tables of fine buckets that were made of these inputs. Each takes tens of milliseconds. */
export function memoizedAppendix(inputs: readonly [object, ...unknown[]], make: () => Spread): Spread {
  const known = appendices.get(inputs[0]) ?? []
  const same = known.find(
    (entry) => entry.inputs.length === inputs.length && entry.inputs.every((it, i) => it === inputs[i]),
  )
  if (same !== undefined) return same.spread
  const spread = make()
  if (isFine(spread)) appendices.set(inputs[0], [{ inputs, spread }, ...known.slice(0, SETS - 1)])
  return spread
}

const appendices = new WeakMap<object, readonly { readonly inputs: readonly unknown[]; readonly spread: Spread }[]>()

/** Everything that a contest depends on, except the name of the service. */
function contestKey(endpoints: readonly Endpoint[]): string {
  return endpoints.map(({ index, weight }) => `${index}*${weight}`).join()
}

/** The memoized spreads, by service object: a new configuration has new ones. */
const bucketSpreads = new WeakMap<Service, Map<string, Spread>>()

/** The most spreads that are kept for a service. Each takes 4 KiB. */
const SPREADS_MAX = 64
/** The most tables of fine buckets that are kept for a pool. Each takes up to 512 KiB, and this many serve both families. */
const FINE_PER_POOL = 2 * SETS

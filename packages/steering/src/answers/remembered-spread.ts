import type { DrawKind, Endpoint } from '../service.ts'
import type { Spread } from './fill-buckets.ts'

/** What the answers of a pool are made from. A pool belongs to one service, so only what may differ between decisions is here. */
interface Spreading {
  readonly draw: DrawKind
  readonly answers: number
  /** The ones that serve, among `candidates`. */
  readonly endpoints: readonly Endpoint[]
  /** All endpoints of the pool for the family. This list is the key of the pool. */
  readonly candidates: readonly Endpoint[]
}

/**
 * Caches the latest answers of each pool: most decisions end there, and making these answers takes most of their time. While
 * endpoints come back, each decision needs several sets of answers.
 *
 * A pool has at most VARIANTS_MAX answers, so each set takes at most 512 octets for each of its endpoints.
 */
export function rememberedSpread(asked: Spreading, make: () => Spread): Spread {
  const { candidates } = asked
  const known = spreads.get(candidates) ?? []
  const same = known.find((one) => isSame(one, asked))
  if (same !== undefined) return same.spread
  const spread = make()
  spreads.set(candidates, [{ ...asked, spread }, ...known.slice(0, SETS - 1)])
  return spread
}

/** The whole pool, and what is left of it without the endpoints that are down and those in two steps of their return. */
const SETS = 4

type Remembered = Spreading & { readonly spread: Spread }
const spreads = new WeakMap<readonly Endpoint[], readonly Remembered[]>()

function isSame(known: Spreading, asked: Spreading): boolean {
  if (known.draw !== asked.draw || known.answers !== asked.answers) return false
  if (known.endpoints === asked.endpoints) return true
  return (
    known.endpoints.length === asked.endpoints.length &&
    known.endpoints.every((endpoint, position) => endpoint === asked.endpoints[position])
  )
}

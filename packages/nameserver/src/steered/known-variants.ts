import { type Decision, FEW, mixHash, type Variant } from '@windrose/steering'

/** What the composed variants of an entry depend on. */
type Composed = Pick<Decision, 'variants' | 'ttl'> & { readonly service: number }

/**
 * Finds the variants of a large pool that the answer cache already holds. Hundreds of client classes may be served by one pool, and
 * a copy for each would fill the cache.
 */
export class KnownVariants {
  readonly #byHash = new Map<number, Composed & { readonly at: number }>()

  /** The position of equal variants. If there are none, `compose` writes them and returns it. */
  keep(wanted: Composed, compose: () => number): number {
    const { variants, ttl, service } = wanted
    if (variants.length <= FEW) return compose()
    const hash = variants.reduce(addToHash, mixHash(service) ^ ttl)
    const known = this.#byHash.get(hash)
    if (known?.service === service && known.ttl === ttl && areEqual(known.variants, variants)) return known.at
    const at = compose()
    this.#byHash.set(hash, { variants, ttl, service, at })
    if (this.#byHash.size > KNOWN_MAX) this.#byHash.delete(this.#byHash.keys().next().value!)
    return at
  }

  clear(): void {
    this.#byHash.clear()
  }
}

/** The most decisions that are kept alive for the comparison. */
const KNOWN_MAX = 128

function addToHash(hash: number, { endpoints, share, from = -1 }: Variant): number {
  return mixHash(hash + (endpoints[0]?.index ?? -1)) ^ mixHash(from + share * 2 ** 30)
}

function areEqual(a: readonly Variant[], b: readonly Variant[]): boolean {
  return a === b || (a.length === b.length && a.every((variant, i) => isEqual(variant, b[i]!)))
}

function isEqual(a: Variant, b: Variant): boolean {
  return (
    a.share === b.share &&
    a.from === b.from &&
    a.turn?.circle.hash === b.turn?.circle.hash &&
    a.endpoints.length === b.endpoints.length &&
    a.endpoints.every((endpoint, i) => endpoint === b.endpoints[i])
  )
}

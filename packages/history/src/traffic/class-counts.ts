import type { ClientMap } from '@windrose/steering'

/** The recent queries of a service, by the class numbers of its client map. */
export interface QueriesByClass {
  /** The sum of `counts`. */
  readonly queries: number
  readonly counts: Float64Array
}

/** The counts of one service, as servers share and save them. */
export interface SharedClasses {
  readonly service: string
  /** The `clientMapFingerprint` of the client map. */
  readonly map: string
  readonly classes: readonly (readonly [clientClass: number, queries: number])[]
}

/** The fewest queries by which clients are weighed. With fewer, a share of a half would be uncertain by more than 7 points. */
export const QUERIES_MIN = 200
/** Counts fade by a factor of e in this time, so steady traffic sums to the queries of one hour. */
const FADING_MS = 3_600_000
/** Pairs of service and class that a server keeps. Above this, the smallest go. */
export const CLASS_COUNTS_MAX = 10_000
const FADED = 0.05

/** How much of a count is left after this time. */
export function fadingFactor(ageMs: number): number {
  return Math.exp(-Math.max(0, ageMs) / FADING_MS)
}

/** A text that is equal for maps that give every address the same class number. A service without a map has clients that are all alike. */
export function clientMapFingerprint(map: ClientMap | undefined): string {
  return map?.key ?? 'none'
}

/** This server's fading counts of queries by service and client class. A service starts again when its client map changes. */
export class ClassCounts {
  readonly #services = new Map<string, { readonly map: string; readonly classes: Map<number, number> }>()

  add(service: string, map: string, clientClass: number, queries: number): void {
    let counts = this.#services.get(service)
    if (counts?.map !== map) {
      counts = { map, classes: new Map() }
      this.#services.set(service, counts)
    }
    counts.classes.set(clientClass, (counts.classes.get(clientClass) ?? 0) + queries)
  }

  /** Lets time pass, and drops the counts that no longer matter. */
  fade(elapsedMs: number): void {
    const left = fadingFactor(elapsedMs)
    const all = [...this.#services.values()].flatMap(({ classes }) => [...classes.values()])
    const largestDropped =
      all.length > CLASS_COUNTS_MAX
        ? Float64Array.from(all)
            .sort()
            .at(-CLASS_COUNTS_MAX - 1)!
        : 0
    for (const [service, { classes }] of this.#services) {
      for (const [clientClass, queries] of classes) {
        if (queries <= largestDropped || queries * left < FADED) classes.delete(clientClass)
        else classes.set(clientClass, queries * left)
      }
      if (classes.size === 0) this.#services.delete(service)
    }
  }

  of(service: string): SharedClasses | undefined {
    const counts = this.#services.get(service)
    if (counts === undefined) return undefined
    const classes = [...counts.classes].map(([number, queries]) => [number, Math.round(queries * 100) / 100] as const)
    return { service, map: counts.map, classes }
  }

  get all(): SharedClasses[] {
    return this.#services
      .keys()
      .map((service) => this.of(service)!)
      .toArray()
  }
}

const indexes = new WeakMap<readonly SharedClasses[], ReadonlyMap<string, SharedClasses>>()

/** Finds the counts of a service among those of another server. */
export function findSharedClasses(all: readonly SharedClasses[], service: string): SharedClasses | undefined {
  const index = indexes.getOrInsertComputed(all, () => new Map(all.map((counts) => [counts.service, counts])))
  return index.get(service)
}

/** Adds up the counts that were made with this map, each times its factor. Undefined below QUERIES_MIN. */
export function sumClasses(
  map: ClientMap | undefined,
  parts: readonly (readonly [counts: SharedClasses | undefined, factor: number])[],
): QueriesByClass | undefined {
  const counts = new Float64Array(map?.classes.length ?? 1)
  for (const [part, factor] of parts) {
    if (part === undefined || part.map !== clientMapFingerprint(map)) continue
    for (const [number, queries] of part.classes) if (number < counts.length) counts[number]! += queries * factor
  }
  const queries = counts.reduce((sum, count) => sum + count, 0)
  return queries < QUERIES_MIN ? undefined : { queries, counts }
}

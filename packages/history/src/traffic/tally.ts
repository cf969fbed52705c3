/** Numbers of queries by key, as servers share and save them. A list, because keys come from clients. */
export type Counts = readonly (readonly [key: string, queries: number])[]

/** The lists of the most frequent keys. */
export const TOPS = [
  'services',
  'zones',
  'types',
  'rcodes',
  'names',
  'countries',
  'resolversWithSubnet',
  'resolversWithoutSubnet',
] as const
/** One of the `TOPS`. */
export type TopList = (typeof TOPS)[number]

/** The name of a list in a `QueryTally`. `queries` has the one key ALL_QUERIES. */
export type TallyList = TopList | 'sites' | 'queries'
/** The only key of the list `queries`. */
export const ALL_QUERIES = ''

/** A `QueryTally` as servers share and save it. */
export type SharedTally = Readonly<Partial<Record<TallyList, Counts>>>

/** Queries by list and key. */
export class QueryTally {
  readonly #lists = new Map<TallyList, Map<string, number>>()

  count(list: TallyList, key: string, queries: number): void {
    const counts = this.#lists.get(list) ?? new Map<string, number>()
    this.#lists.set(list, counts.set(key, (counts.get(key) ?? 0) + queries))
  }

  /** Adds these lists of another tally, times a factor. */
  add(other: SharedTally, lists: readonly TallyList[], factor = 1): void {
    for (const list of lists) for (const [key, queries] of other[list] ?? []) this.count(list, key, queries * factor)
  }

  /** At most this many keys of each list, the most frequent first. */
  top(max: number): SharedTally {
    return Object.fromEntries(this.#lists.entries().map(([list, counts]) => [list, topOf(counts, max)]))
  }

  get isEmpty(): boolean {
    return this.#lists.size === 0
  }
}

function topOf(counts: ReadonlyMap<string, number>, max: number): Counts {
  return [...counts]
    .sort(([aKey, a], [bKey, b]) => b - a || (aKey < bKey ? -1 : 1))
    .slice(0, max)
    .map(([key, queries]) => [key, Math.round(queries * 100) / 100])
}

/** The number of all queries in a tally. */
export function queriesOf(tally: SharedTally): number {
  return tally.queries?.[0]?.[1] ?? 0
}

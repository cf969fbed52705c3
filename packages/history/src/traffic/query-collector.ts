import type { Answering, QuerySample } from '@windrose/answering'
import { formatName } from '@windrose/dns'
import { type Address, formatAddress } from '@windrose/ip'
import { ALL_QUERIES, QueryTally, type TallyList } from './tally.ts'

/** What the answering threads count and sample. */
export type QueryCounters = Pick<Answering, 'takeSamples' | 'questions' | 'load'>

/** Collects what the answering threads have counted and sampled, until it is taken. */
export class QueryCollector {
  readonly #countryOf: (address: Address) => string | undefined
  #tally = new QueryTally()
  /** The exact counters at the last `take`. */
  readonly #counted = new Map<TallyList, ReadonlyMap<string, number>>()

  constructor(countryOf: (address: Address) => string | undefined) {
    this.#countryOf = countryOf
  }

  addSample({ qname, resolver, subnet, weight }: QuerySample): void {
    const tally = this.#tally
    tally.count('names', formatName(qname).toLowerCase(), weight)
    tally.count(
      subnet === undefined ? 'resolversWithoutSubnet' : 'resolversWithSubnet',
      formatAddress(resolver),
      weight,
    )
    tally.count('countries', (subnet && this.#countryOf(subnet)) ?? this.#countryOf(resolver) ?? '', weight)
  }

  /** The queries since the last call. */
  take(counting: QueryCounters): QueryTally {
    const tally = this.#tally
    this.#tally = new QueryTally()
    const questions = counting.questions()
    const queries = questions.rcodes.values().reduce((sum, count) => sum + count, 0)
    if (this.#countNew(tally, 'queries', new Map([[ALL_QUERIES, queries]])) === 0) return tally
    for (const list of ['services', 'zones', 'types', 'rcodes'] as const) this.#countNew(tally, list, questions[list])
    // By pool, because the sum of a site falls when a reload removes one of its pools. A site's name has no space.
    const pools = counting.load().pools.filter(({ answers }) => answers > 0)
    const byPool = new Map(pools.map(({ service, site, answers }) => [`${site} ${service}`, answers]))
    this.#countNew(tally, 'sites', byPool, (pool) => pool.split(' ', 1)[0]!)
    return tally
  }

  /** Counts by how much each counter has grown, and returns how many have. One that has fallen was removed and added again. */
  #countNew(
    tally: QueryTally,
    list: TallyList,
    counters: ReadonlyMap<string, number>,
    toKey = (name: string) => name,
  ): number {
    const before = this.#counted.get(list)
    this.#counted.set(list, counters)
    let grown = 0
    for (const [name, count] of counters) {
      const known = before?.get(name) ?? 0
      const more = count < known ? count : count - known
      if (more === 0) continue
      tally.count(list, toKey(name), more)
      grown++
    }
    return grown
  }
}

/** The number of answers since the start. */
export interface CountedAnswers {
  readonly pools: readonly { readonly service: string; readonly site: string; readonly answers: number }[]
  /** Answers to clients that prefer the site `from` and were sent to `to`. */
  readonly moved: readonly { readonly from: string; readonly to: string; readonly answers: number }[]
}

/**
 * Returns a function that finds the earlier answers of a pool; 0 if there were none. It looks at the expected position first, which
 * differs only after a change of the configuration.
 */
export function countsBefore(
  pools: CountedAnswers['pools'],
): (service: string, site: string, position: number) => number {
  let byName: Map<string, number> | undefined
  return (service, site, position) => {
    const expected = pools[position]
    if (expected?.service === service && expected.site === site) return expected.answers
    byName ??= new Map(pools.map((pool) => [`${pool.service}/${pool.site}`, pool.answers]))
    return byName.get(`${service}/${site}`) ?? 0
  }
}

/** The answers a second of each pool: `rates`, moved towards those between two counts. */
export function smoothRates(
  rates: CountedAnswers['pools'],
  before: CountedAnswers,
  after: CountedAnswers,
  seconds: number,
): CountedAnswers['pools'] {
  const rateOf = countsBefore(rates)
  const countOf = countsBefore(before.pools)
  const weight = 1 - 2 ** (-seconds / RATE_HALF_LIFE_SECONDS)
  return after.pools.map(({ service, site, answers }, i) => {
    const rate = Math.max(0, answers - countOf(service, site, i)) / Math.max(1, seconds)
    return { service, site, answers: rateOf(service, site, i) * (1 - weight) + rate * weight }
  })
}

const RATE_HALF_LIFE_SECONDS = 30

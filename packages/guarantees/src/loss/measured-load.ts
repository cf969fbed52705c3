/** The load of a running server's fleet. */
export interface MeasuredLoads {
  /** The sites that have a capacity. */
  readonly sites: readonly {
    readonly site: string
    /** Undefined if it is unknown. */
    readonly load: number | undefined
    readonly unit: string
    readonly limit: number
  }[]
  /** The recent answers a second that led to each pool. */
  readonly answers: readonly { readonly service: string; readonly site: string; readonly answers: number }[]
}

/** The load of a pool, in the unit of its site. */
export interface PoolLoad {
  readonly service: string
  readonly site: string
  readonly load: number
  readonly unit: string
}

/**
 * Divides the load of each site among its pools, like their answers. A site without a capacity has the load of its answers, and
 * one without answers is divided equally.
 */
export function divideLoads(
  { sites, answers }: MeasuredLoads,
  pools: readonly Pick<PoolLoad, 'service' | 'site'>[],
): readonly PoolLoad[] {
  const uses = new Map(sites.map((use) => [use.site, use]))
  const rates = new Map(answers.map(({ service, site, answers: rate }) => [`${service} ${site}`, rate]))
  const rateOf = ({ service, site }: (typeof pools)[number]): number => rates.get(`${service} ${site}`) ?? 0
  const sums = new Map<string, { pools: number; rate: number }>()
  for (const pool of pools) {
    const sum = sums.get(pool.site) ?? { pools: 0, rate: 0 }
    sums.set(pool.site, { pools: sum.pools + 1, rate: sum.rate + rateOf(pool) })
  }
  return pools.map((pool) => {
    const { service, site } = pool
    const [use, sum] = [uses.get(site), sums.get(site)!]
    if (use === undefined) return { service, site, load: rateOf(pool), unit: 'queries' }
    const part = sum.rate > 0 ? rateOf(pool) / sum.rate : 1 / sum.pools
    return { service, site, load: (use.load ?? 0) * part, unit: use.unit }
  })
}

import type { PoolId } from '@windrose/text'
import type { DependencyIndex } from './dependency-index.ts'

/** The load of a running server's fleet. */
export interface MeasuredLoads {
  /** The sites that have a capacity. */
  readonly sites: readonly {
    readonly site: string
    /** The load of the site; undefined if it is unknown. */
    readonly load: number | undefined
    readonly unit: string
    readonly limit: number
  }[]
  /** The recent answers a second that led to each pool. */
  readonly answers: readonly { readonly service: string; readonly site: string; readonly answers: number }[]
}

/** The load of a pool, in the unit of its site. */
export interface PoolLoad extends PoolId {
  readonly load: number
  readonly unit: string
}

/**
 * Divides the load of each site among its pools, like their answers. A site without a capacity has the load of its answers, and
 * one without answers is divided equally. Pools without load are left out.
 */
export function divideLoads({ sites, answers }: MeasuredLoads, { pools }: DependencyIndex): readonly PoolLoad[] {
  const uses = new Map(sites.map((use) => [use.site, use]))
  const answered = answers.filter((pool) => pool.answers > 0)
  const busy = new Set(answered.map(({ site }) => site))
  const guessed = sites.flatMap(({ site, load }) =>
    busy.has(site) || !load
      ? []
      : [...pools].flatMap(([service, own]) => (own.has(site) ? { service, site, answers: 1 } : [])),
  )
  const all = [...answered, ...guessed]
  const sums = new Map<string, number>()
  for (const { site, answers: rate } of all) sums.set(site, (sums.get(site) ?? 0) + rate)
  return all.map(({ service, site, answers: rate }) => {
    const use = uses.get(site)
    if (use === undefined) return { service, site, load: rate, unit: 'queries' }
    return { service, site, load: ((use.load ?? 0) * rate) / sums.get(site)!, unit: use.unit }
  })
}

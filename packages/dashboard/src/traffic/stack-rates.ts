import type { TrafficBody } from '@windrose/api'

/** One band of the chart, in queries a second for each step. */
export interface Band {
  /** Undefined for the queries that led to no site. */
  readonly site: string | undefined
  readonly rates: readonly number[]
  /** The sum of this layer and those below it. */
  readonly tops: readonly number[]
}

/** The sites from the bottom up, then all other queries if there are any, except windrose's own. */
export function stackRates({ queries, sites, ownQueries }: TrafficBody['series']): readonly Band[] {
  let tops = queries.map(() => 0)
  const stack = (site: string | undefined, rates: readonly number[]): Band => {
    tops = tops.map((below, i) => below + rates[i]!)
    return { site, rates, tops }
  }
  const layers = sites.map(({ site, answers }) =>
    stack(
      site,
      answers.map((rate) => rate ?? 0),
    ),
  )
  // The rates are rounded, so a difference of a thousandth is none.
  const rest = queries.map((rate, i) => {
    const others = (rate ?? 0) - tops[i]! - (ownQueries[i] ?? 0)
    return rate !== null && others > rate / 1000 ? others : 0
  })
  return rest.some((rate) => rate > 0) ? [...layers, stack(undefined, rest)] : layers
}

/** Round values for the axis, from 0 to at least `peak`: at most six. */
export function rateTicks(peak: number): readonly number[] {
  const least = (peak > 0 ? peak : 1) / 5
  const power = 10 ** Math.floor(Math.log10(least))
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((candidate) => candidate >= least)!
  return Array.from({ length: Math.ceil((least * 5) / step) + 1 }, (_, i) => Number((i * step).toPrecision(6)))
}

import type { TrafficBody } from '@windrose/api'

/** Each site's share of the steered answers of all services and servers. Empty if there were none. */
export type TrafficShares = ReadonlyMap<string, number>

/** The shares in the latest step of a series, or in the last step that ended before a time in epoch milliseconds. */
export function siteShares(
  { from, stepSeconds, queries, sites }: TrafficBody['series'],
  before: number = Infinity,
): TrafficShares {
  const last = Math.min(queries.length, Math.floor((before - Date.parse(from)) / 1000 / stepSeconds)) - 1
  // A step that has just begun may have no answers yet.
  for (const step of [last, last - 1]) {
    const total = sites.reduce((sum, { answers }) => sum + (answers[step] ?? 0), 0)
    if (total > 0) return new Map(sites.map(({ site, answers }) => [site, (answers[step] ?? 0) / total]))
  }
  return new Map()
}

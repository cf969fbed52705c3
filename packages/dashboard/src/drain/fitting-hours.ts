import type { ClientsBody, LoadHistoryBody } from '@windrose/api'

const HOUR_MS = 3_600_000

/**
 * The highest use of another site in each hour of the day (UTC) while one site is drained; 1 is the limit. The worst known day
 * counts. Undefined for hours without data, and while the site has no load: then it is not known where that would go.
 */
export function fittingHours(
  { from, stepSeconds, sites: series }: LoadHistoryBody,
  loads: ClientsBody['loads'],
  drained: string,
): readonly (number | undefined)[] {
  const loadOf = new Map(series.map(({ site, load }) => [site, load]))
  const leaving = loadOf.get(drained) ?? []
  const now = loads.find(({ site }) => site === drained)?.before ?? 0
  const hours = Array.from({ length: 24 }, (): number | undefined => undefined)
  for (const { site, before, after, limit } of loads) {
    // The part of the drained site's load that goes there.
    const gain = ((after ?? 0) - (before ?? 0)) / now
    if (site === drained || !(gain > 0)) continue
    for (const [i, own] of (loadOf.get(site) ?? []).entries()) {
      const more = leaving[i]
      if (own === null || more == null) continue
      const hour = new Date(Date.parse(from) + i * stepSeconds * 1000).getUTCHours()
      hours[hour] = Math.max(hours[hour] ?? 0, (own + gain * more) / limit)
    }
  }
  return hours
}

/** The next full hour from which the other sites have room for two hours, in epoch milliseconds; undefined if there is none. */
export function nextFit(hours: readonly (number | undefined)[], now: number): number | undefined {
  const next = Math.ceil(now / HOUR_MS) * HOUR_MS
  const fits = (time: number): boolean => (hours[new Date(time).getUTCHours()] ?? 2) <= 1
  return Array.from({ length: 24 }, (_, i) => next + i * HOUR_MS).find((time) => fits(time) && fits(time + HOUR_MS))
}

/** By site index: how many milliseconds a group of clients measured above what distance suggests, and in how many networks. */
export type Corrections = ReadonlyMap<number, { readonly ms: number; readonly votes: number }>

/** The first guess of a round trip: light in fibre, with the usual detours. */
export const MS_PER_KM = 0.016

/** Another site must be faster than the nearest by both. So noise does not move clients from one map to the next. */
const MARGIN_MS = 5
const MARGIN_SHARE = 0.1

/**
 * The round trips to some sites in milliseconds, up to a constant. `groups` come widest first; the last that knows a site decides.
 * Only differences between sites are taken from a group: a slow last mile must not favour the sites that it has not measured.
 */
export function estimateRoundTrips(
  sites: readonly number[],
  km: ArrayLike<number>,
  groups: readonly Corrections[],
): number[] {
  const above = new Map<number, number>()
  for (const group of groups) {
    const common = median([...group].map(([site, { ms }]) => ms - (above.get(site) ?? 0)))
    for (const [site, { ms }] of group) above.set(site, ms - common)
  }
  return sites.map((site, i) => km[i]! * MS_PER_KM + (above.get(site) ?? 0))
}

/** The rank of each site, from 0. `factors` are those of the bias, and apply to the distance. */
export function rankByRoundTrip(
  sites: readonly number[],
  distances: ArrayLike<number>,
  groups: readonly Corrections[],
  factors?: readonly number[],
): number[] {
  const km = sites.map((_, i) => distances[i]! * (factors?.[i] ?? 1))
  const ms = estimateRoundTrips(sites, km, groups)
  const left = [...sites.keys()].sort((a, b) => km[a]! - km[b]! || a - b)
  const ranks = sites.map(() => 0)
  for (let rank = 0; left.length > 0; rank++) {
    const nearest = left[0]!
    const fastest = left.reduce((a, b) => (ms[b]! < ms[a]! ? b : a))
    const isClear = ms[nearest]! - ms[fastest]! > Math.max(MARGIN_MS, MARGIN_SHARE * km[nearest]! * MS_PER_KM)
    ranks[left.splice(isClear ? left.indexOf(fastest) : 0, 1)[0]!] = rank
  }
  return ranks
}

export function median(values: readonly number[]): number {
  const sorted = Float64Array.from(values).sort()
  return (sorted[(sorted.length - 1) >> 1]! + sorted[sorted.length >> 1]!) / 2
}

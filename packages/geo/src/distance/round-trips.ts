/** By site index: how many milliseconds a group of clients measured above what distance suggests, and in how many networks. */
export type Corrections = ReadonlyMap<number, { readonly ms: number; readonly votes: number }>

/** The first guess of a round trip: light in fibre, with the usual detours. */
export const MS_PER_KM = 0.016

/**
 * By how much another site must beat the nearest, both in milliseconds and as a share. So noise does not move clients from one map to the
 * next.
 */
const MARGIN_MS = 5
const MARGIN_SHARE = 0.1

/**
 * By site index: the milliseconds that a client's groups add to the first guess. `groups` come widest first; the last that knows a
 * site decides. Only differences between sites are taken from a group: a slow last mile must not favour the sites that it has not
 * measured.
 */
export function sumCorrections(groups: readonly Corrections[]): readonly (number | undefined)[] {
  const above: number[] = []
  for (const group of groups) {
    const common = median([...group].map(([site, { ms }]) => ms - (above[site] ?? 0)))
    for (const [site, { ms }] of group) above[site] = ms - common
  }
  return above
}

/** The round trip to a site in milliseconds, up to a constant. */
export function estimateRoundTrip(km: number, correctionMs = 0): number {
  return km * MS_PER_KM + correctionMs
}

/**
 * Moves clearly faster sites forward in `order`, which comes sorted by distance. Its numbers are indexes into `km` and `sites`.
 * Returns whether a site has moved.
 */
export function orderByRoundTrip(
  order: number[],
  km: ArrayLike<number>,
  sites: readonly number[],
  corrections: readonly (number | undefined)[],
): boolean {
  const ms = (rank: number): number => estimateRoundTrip(km[order[rank]!]!, corrections[sites[order[rank]!]!])
  let hasMoved = false
  for (let rank = 0; rank < order.length; rank++) {
    let fastest = rank
    for (let other = rank + 1; other < order.length; other++) if (ms(other) < ms(fastest)) fastest = other
    if (ms(rank) - ms(fastest) <= Math.max(MARGIN_MS, MARGIN_SHARE * km[order[rank]!]! * MS_PER_KM)) continue
    const moved = order[fastest]!
    for (; fastest > rank; fastest--) order[fastest] = order[fastest - 1]!
    order[rank] = moved
    hasMoved = true
  }
  return hasMoved
}

/** The median. For an even count it is the mean of the two middle values. */
export function median(values: readonly number[]): number {
  const sorted = Float64Array.from(values).sort()
  return (sorted[(sorted.length - 1) >> 1]! + sorted[sorted.length >> 1]!) / 2
}

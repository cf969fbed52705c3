import type { EndpointIndex } from '@windrose/fleet'
import { leafPools } from '@windrose/guarantees'
import { changeRow, DOWN, type HealthTable, type Service } from '@windrose/steering'
import { reachOf } from '../incidents/inputs/reach.ts'

/**
 * The order in which a service answers with its sites, by name: 0 for those that clients get now, 1 for those that they get when these
 * have failed, and so on. A site that no client would get is missing. `scratch` gives a copy of the health table, which this overwrites.
 */
export function rankSites(
  service: Service,
  index: EndpointIndex,
  scratch: () => HealthTable,
): ReadonlyMap<string, number> {
  const epoch = index.table.epochs[service.index]!
  const known = KNOWN.get(service)
  if (known?.epoch === epoch) return known.ranks
  const ranks = new Map<string, number>()
  const pools = leafPools(service)
  for (let [rank, left, health] = [0, pools, index.table.health]; left.length > 0; rank++) {
    for (const { site, siteName } of left) if (reachOf(service, site, index, health) > 0) ranks.set(siteName, rank)
    if (left.every(({ siteName }) => !ranks.has(siteName))) break
    left = left.filter(({ siteName }) => !ranks.has(siteName))
    health = scratch()
    for (const { siteName, endpoints } of pools)
      for (const { index: row } of endpoints)
        changeRow(health, row, (cell) => (ranks.has(siteName) ? DOWN : cell), index.table.health)
  }
  KNOWN.set(service, { epoch, ranks })
  return ranks
}

const KNOWN = new WeakMap<Service, { readonly epoch: number; readonly ranks: ReadonlyMap<string, number> }>()

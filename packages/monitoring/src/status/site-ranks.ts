import type { EndpointIndex } from '@windrose/fleet'
import { leafPools } from '@windrose/guarantees'
import { changeRow, copyHealth, DOWN, type HealthTable, type Service } from '@windrose/steering'
import { reachOf } from '../incidents/inputs/reach.ts'

/** By the name of a site: 0 if clients get it now, 1 if they get it when those have failed, and so on. It is missing if nobody would. */
type SiteRanks = ReadonlyMap<string, number>

/** Asks the policy of a service in which order it answers with its sites. */
export function rankSites(service: Service, index: EndpointIndex): SiteRanks {
  const { health, epochs } = index.table
  const known = KNOWN.get(service)
  if (known !== undefined && known.epoch === epochs[service.index]) return known.ranks
  const ranks = new Map<string, number>()
  const pools = leafPools(service)
  for (let [rank, table] = [0, health]; ; rank++) {
    const next = pools.filter(({ site, siteName }) => !ranks.has(siteName) && reachOf(service, site, index, table) > 0)
    for (const { siteName } of next) ranks.set(siteName, rank)
    if (next.length === 0 || pools.every(({ siteName }) => ranks.has(siteName))) break
    table = SCRATCH.getOrInsertComputed(health, copyHealth)
    for (const { siteName, endpoints } of pools)
      for (const row of endpoints) changeRow(table, row.index, (cell) => (ranks.has(siteName) ? DOWN : cell), health)
  }
  KNOWN.set(service, { epoch: epochs[service.index]!, ranks })
  return ranks
}

const KNOWN = new WeakMap<Service, { readonly epoch: number; readonly ranks: SiteRanks }>()
/** A scratch copy of each table. Only the rows of the service being ranked are up to date. */
const SCRATCH = new WeakMap<HealthTable, HealthTable>()

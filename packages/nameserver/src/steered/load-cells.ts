import type { Service } from '@windrose/steering'

/**
 * Cells that count answers: one per pool, in the order of services and their pools. An answer with addresses from several pools
 * is divided among them.
 *
 * After them comes one cell per pair of sites, `from * sites + to`. It counts answers to clients who prefer one site but were
 * sent to the other, because the first was full or down (only for services with `capacity`). These answers also count in the
 * cells of the pools.
 */
export function countLoadCells(services: readonly Service[], sites: number): number {
  return countPools(services) + sites * sites
}

/** The number of pools, which is also the first cell for pairs of sites. */
export function countPools(services: readonly Service[]): number {
  return services.reduce((sum, { pools }) => sum + pools.length, 0)
}

/** By index of the endpoint: the cell of its pool, and its site. */
export function cellsByEndpoint(
  services: readonly Service[],
  endpoints: number,
): { readonly cells: Int32Array; readonly sites: Int32Array } {
  const cells = new Int32Array(endpoints)
  const sites = new Int32Array(endpoints)
  let cell = 0
  for (const service of services) {
    for (const pool of service.pools) {
      for (const { index } of pool.endpoints) {
        cells[index] = cell
        sites[index] = pool.site
      }
      cell++
    }
  }
  return { cells, sites }
}

import { countLoadCells, countPools, type Snapshot } from '@windrose/nameserver'
import type { Layout } from './thread-cells.ts'

/** The parts of a snapshot that determine the layout of the load cells. */
export type CountedSnapshot = Pick<Snapshot, 'services' | 'shares' | 'epochs'>

/** The cells of `countLoadCells`: answers by pool, and answers that sent clients to another site than they prefer. */
export const LOAD_LAYOUT: Layout<CountedSnapshot> = {
  // The same epochs mean the same configuration. Added endpoints belong to existing pools.
  isSame: (one, other) => one.epochs === other.epochs,
  names: nameCells,
}

/** By `poolName`, then by `moveName`. */
function nameCells({ services, shares }: CountedSnapshot): readonly string[] {
  const sites = shares.keeps.length
  const pairs = countPools(services)
  // Cells of sites that no service uses have no name.
  const names: string[] = new Array(countLoadCells(services, sites)).fill('')
  let cell = 0
  for (const { name, pools } of services) for (const { siteName } of pools) names[cell++] = poolName(name, siteName)
  const siteNames = siteNamesOf(services)
  for (const [from, fromName] of siteNames) {
    for (const [to, toName] of siteNames) names[pairs + from * sites + to] = moveName(fromName, toName)
  }
  return names
}

/** Names by index, of all sites where a service has a pool. */
export function siteNamesOf(services: Snapshot['services']): ReadonlyMap<number, string> {
  return new Map(services.flatMap(({ pools }) => pools.map(({ site, siteName }) => [site, siteName] as const)))
}

/** Cannot be the name of a pool, because a site's name has no space. */
function moveName(from: string, to: string): string {
  return `${from} ${to}`
}

function poolName(service: string, site: string): string {
  return `${service}/${site}`
}

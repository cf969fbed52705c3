import { countLoadCells, countPools, type Snapshot } from '@windrose/nameserver'
import { formatPoolId, type PoolId } from '@windrose/text'
import type { CellLayout } from './thread-cells.ts'

/** The parts of a snapshot that determine the layout of the load cells. */
export type CountedSnapshot = Pick<Snapshot, 'services' | 'shares' | 'epochs'>

/** The cells of `countLoadCells`: answers by pool, and answers that sent clients to another site than they prefer. */
export const LOAD_LAYOUT: CellLayout<CountedSnapshot> = {
  // The same epochs mean the same configuration. Added endpoints belong to existing pools.
  isSame: (a, b) => a.epochs === b.epochs,
  names: nameCells,
}

/** Number of answers that led to a pool. An answer with addresses from several pools is divided among them. */
interface PoolAnswers extends PoolId {
  readonly answers: number
}

/** Answers to clients who prefer one site but were sent to another, for services with `capacity`. */
interface MovedAnswers {
  readonly from: string
  readonly to: string
  readonly answers: number
}

/** The answers since the start, by pool and by pair of sites. */
export interface CountedLoad {
  readonly pools: readonly PoolAnswers[]
  readonly moved: readonly MovedAnswers[]
}

/** Gives the load cells their names. `sums` are the cells of all threads together. */
export function labelLoadCells({ services, shares }: CountedSnapshot, sums: Float64Array): CountedLoad {
  let cell = 0
  const pools = services.flatMap(({ name: service, pools: all }) =>
    all.map(({ siteName: site }) => ({ service, site, answers: sums[cell++]! })),
  )
  const sites = siteNamesOf(services)
  const moved = [...sites].flatMap(([from, fromName]) =>
    [...sites].map(([to, toName]) => {
      return { from: fromName, to: toName, answers: sums[cell + from * shares.keeps.length + to]! }
    }),
  )
  return { pools, moved: moved.filter(({ answers }) => answers > 0) }
}

/** The name of each load cell: first those of the pools, then those of the moves. */
function nameCells({ services, shares }: CountedSnapshot): readonly string[] {
  const sites = shares.keeps.length
  const pairs = countPools(services)
  // Cells of sites that no service uses have no name.
  const names: string[] = new Array(countLoadCells(services, sites)).fill('')
  let cell = 0
  for (const { name: service, pools } of services)
    for (const { siteName: site } of pools) names[cell++] = formatPoolId({ service, site })
  const siteNames = siteNamesOf(services)
  for (const [from, fromName] of siteNames) {
    for (const [to, toName] of siteNames) names[pairs + from * sites + to] = moveName(fromName, toName)
  }
  return names
}

/** Names by index, of all sites where a service has a pool. A last resort, and some nested services, have no site. */
function siteNamesOf(services: Snapshot['services']): ReadonlyMap<number, string> {
  const placed = services.flatMap(({ pools }) => pools.filter(({ site }) => site >= 0))
  return new Map(placed.map(({ site, siteName }) => [site, siteName]))
}

/** The name of the cell for a pair of sites. It cannot be the name of a pool, because a site's name has no space. */
function moveName(from: string, to: string): string {
  return `${from} ${to}`
}

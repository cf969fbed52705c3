import type { EndpointIndex } from '@windrose/fleet'
import { clientClassesOf, type Dependants, FAMILIES, listDependants, listUnserved } from '@windrose/guarantees'
import type { Family, Service } from '@windrose/steering'
import { DOWN, UP } from '@windrose/steering'

/** The clients of a service behind one fence, or behind none, that ask for one family. */
export interface ServedClientGroup {
  readonly dependants: Dependants
  readonly family: Family
  readonly isServed: boolean
}

/** Lists the clients of a service, and whether they get a healthy address if exactly the endpoints in some rows are healthy. */
export function listClients(
  service: Service,
  { table, maps }: EndpointIndex,
  isHealthy: (row: number) => boolean,
): readonly ServedClientGroup[] {
  const all = listDependants(service, clientClassesOf(service, maps))
  // A family is gone on purpose if the service has addresses, and none of that family.
  const offered = FAMILIES.filter((family) =>
    all.some(({ pools }) => pools.some((pool) => !pool.isLastResort && pool[family].length > 0)),
  )
  const familiesOf = ({ pools }: Dependants): readonly Family[] =>
    pools.some((pool) => !pool.isLastResort && pool.ipv4.length + pool.ipv6.length > 0) ? offered : FAMILIES
  const unserved = listUnserved(service, {
    health: table.health,
    maps,
    familiesOf,
    assume: (_, row) => (isHealthy(row) ? UP : DOWN),
  })
  return all.flatMap((dependants) =>
    familiesOf(dependants).map((family) => {
      const isServed = !unserved.some((group) => group.dependants === dependants && group.family === family)
      return { dependants, family, isServed }
    }),
  )
}

/**
 * The groups of a name that had a healthy address under another revision, and have none now. Each revision numbers its classes of
 * clients differently, so groups are matched by their area. A new area may have taken its clients from any group.
 */
export function findLosers(
  before: readonly ServedClientGroup[],
  after: readonly ServedClientGroup[],
): readonly ServedClientGroup[] {
  const losers = after.filter((group) => {
    if (group.isServed) return false
    const ofFamily = before.filter(({ family }) => family === group.family)
    const ofArea = ofFamily.filter(({ dependants }) => dependants.area === group.dependants.area)
    const same = ofArea.filter((candidate) => clientGroupKey(candidate) === clientGroupKey(group))
    return [same, ofArea, ofFamily].find(({ length }) => length > 0)?.some(({ isServed }) => isServed)
  })
  // Giving up one family does not excuse that the other is dead.
  return losers.length === 0 &&
    after.every(({ family }) => !before.some((candidate) => candidate.isServed && candidate.family === family))
    ? findTotalLoss(before, after)
    : losers
}

/** Like `findLosers`, but finds nothing while any client of the name has a healthy address. */
export function findTotalLoss(
  before: readonly ServedClientGroup[],
  after: readonly ServedClientGroup[],
): readonly ServedClientGroup[] {
  return before.some(({ isServed }) => isServed) && !after.some(({ isServed }) => isServed) ? after : []
}

/** A key that tells the groups of a service apart, whatever endpoints their pools have. */
export function clientGroupKey({ dependants: { area, pools }, family }: ServedClientGroup): string {
  return `${family} ${area} ${pools.map(({ pool }) => pool.siteName)}`
}

/** Formats a group, such as ` for country:DE over IPv6`. It leaves out what does not set the group apart from those that are served. */
export function formatClients({ dependants, family }: ServedClientGroup, all: readonly ServedClientGroup[]): string {
  const served = all.filter(({ isServed }) => isServed)
  const area = dependants.area === undefined || served.length === 0 ? '' : ` for ${dependants.area}`
  return served.some((group) => group.dependants === dependants) ? `${area} over ${family.replace('ip', 'IP')}` : area
}

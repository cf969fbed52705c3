import { allSteps, type Service } from '@windrose/steering'
import { type Compilation, reportOnce } from '../compilation.ts'
import type { Configuration, Site } from '../configuration.ts'
import { possibleTiers } from '../services/possible-tiers.ts'

/** Sites at most this many kilometres apart are taken to be in one city. */
export const CITY_KM = 50

/** The step of a policy that lets the sites of one city share their clients. */
export const NEAREST_CITY = `{ nearest: { tolerance: ${CITY_KM}km } }`

/**
 * Warns of a pool that `nearest` prefers for nobody, because an earlier site is at the same point. `warned` has the names of the sites
 * that already have a warning about their neighbour.
 */
export function warnOfIdleSites(
  compilation: Compilation,
  { sites, services, mapSpecs }: SitesInUse,
  warned: ReadonlySet<string>,
): void {
  const points = sites.map(({ latitude, longitude }) => `${latitude} ${longitude}`)
  const twins = new Set(
    sites.flatMap(({ name, latitude }, i) =>
      latitude === undefined || warned.has(name) || points.indexOf(points[i]!) === i ? [] : i,
    ),
  )
  for (const service of services) {
    const spec = mapSpecs[service.clientMap]
    // Learnt round trips and a bias can tell two sites at one point apart.
    if (spec === undefined || spec.learnt !== undefined) continue
    const biasOf = (site: number): number => spec.sites.find(({ index }) => index === site)?.bias ?? 0
    for (const { site, siteName } of service.pools.filter((pool) => twins.has(pool.site))) {
      const first = sites.find(
        (_, i) =>
          i < site &&
          points[i] === points[site] &&
          biasOf(i) === biasOf(site) &&
          relationIn(service, i, site) === 'rivals',
      )
      if (first === undefined) continue
      reportOnce(compilation, {
        severity: 'warning',
        path: ['services', service.name, 'pools', siteName],
        message: `"${siteName}" is nobody's nearest site: it is at the same point as "${first.name}", which comes first`,
        hint: `to let them share their clients, write ${NEAREST_CITY} in the policy; to keep a standby, add the step failover after that`,
      })
    }
  }
}

/** The sites, and what chooses among them. */
export interface SitesInUse extends Pick<Configuration, 'sites' | 'services'>, Pick<Configuration['geo'], 'mapSpecs'> {}

/** Whether a tolerance joins two sites in some service, and no step `nearest` has to choose between them. */
export function areNeighbours({ sites, services }: SitesInUse, site: Site, other: Site): boolean {
  const [one, two] = [sites.indexOf(site), sites.indexOf(other)]
  const relations = services.map((service) => relationIn(service, one, two))
  return relations.includes('neighbours') && !relations.includes('rivals')
}

/** What the steps `nearest` of a service make of two sites. Undefined if none gets both. */
function relationIn(service: Service, one: number, other: number): 'rivals' | 'neighbours' | undefined {
  const hasBoth = (indexes: readonly number[]): boolean => indexes.includes(one) && indexes.includes(other)
  const hasNearest = allSteps(service.steps).some(({ kind }) => kind === 'nearest')
  if (!hasNearest || !hasBoth(service.pools.map(({ site }) => site))) return undefined
  let relation: 'rivals' | 'neighbours' | undefined
  possibleTiers(service, (tier, neighbours) => {
    if (relation !== 'rivals' && hasBoth(tier.map(({ site }) => site)))
      relation = neighbours.some(hasBoth) ? 'neighbours' : 'rivals'
  })
  return relation
}

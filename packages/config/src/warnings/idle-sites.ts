import { allSteps, type Service } from '@windrose/steering'
import { type Compilation, reportOnce } from '../compilation.ts'
import type { Configuration, Site } from '../configuration.ts'
import { possibleTiers } from '../services/possible-tiers.ts'

/** The distance in kilometres up to which two sites are taken to be in one city. */
export const CITY_KM = 50

/** The step of a policy that lets the sites of one city share their clients. */
export const NEAREST_CITY = `{ nearest: { tolerance: ${CITY_KM}km } }`

/**
 * Warns of a pool that `nearest` prefers for nobody, because an earlier site is at the same point. `warned` has the names of the sites
 * that already have a warning about their neighbour.
 */
export function warnOfIdleSites(compilation: Compilation, inUse: SitesInUse, warned: ReadonlySet<string>): void {
  for (const { service, site, first } of findIdlePools(inUse, inUse.sites)) {
    if (warned.has(site.name)) continue
    reportOnce(compilation, {
      severity: 'warning',
      path: ['services', service.name, 'pools', site.name],
      message: `"${site.name}" is nobody's nearest site: it is at the same point as "${first.name}", which comes first`,
      hint: `to let them share their clients, write ${NEAREST_CITY} in the policy; to keep a standby, add the step failover after that`,
    })
  }
}

/** A pool that `nearest` prefers for nobody, because the earlier site `first` is at the same point. */
interface IdlePool {
  readonly service: Service
  readonly site: Site
  readonly first: Site
}

/** The idle pools that have both of their sites among `candidates`. */
export function* findIdlePools(
  { sites, services, mapSpecs }: SitesInUse,
  candidates: readonly Site[],
): Generator<IdlePool> {
  const located = candidates.filter(({ latitude }) => latitude !== undefined)
  const earlierTwins = new Map<Site, readonly Site[]>()
  for (const twins of Map.groupBy(located, ({ latitude, longitude }) => `${latitude} ${longitude}`).values()) {
    for (const [i, site] of twins.entries()) earlierTwins.set(site, twins.slice(0, i))
  }
  for (const service of services) {
    const spec = mapSpecs[service.clientMap]
    // Learnt round trips and a bias can tell two sites at one point apart.
    if (spec === undefined || spec.learnt !== undefined) continue
    const biasOf = (site: number): number => spec.sites.find(({ index }) => index === site)?.bias ?? 0
    for (const pool of service.pools) {
      const site = sites[pool.site]!
      const first = earlierTwins.get(site)?.find((twin) => {
        const index = sites.indexOf(twin)
        return biasOf(index) === biasOf(pool.site) && relationIn(service, index, pool.site) === 'rivals'
      })
      if (first !== undefined) yield { service, site, first }
    }
  }
}

/** The sites, and what chooses among them. */
export interface SitesInUse extends Pick<Configuration, 'sites' | 'services'>, Pick<Configuration['geo'], 'mapSpecs'> {}

/** Whether a tolerance joins two sites in some service, and no step `nearest` has to choose between them. */
export function areNeighbours({ sites, services }: SitesInUse, site: Site, other: Site): boolean {
  const index = sites.indexOf(site)
  const two = sites.indexOf(other)
  const relations = services.map((service) => relationIn(service, index, two))
  return relations.includes('neighbours') && !relations.includes('rivals')
}

/** What the steps `nearest` of a service make of two sites. Undefined if none gets both. */
function relationIn(service: Service, index: number, other: number): 'rivals' | 'neighbours' | undefined {
  const hasBoth = (indexes: readonly number[]): boolean => indexes.includes(index) && indexes.includes(other)
  const hasNearest = allSteps(service.steps).some(({ kind }) => kind === 'nearest')
  if (!hasNearest || !hasBoth(service.pools.map(({ site }) => site))) return undefined
  let relation: 'rivals' | 'neighbours' | undefined
  possibleTiers(service, (tier, neighbours) => {
    if (relation !== 'rivals' && hasBoth(tier.map(({ site }) => site)))
      relation = neighbours.some(hasBoth) ? 'neighbours' : 'rivals'
  })
  return relation
}

/*
 * Finds pools that are out of the answers, and still respond with errors. Such a pool keeps its connections open, so its clients
 * never ask DNS again (A4). This reads the present results, because the reason of an incident is only its first error.
 */

import type { ServiceChoice } from '@windrose/core'
import { createReporter, type Fleet } from '@windrose/fleet'
import { copyHealth, type Endpoint, healthOf, isDrained, setHealth, UP } from '@windrose/steering'
import type { Incident } from './incident.ts'
import { endpointsAt } from './inputs/avoided-pools.ts'
import { reachOf } from './inputs/reach.ts'
import { isOngoing } from './periods.ts'

/** Whether a pool of the chosen services has left the answers in this incident, and responds with errors. */
export function respondsWithErrors(fleet: Fleet, incident: Incident, isChosen: ServiceChoice): boolean {
  return hasErrorResponse(fleet, leftPools(fleet, incident, isChosen))
}

/** The names of the sites with such a pool. A drained pool counts too, although its failure starts no incident. */
export function findErrorSites(fleet: Fleet, open: readonly Incident[], isChosen: ServiceChoice): ReadonlySet<string> {
  const failed = open.filter((incident) => respondsWithErrors(fleet, incident, isChosen)).map(({ site }) => site)
  const { endpointIndex } = fleet
  const { configuration, table } = endpointIndex
  const isOut = ({ index }: Endpoint): boolean => isDrained(healthOf(table.health, index))
  const isDead = ({ index }: Endpoint): boolean => healthOf(table.health, index).state === 'down'
  const pools = configuration.services.flatMap((service) =>
    service.pools.flatMap((pool) =>
      pool.endpoints.some(isDead) && pool.endpoints.every(isOut) && isChosen(service.name) ? { service, pool } : [],
    ),
  )
  const drained = [...Map.groupBy(pools, ({ pool }) => pool.siteName)].flatMap(([site, some]) => {
    const health = copyHealth(table.health)
    for (const { index } of some.flatMap(({ pool }) => pool.endpoints)) setHealth(health, index, UP)
    // A standby has no connected clients, as nobody would get it even if it were up.
    const used = some
      .slice(0, POOLS_READ)
      .filter(({ service, pool }) => reachOf(service, pool.site, endpointIndex, health) > 0)
    return hasErrorResponse(
      fleet,
      used.map(({ pool }) => pool.endpoints),
    )
      ? site
      : []
  })
  return new Set([...failed, ...drained])
}

/** A standby that nobody got has no connected clients. */
function leftPools({ endpointIndex }: Fleet, { site, services }: Incident, isChosen: ServiceChoice): readonly Pool[] {
  const left = new Set(
    services.flatMap(({ service, outages = [] }) =>
      outages.some((outage) => isOngoing(outage) && outage.leftAt !== undefined && !outage.isIdle) ? service : [],
    ),
  )
  return endpointIndex.configuration.services
    .filter(({ name }) => left.has(name) && isChosen(name))
    .map((service) => endpointsAt(service, site) ?? [])
}

type Pool = readonly Endpoint[]

function hasErrorResponse(fleet: Fleet, pools: readonly Pool[]): boolean {
  const { endpoints, table } = fleet.endpointIndex
  const dead = pools
    .map((pool) => pool.filter(({ index }) => healthOf(table.health, index).state === 'down').slice(0, ENDPOINTS_READ))
    .filter((some) => some.length > 0)
    .slice(0, POOLS_READ)
    .flat()
  if (dead.length === 0) return false
  const report = createReporter(fleet)
  return dead.some(({ index }) => report(endpoints[index]!).respondsWithError)
}

/** The most pools that are read. Each status reads these, and a lost site may have tens of thousands of endpoints. */
const POOLS_READ = 200
const ENDPOINTS_READ = 5

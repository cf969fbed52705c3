/*
 * Finds pools that are out of the answers, and still respond with errors. Such a pool keeps its connections open, so its clients
 * never ask DNS again (A4). This reads the present results, because the reason of an incident is only its first error.
 */

import type { ServiceChoice } from '@windrose/core'
import { createReporter, type Fleet } from '@windrose/fleet'
import { DRAINED, type Endpoint, healthCell, isDeadCell, Verdict } from '@windrose/steering'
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
  const isDrained = ({ index }: Endpoint): boolean => (table.health.cells[index]! & DRAINED) !== 0
  const isDead = ({ index }: Endpoint): boolean => isDeadCell(table.health.cells[index]!)
  const pools = configuration.services.flatMap((service) =>
    service.pools.flatMap((pool) =>
      pool.endpoints.some(isDead) && pool.endpoints.every(isDrained) && isChosen(service.name) ? { service, pool } : [],
    ),
  )
  const drained = [...Map.groupBy(pools, ({ pool }) => pool.siteName)].flatMap(([site, some]) => {
    const cells = table.health.cells.slice()
    for (const { index } of some.flatMap(({ pool }) => pool.endpoints)) cells[index] = healthCell(Verdict.up, 0, 0)
    // A standby has no connected clients, as nobody would get it even if it were up.
    const used = some
      .slice(0, POOLS_READ)
      .filter(({ service, pool }) => reachOf(service, pool.site, endpointIndex, { ...table.health, cells }) > 0)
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
      outages.some((one) => isOngoing(one) && one.leftAt !== undefined && !one.isIdle) ? service : [],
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
    .map((pool) => pool.filter(({ index }) => isDeadCell(table.health.cells[index]!)).slice(0, ENDPOINTS_READ))
    .filter((some) => some.length > 0)
    .slice(0, POOLS_READ)
    .flat()
  if (dead.length === 0) return false
  const report = createReporter(fleet)
  return dead.some(({ index }) => report(endpoints[index]!).respondsWithError)
}

/** Each status reads these, and a lost site may have tens of thousands of endpoints. */
const POOLS_READ = 200
const ENDPOINTS_READ = 5

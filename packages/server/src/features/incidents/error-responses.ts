/*
 * Finds pools that are out of the answers, and still respond with errors. Such a pool keeps its connections open, so its clients
 * never ask DNS again (A4). This reads the present results, because the reason of an incident is only its first error.
 */
import { createReporter, type Fleet } from '@windrose/fleet'
import { DRAINED, type Endpoint, isDeadCell } from '@windrose/steering'
import { groupBy } from '@windrose/system'
import type { ServiceChoice } from '../../core/choose-services.ts'
import type { Incident } from './incident.ts'
import { endpointsAt } from './inputs/avoided-pools.ts'
import { isOngoing } from './periods.ts'

/** Whether a pool of the chosen services has left the answers in this incident, and responds with errors. */
export function respondsWithErrors(fleet: Fleet, incident: Incident, isChosen: ServiceChoice): boolean {
  return hasErrorResponse(fleet, leftPools(fleet, incident, isChosen))
}

/** The names of the sites with such a pool. A drained pool counts too, although its failure starts no incident. */
export function findErrorSites(fleet: Fleet, open: readonly Incident[], isChosen: ServiceChoice): ReadonlySet<string> {
  const failed = open.filter((incident) => respondsWithErrors(fleet, incident, isChosen)).map(({ site }) => site)
  const { configuration, table } = fleet.endpointIndex
  const isDrained = ({ index }: Endpoint): boolean => (table.health.cells[index]! & DRAINED) !== 0
  const pools = configuration.services.flatMap(({ name, pools }) =>
    isChosen(name) ? pools.filter(({ endpoints }) => endpoints.length > 0 && endpoints.every(isDrained)) : [],
  )
  const drained = [...groupBy(pools, ({ siteName }) => siteName)].flatMap(([site, some]) => {
    const endpoints = some.map((pool) => pool.endpoints)
    return hasErrorResponse(fleet, endpoints) ? site : []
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

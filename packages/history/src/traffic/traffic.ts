import type { ClientsRequest } from '@windrose/api'
import type { Server } from '@windrose/core'
import { ApiError, callerKeyOf, orThrow } from '@windrose/core'
import type { Compiled } from '@windrose/snapshot'
import { ClientShares, servicesBySize } from './client-shares.ts'
import { watchCrashes } from './last-crash.ts'
import { TRAFFIC_POLL_MS, TrafficMeter } from './traffic-meter.ts'
import { TRAFFIC_METRICS } from './traffic-metrics.ts'

/**
 * Counts queries, and computes which clients each site gets. `traffic-meter.ts` counts, shares and saves the queries of a week;
 * `client-shares.ts` weighs the clients by them.
 */
export function startTraffic(server: Server): { readonly traffic: TrafficMeter; readonly clientShares: ClientShares } {
  const { host, lifecycle, routes, metrics, served, answering } = server
  const traffic = new TrafficMeter(server, watchCrashes(server))
  const clientShares = new ClientShares(server, traffic)
  host.clock.every(TRAFFIC_POLL_MS, () => traffic.poll())
  lifecycle.onStop(() => traffic.close())
  metrics.add(TRAFFIC_METRICS, { answering, answerTimes: traffic.answerTimes })

  routes.add('GET /api/v1/traffic', async (asked) => traffic.read({ ...asked, ownRateMax: ownRateMax(server) }))
  routes.add('GET /api/v1/clients', async ({ service, ...wanted }, { request, signal }) => {
    const { compiled } = served.current
    const asked = { service: service ?? largestService(compiled), ...wanted }
    checkNames(compiled, asked)
    return orThrow(await clientShares.of(asked, { caller: callerKeyOf(request), signal }))
  })
  return { traffic, clientShares }
}

/**
 * The most queries a second that the fleet's checks send to this server. Each server and agent queries each address every 5 s. One query a
 * second leaves room for several addresses.
 */
function ownRateMax({ served, fleet }: Server): number {
  return served.current.compiled.configuration.server.checksNameServers ? fleet.peers.length + 1 : 0
}

function largestService(compiled: Compiled): string {
  const [largest] = servicesBySize(compiled)
  if (largest === undefined) throw new ApiError(404, 'there is no service yet')
  return largest.name
}

function checkNames({ configuration: { services, sites } }: Compiled, { service, drain }: ClientsRequest): void {
  if (!services.some(({ name }) => name === service)) throw new ApiError(404, `no service "${service.slice(0, 100)}"`)
  if (drain === undefined || sites.some(({ name }) => name === drain.replace(/=\d{1,3}%$/, ''))) return
  throw new ApiError(404, `no site "${drain.slice(0, 100)}"`)
}

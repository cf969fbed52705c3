import type { ClientsRequest } from '@windrose/api'
import { whoAsks } from '../../control/access/limit-callers.ts'
import { ApiError } from '../../control/api-error.ts'
import type { Server } from '../../core/server.ts'
import { servicesBySize } from '../status/main-service.ts'
import { orThrow } from '../what-if/or-throw.ts'
import { ClientShares } from './client-shares.ts'
import { TRAFFIC_POLL_MS, Traffic } from './traffic-meter.ts'
import { TRAFFIC_METRICS } from './traffic-metrics.ts'

export function startTraffic(server: Server): { readonly traffic: Traffic; readonly clientShares: ClientShares } {
  const { host, lifecycle, routes, metrics, served, answering, id } = server
  const traffic = new Traffic({ ...server, server: id, counting: () => answering.current })
  lifecycle.onStop(() => traffic.stop())
  host.clock.every(TRAFFIC_POLL_MS, () => traffic.poll())
  metrics.add(TRAFFIC_METRICS, { traffic, answering })
  const clientShares = new ClientShares({ ...server, whatIf: host.whatIf, traffic })

  routes.add('GET /api/v1/traffic', async (asked) => traffic.read(asked))
  routes.add('GET /api/v1/clients', async ({ service = largestService(), ...wanted }, { request }) => {
    const asked = { service, ...wanted }
    checkNames(asked)
    return orThrow(await clientShares.of(asked, whoAsks(request)))
  })

  return { traffic, clientShares }

  function largestService(): string {
    const [largest] = servicesBySize(served.current.compiled)
    if (largest === undefined) throw new ApiError(404, 'there is no service yet')
    return largest.name
  }

  function checkNames({ service, drain }: ClientsRequest): void {
    const { services, sites } = served.current.compiled.configuration
    if (!services.some(({ name }) => name === service)) throw new ApiError(404, `no service "${service.slice(0, 100)}"`)
    if (drain === undefined || sites.some(({ name }) => name === drain.replace(/=\d{1,3}%$/, ''))) return
    throw new ApiError(404, `no site "${drain.slice(0, 100)}"`)
  }
}

import type { ClientsRequest } from '@windrose/api'
import type { FastifyInstance } from 'fastify'
import { whoAsks } from '../../control/access/limit-callers.ts'
import { addRoute } from '../../control/add-route.ts'
import { ApiError } from '../../control/api-error.ts'
import type { RunningParts } from '../../running-parts.ts'
import { servicesBySize } from '../status/main-service.ts'
import { orThrow } from '../what-if/what-if-routes.ts'

type Parts = Pick<RunningParts, 'served' | 'clientShares'>

export function addClientsRoute(server: FastifyInstance, { served, clientShares }: Parts): void {
  addRoute(server, 'GET /api/v1/clients', async ({ service = largestService(), ...wanted }, { request }) => {
    const asked = { service, ...wanted }
    checkNames(asked)
    return orThrow(await clientShares.of(asked, whoAsks(request)))
  })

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

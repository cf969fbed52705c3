import { printAddress, readAddress } from '@windrose/ip'
import type { FastifyInstance } from 'fastify'
import { addRoute } from '../../control/add-route.ts'
import { ApiError } from '../../control/api-error.ts'
import type { RunningParts } from '../../running-parts.ts'

type Parts = Pick<RunningParts, 'fleet'>

/** The route to which endpoints push their state. */
export function addPushRoute(server: FastifyInstance, { fleet }: Parts): void {
  addRoute(server, 'PUT /api/v1/push/{check}/{endpoint}', async ({ check, endpoint, ...pushed }, reply) => {
    const octets = readAddress(endpoint)
    const address = octets === undefined ? endpoint : printAddress(octets)
    const target = fleet.endpointIndex.targets.find((one) => one.check.name === check && one.address === address)
    if (target === undefined || target.check.type !== 'push') {
      throw new ApiError(404, `no push check "${check.slice(0, 100)}" with an endpoint "${endpoint.slice(0, 100)}"`)
    }
    fleet.push(target, pushed)
    reply.code(204)
  })
}

import { printAddress, readAddress } from '@windrose/ip'
import { ApiError } from '../../core/api-error.ts'
import type { Server } from '../../core/server.ts'

/** Endpoints with a check of type `push` report their own state here. The fleet shares it, and counts it in place of a probe. */
export function startPushes({ routes, fleet }: Server): void {
  routes.add('PUT /api/v1/push/{check}/{endpoint}', async ({ check, endpoint, ...pushed }, { reply }) => {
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

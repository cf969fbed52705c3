import type { Configuration, Grant } from '@windrose/config'
import { ApiError, findExcess, isLimited, refuseExcess, type Server } from '@windrose/core'
import type { ProbeTarget } from '@windrose/health'
import { formatAddress, readAddress } from '@windrose/ip'

/** Endpoints with a check of type `push` report their own state here. The fleet shares it, and counts it in place of a probe. */
export function startPushes({ routes, fleet, served }: Server): void {
  routes.add('PUT /api/v1/push/{check}/{endpoint}', async ({ check, endpoint, ...pushed }, { caller, reply }) => {
    const octets = readAddress(endpoint)
    const address = octets === undefined ? endpoint : formatAddress(octets)
    const target = fleet.endpointIndex.targets.find(
      (candidate) => candidate.check.name === check && candidate.address === address,
    )
    if (target === undefined || target.check.type !== 'push') {
      throw new ApiError(404, `no push check "${check.slice(0, 100)}" with an endpoint "${endpoint.slice(0, 100)}"`)
    }
    if (caller !== undefined && isLimited(caller)) refuseForeign(served.current.compiled.configuration, caller, target)
    fleet.push(target, pushed)
    reply.code(204)
  })
}

/** Endpoints with the same check and address share one result, so the caller must be allowed to touch all of them. */
function refuseForeign(configuration: Configuration, caller: Grant, target: ProbeTarget): void {
  const { endpoints, services, sites } = configuration
  const excesses = endpoints
    .filter(({ targets }) => targets.includes(target.id))
    .map(({ service, site }) =>
      findExcess(configuration, caller, { service: services[service]!.name, site: sites[site]!.name }),
    )
  // Without an endpoint, the target only reports the load of a site.
  if (excesses.length === 0) refuseExcess(configuration, caller, { service: '*', site: '*' })
  const excess = excesses.find((problem) => problem !== undefined)
  if (excess === undefined) return
  const shared = `; that endpoint shares the check and the address with yours: use a push check of your own`
  throw new ApiError(403, excesses.includes(undefined) ? excess + shared : excess)
}

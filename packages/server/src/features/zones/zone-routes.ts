import type { FastifyInstance } from 'fastify'
import { authorOf } from '../../control/access/caller.ts'
import { addRoute } from '../../control/add-route.ts'
import { ApiError } from '../../control/api-error.ts'
import type { RunningParts } from '../../running-parts.ts'
import { listZones } from './list-zones.ts'

type Parts = Pick<RunningParts, 'followedZones' | 'pendingZoneCompiler' | 'log' | 'served' | 'fleet'>

export function addZoneRoutes(server: FastifyInstance, parts: Parts): void {
  server.get('/api/v1/zones', async () => listZones(parts))
  addRoute(server, 'POST /api/v1/zones/{zone}/retransfer', async ({ zone: text }, _reply, caller) => {
    const zone = text.toLowerCase().replace(/\.?$/, '.')
    const secondary = parts.followedZones.find(zone)
    if (secondary === undefined) throw new ApiError(404, `${zone} is not a zone with primaries in the configuration`)
    const by = authorOf(caller, undefined)
    parts.log.info({ event: 'zone_retransfer', zone, by }, `transfer of ${zone} requested by ${by}`)
    const sent = await secondary.retransfer()
    if (sent === undefined) throw new ApiError(503, `no primary has sent ${zone}: ${secondary.failures.join('; ')}`)
    await parts.pendingZoneCompiler.compilePending()
    if (secondary.serial !== sent.serial) {
      throw new ApiError(422, `the copy of ${zone} with serial ${sent.serial} was refused: "windrose status" says why`)
    }
    return { zone, primary: sent.from.address, serial: sent.serial }
  })
}

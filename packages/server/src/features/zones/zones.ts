import type { FoundProblem } from '@windrose/fleet'
import type { Compiled } from '@windrose/snapshot'
import { authorOf } from '../../control/access/caller.ts'
import { ApiError } from '../../control/api-error.ts'
import type { Server } from '../../core/server.ts'
import { feedSecondaries } from './feed-secondaries.ts'
import { FollowedZones } from './follow-primaries.ts'
import { listZones } from './list-zones.ts'
import { waitForZones } from './wait-for-zones.ts'

/** Follows the primaries of zones, feeds their secondaries, and reports DNSSEC keys that end. */
export function startZones(server: Server): void {
  const { routes, lifecycle, served, loader, answering, fleet, log, now } = server
  const followedZones = new FollowedZones(loader, log, now)
  lifecycle.onStop(() => followedZones.stop())
  followedZones.open(served, loader.pendingZoneCompiler, answering, fleet.problems)
  lifecycle.onStop(feedSecondaries({ ...server, zoneRenewer: loader.zoneRenewer }))
  waitForZones(server)
  const reportKeys = (): void =>
    fleet.problems.set('key_ends', (served.current.compiled.keys?.ending ?? []).map(keyProblem))
  served.followFiles(reportKeys)
  reportKeys()

  routes.add('GET /api/v1/zones', async () => listZones({ served, fleet, followedZones }))
  routes.add('POST /api/v1/zones/{zone}/retransfer', async ({ zone: text }, { caller }) => {
    const zone = text.toLowerCase().replace(/\.?$/, '.')
    const secondary = followedZones.find(zone)
    if (secondary === undefined) throw new ApiError(404, `${zone} is not a zone with primaries in the configuration`)
    const by = authorOf(caller, undefined)
    log.info({ event: 'zone_retransfer', zone, by }, `transfer of ${zone} requested by ${by}`)
    const sent = await secondary.retransfer()
    if (sent === undefined) throw new ApiError(503, `no primary has sent ${zone}: ${secondary.failures.join('; ')}`)
    await loader.pendingZoneCompiler.compilePending()
    if (secondary.serial !== sent.serial) {
      throw new ApiError(422, `the copy of ${zone} with serial ${sent.serial} was refused: "windrose status" says why`)
    }
    return { zone, primary: sent.from.address, serial: sent.serial }
  })
}

function keyProblem({ zone, at }: NonNullable<Compiled['keys']>['ending'][number]): FoundProblem {
  const date = new Date(at).toISOString().slice(0, 10)
  const message = `the DNSSEC key of ${zone} ends on ${date} and has no successor: run windrose keys dnssec rollover`
  return { level: 'warn', subject: zone, message }
}

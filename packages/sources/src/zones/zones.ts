import { ApiError, authorOf, formatTime, type Server } from '@windrose/core'
import { formatName } from '@windrose/dns'
import type { FoundProblem } from '@windrose/fleet'
import type { Compiled } from '@windrose/snapshot'
import { feedSecondaries } from './feed-secondaries.ts'
import { FollowedZones } from './follow-primaries.ts'
import { keepSerials } from './keep-serials.ts'
import { listZones } from './list-zones.ts'

/**
 * Zone transfers in both directions, and DNSSEC keys that end. `SecondaryZone` decides when a zone is fetched from its primaries, and
 * `feedSecondaries` when secondaries are notified. The answering threads send the zones to them.
 */
export function startZones(server: Server): void {
  const { routes, served, loader, fleet, log } = server
  const followedZones = new FollowedZones(server)
  keepSerials(server)
  feedSecondaries(server)
  waitForZones(server)
  const reportKeys = (): void =>
    fleet.problems.set('key_ends', (served.current.compiled.keys?.ending ?? []).map(keyProblem))
  served.followFiles(reportKeys)
  reportKeys()

  routes.add('GET /api/v1/zones', async () => listZones(server, followedZones))
  routes.add('POST /api/v1/zones/{zone}/retransfer', async ({ zone: text }, { caller, signal }) => {
    const zone = text.toLowerCase().replace(/\.?$/, '.')
    const secondary = followedZones.find(zone)
    if (secondary === undefined) throw new ApiError(404, `${zone} is not a zone with primaries in the configuration`)
    const by = authorOf(caller, undefined)
    log.info({ event: 'zone_retransfer', zone, by }, `transfer of ${zone} requested by ${by}`)
    const sent = await secondary.retransfer(signal)
    signal.throwIfAborted()
    if (sent === undefined) throw new ApiError(503, `no primary has sent ${zone}: ${secondary.failures.join('; ')}`)
    await loader.pendingZoneCompiler.compilePending()
    if (secondary.serial !== sent.serial) {
      throw new ApiError(422, `the copy of ${zone} with serial ${sent.serial} was refused: "windrose status" says why`)
    }
    return { zone, primary: sent.from.address, serial: sent.serial }
  })
}

/**
 * A server is not ready while it lacks a zone that it was started with. A zone that a reload adds does not count: all servers
 * would become unready at once.
 */
function waitForZones({ readiness, served }: Server): void {
  const missing = (): readonly string[] => served.current.snapshot.awaited?.map((apex) => formatName(apex)) ?? []
  let awaited = missing()
  readiness.waitFor('zones', () => {
    awaited = awaited.filter((zone) => missing().includes(zone))
    return awaited.length === 0 ? undefined : `zones: no primary has sent ${awaited.join(', ')} yet`
  })
}

function keyProblem({ zone, at }: NonNullable<Compiled['keys']>['ending'][number]): FoundProblem {
  const date = formatTime(at).slice(0, 10)
  const message = `the DNSSEC key of ${zone} ends on ${date} and has no successor: run windrose keys dnssec rollover`
  return { level: 'warn', subject: zone, about: { zones: [zone] }, message }
}

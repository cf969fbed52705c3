import type { DrillBody } from '@windrose/api'
import type { Server } from '@windrose/core'
import {
  ApiError,
  authorOf,
  awaitServers,
  formatTime,
  listServers,
  logOverrideMade,
  refuseExcess,
  toOverrideBody,
  touchedBy,
} from '@windrose/core'
import type { Fleet } from '@windrose/fleet'
import type { ClientShares } from '@windrose/history'
import type { Override } from '@windrose/overrides'
import { isExpired } from '@windrose/store'
import { endOverride } from '../overrides/clear-overrides.ts'
import { findObstacles } from '../overrides/obstacles/find-obstacles.ts'
import { warnOfDisk } from '../overrides/override-maker.ts'
import { evaluateDrill } from './evaluate-drill.ts'

/**
 * Starts, follows and ends drills. A drill is a drain with an expiry and a mark, and is cleared like any override.
 * `evaluate-drill.ts` decides whether one may begin.
 */
export function startDrills(server: Server, clientShares: ClientShares): void {
  const { host, lifecycle, routes, fleet, served, log } = server
  const { clock, chance } = host
  lifecycle.onRunning(() => clock.every(WATCH_MS, () => endRiskyDrills(server)))

  routes.add(
    'POST /api/v1/drills',
    async ({ site, for: durationMs, reason, author, dryRun }, { caller, signal, reply }) => {
      refuseExcess(served.current.compiled.configuration, caller, touchedBy({ kind: 'site', site }))
      // A drill that has just expired stays in force until the next step.
      fleet.step()
      const evaluation = await evaluateDrill(server, clientShares, { site, durationMs, signal })
      // Whoever has left during the prediction no longer wants the drain.
      signal.throwIfAborted()
      if (dryRun || evaluation.refusals.length > 0)
        return { ...evaluation, override: null, servers: { have: [], missing: [] } }
      const id = chance.hex(5)
      const createdAt = clock.wallMs()
      const drill: Override = {
        id,
        target: { kind: 'site', site },
        action: 'drain',
        drill: true,
        reason,
        author: authorOf(caller, author),
        createdAt,
        expiresAt: createdAt + durationMs,
      }
      const isKept = fleet.change(fleet.overrides, { made: [drill], isForDuration: true })
      logOverrideMade(log, drill)
      reply.code(201)
      const [servers] = await Promise.all([awaitServers(server, fleet.overrides, ({ made }) => made.has(id)), isKept])
      return {
        ...evaluation,
        warnings: [...evaluation.warnings, ...warnOfDisk(server)],
        override: toOverrideBody(drill),
        servers,
      }
    },
  )

  routes.add('GET /api/v1/drills/{id}', async ({ id }) => {
    const drill = fleet.overrides.set.made.get(id)
    if (drill?.drill !== true) throw new ApiError(404, `no drill with the id "${id}"`)
    const servers = listServers(server, fleet.overrides, ({ made }) => made.has(id))
    const now = clock.wallMs()
    return { now: formatTime(now), end: endOf(fleet, drill, now), servers, sites: measureSites(fleet) }
  })
}

const WATCH_MS = 500

/**
 * Ends drills when another site is in trouble. Every server does that for every drill, so the end depends neither on the command
 * nor on the server that started it.
 */
function endRiskyDrills(server: Server): void {
  const { fleet } = server
  for (const drill of fleet.overrides.inForce) {
    if (drill.drill !== true) continue
    const [trouble] = findObstacles(fleet, { target: drill.target }, ['trouble_elsewhere'])
    if (trouble === undefined) continue
    // The reason is part of the name, so that the history of every release shows it.
    void endOverride(server, drill, `windrose, because ${trouble.message}`)
  }
}

function endOf({ overrides }: Fleet, drill: Override, now: number): DrillBody['end'] {
  const clearing = overrides.set.cleared.get(drill.id)
  if (clearing !== undefined) return { at: formatTime(clearing.at), clearedBy: clearing.by }
  return isExpired(drill, now) ? { at: formatTime(drill.expiresAt!), clearedBy: null } : null
}

/** Servers exchange their answer rates only if some site has a capacity. */
function measureSites({ capacity, endpointIndex, peers }: Fleet): DrillBody['sites'] {
  const uses = new Map(capacity.sites(endpointIndex).map((use) => [use.site, use]))
  const others = peers.filter(({ kind, isAlive }) => kind === 'server' && isAlive)
  const rates = [capacity.published.load, ...others.map(({ body }) => body.load)]
  return endpointIndex.configuration.sites.map(({ name, capacity: configured }) => {
    const flows = rates.flatMap((rate) => rate[name] ?? [])
    const answers = flows.reduce((sum, { fixed, own, taken }) => sum + fixed + own + taken, 0)
    const isReported = configured?.reported !== undefined
    return { site: name, answers: uses.size === 0 ? null : answers, load: uses.get(name)?.load ?? null, isReported }
  })
}

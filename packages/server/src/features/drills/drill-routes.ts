import { randomBytes } from 'node:crypto'
import type { DrillBody } from '@windrose/api'
import type { Fleet } from '@windrose/fleet'
import { isExpired, type Override } from '@windrose/health'
import type { FastifyInstance } from 'fastify'
import { authorOf } from '../../control/access/caller.ts'
import { addRoute } from '../../control/add-route.ts'
import { ApiError } from '../../control/api-error.ts'
import { awaitServers } from '../../control/await-servers.ts'
import { printOverride, printTime } from '../../control/print-values.ts'
import type { RunningParts } from '../../running-parts.ts'
import { logMade, warnOfDisk } from '../overrides/override-routes.ts'
import { evaluateDrill } from './evaluate-drill.ts'

/** Routes to start and follow a drill. A drill is a drain with an expiry and a mark, and is cleared like any override. */
export function addDrillRoutes(server: FastifyInstance, parts: RunningParts): void {
  const { fleet, log } = parts

  addRoute(server, 'POST /api/v1/drills', async ({ site, for: durationMs, reason, author, dryRun }, reply, caller) => {
    // A drill that has just expired stays in force until the next step.
    fleet.step()
    const evaluation = await evaluateDrill(parts, site, durationMs)
    if (dryRun || evaluation.refusals.length > 0)
      return { ...evaluation, override: null, servers: { have: [], missing: [] } }
    const id = randomBytes(5).toString('hex')
    const createdAt = parts.now()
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
    const isKept = fleet.override(drill)
    logMade(log, drill)
    reply.code(201)
    const [servers] = await Promise.all([awaitServers(parts, fleet.overrides, ({ made }) => made.has(id)), isKept])
    return {
      ...evaluation,
      warnings: [...evaluation.warnings, ...warnOfDisk(parts)],
      override: printOverride(drill),
      servers,
    }
  })

  addRoute(server, 'GET /api/v1/drills/{id}', async ({ id }) => {
    const drill = fleet.overrides.set.made.get(id)
    if (drill?.drill !== true) throw new ApiError(404, `no drill with the id "${id}"`)
    const servers = await awaitServers(parts, fleet.overrides, ({ made }) => made.has(id), 0)
    const now = parts.now()
    return { now: printTime(now), end: endOf(fleet, drill, now), servers, sites: measureSites(fleet) }
  })
}

function endOf({ overrides }: Fleet, drill: Override, now: number): DrillBody['end'] {
  const clearing = overrides.set.cleared.get(drill.id)
  if (clearing !== undefined) return { at: printTime(clearing.at), clearedBy: clearing.by }
  return isExpired(drill, now) ? { at: printTime(drill.expiresAt!), clearedBy: null } : null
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

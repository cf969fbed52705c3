import type { ClientsBody, DrillMadeBody } from '@windrose/api'
import { ApiError, orThrow, type Server, throwIfCallerLeft } from '@windrose/core'
import type { ClientShares } from '@windrose/history'
import { warnOfGuarantees } from '@windrose/monitoring'
import { formatList } from '@windrose/text'
import { findObstacles, type ObstacleKind } from '../overrides/obstacles/find-obstacles.ts'
import { findOverrideScope } from '../overrides/override-effect.ts'
import { resolveTarget } from '../overrides/override-maker.ts'

type Evaluation = Pick<DrillMadeBody, 'refusals' | 'warnings' | 'predicted'>

interface Asked {
  readonly site: string
  readonly durationMs: number
  readonly signal: AbortSignal
}

/** Predicts the drain of a site, and lists the reasons against trying it. Throws an ApiError for an unknown site. */
export async function evaluateDrill(
  server: Server,
  clientShares: ClientShares,
  { site, durationMs, signal }: Asked,
): Promise<Evaluation> {
  const { fleet } = server
  const { clock } = server.host
  if (site.includes('*')) throw new ApiError(400, `invalid site "${site}": a drill takes one site, not a pattern`)
  const { affected, ttlSeconds } = findOverrideScope(fleet, [resolveTarget(server, `site:${site}`).target])
  const clients: ClientsBody[] = []
  for (const service of affected.services.slice(0, SERVICES_PREDICTED)) {
    signal.throwIfAborted()
    const options = { signal, withLoads: clients.length === 0 }
    clients.push(orThrow(await clientShares.of({ service, type: 'A', drain: site }, options)))
  }
  // The first has the loads that all services cause together.
  const loads = clients[0]?.loads ?? []
  const services = clients.map(({ service, weighted: { by, moved, moves } }) => ({ service, by, moved, moves }))
  const drain = { id: 'drill', action: 'drain', reason: '', author: '', createdAt: clock.wallMs() } as const
  const target = { kind: 'site', site } as const
  const broken = await warnOfGuarantees(server, { ...drain, target }, signal)
  await throwIfCallerLeft(signal, clock)

  // The prediction may have taken a while: everything from here on reads the present state.
  const endsAt = clock.wallMs() + durationMs
  const overrides = [
    ...fleet.overrides.inForce,
    ...fleet.overrides.planned.filter(({ startsAt }) => startsAt! < endsAt),
  ]
  const obstacles = findObstacles(fleet, { target, overrides, loads }, KINDS)
  const messagesOf = (...kinds: ObstacleKind[]): readonly string[] =>
    obstacles.flatMap(({ kind, message }) => (kinds.includes(kind) ? message : []))
  const stranded = [...new Set(obstacles.flatMap((obstacle) => (obstacle.kind === 'unserved' ? obstacle.service : [])))]
  const refusals = [
    ...(affected.endpoints.length === 0 ? [`${site} has no endpoints`] : []),
    ...messagesOf('other_override', 'trouble_elsewhere'),
    ...(stranded.length === 0 ? [] : [`no other site can serve all clients of ${formatList(stranded, 5)}`]),
    ...messagesOf('over_limit'),
  ]
  return {
    refusals,
    warnings: [
      ...messagesOf('unserved', 'following', 'shared_overload'),
      ...broken,
      ...warnOfUnknownRoom(server, site, loads),
    ],
    predicted: { services, loads, ttlSeconds },
  }
}

const SERVICES_PREDICTED = 5
const KINDS = ['other_override', 'trouble_elsewhere', 'unserved', 'following', 'over_limit', 'shared_overload'] as const

function warnOfUnknownRoom({ fleet }: Server, site: string, loads: ClientsBody['loads']): readonly string[] {
  const known = new Set(loads.flatMap((load) => (load.before === null || load.after === null ? [] : load.site)))
  if (!known.has(site))
    return [`cannot tell whether the other sites have room: ${site} has no capacity or no measured load`]
  const { sites, endpoints } = fleet.endpointIndex.configuration
  const used = new Set(endpoints.map((endpoint) => endpoint.site))
  const unknown = sites.flatMap(({ name }, index) => (used.has(index) && !known.has(name) ? name : []))
  return unknown.length === 0
    ? []
    : [`cannot tell whether there is room at ${formatList(unknown, 5)}: a capacity or a comparable load is missing`]
}

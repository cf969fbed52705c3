import type { PreviewBody } from '@windrose/api'
import { teamsIn } from '@windrose/config'
import type { Fleet } from '@windrose/fleet'
import { matchesOverride, type Override } from '@windrose/overrides'
import { maxOf } from '@windrose/system'
import { DrainPrediction, type OtherTime } from './obstacles/drain-prediction.ts'
import { findObstacles, type Obstacle } from './obstacles/find-obstacles.ts'

/** Computes the effect of overrides of one target that are not in force yet. Obstacles are only warnings here (H6). */
export function predictOverride(
  fleet: Fleet,
  overrides: readonly Pick<Override, 'target' | 'action'>[],
  time?: OtherTime,
): Omit<PreviewBody, 'detours'> {
  const { configuration } = fleet.endpointIndex
  const teamOf = teamsIn(configuration)
  const matched = configuration.endpoints.filter(({ endpoint }) =>
    overrides.some(({ target }) => matchesOverride(target, endpoint.id, teamOf)),
  )
  const unsteered = new Set(configuration.unsteered)
  const touched = new Set(
    matched.flatMap(({ service, servedBy, lastResortOf }) =>
      servedBy.filter((user) => user === service || !(unsteered.has(user) || lastResortOf?.includes(user))),
    ),
  )
  const { target, action } = overrides.find((override) => override.action !== 'up') ?? overrides[0]!
  const obstacles = action === 'up' ? [] : listObstacles(fleet, target, action, time)
  const stranded = new Set(obstacles.flatMap((obstacle) => (obstacle.kind === 'unserved' ? obstacle.service : [])))
  const affected = configuration.services.filter(({ index, name }) => touched.has(index) || stranded.has(name))
  return {
    affected: {
      endpoints: [...new Set(matched.map(({ endpoint }) => endpoint.id))],
      services: affected.map(({ name }) => name),
    },
    ttlSeconds: Math.max(0, maxOf(affected.map(({ ttl }) => ttl.max))),
    warnings: obstacles.map(({ message }) => message),
    stranded: [...stranded],
  }
}

function listObstacles(
  fleet: Fleet,
  target: Override['target'],
  how: 'drain' | 'down',
  { health, alsoDrained = [] }: OtherTime = {},
): readonly Obstacle<(typeof OF_CLIENTS | typeof OF_LOAD)[number]>[] {
  const own = new DrainPrediction(fleet, target, how, health && { health })
  // The table of another time has the other drains already, and so would lose the load that they move.
  const ofLoad = alsoDrained.length > 0 ? new DrainPrediction(fleet, target, how, { alsoDrained }) : own
  return [
    ...findObstacles(fleet, { target, prediction: own }, OF_CLIENTS),
    ...findObstacles(fleet, { target, prediction: ofLoad }, OF_LOAD),
  ]
}

const OF_CLIENTS = ['unserved', 'following'] as const
const OF_LOAD = ['over_limit', 'maybe_over_limit', 'over_capacity', 'shared_overload'] as const

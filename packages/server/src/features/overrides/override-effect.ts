import type { PreviewBody } from '@windrose/api'
import { teamsIn } from '@windrose/config'
import type { Fleet } from '@windrose/fleet'
import { matchesOverride, type Override } from '@windrose/health'
import { maxOf } from '@windrose/system'
import { DrainPrediction, type OtherTime } from './obstacles/drain-prediction.ts'
import { findObstacles, type Obstacle, type ObstacleKind } from './obstacles/find-obstacles.ts'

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
      servedBy.filter((one) => one === service || !(unsteered.has(one) || lastResortOf?.includes(one))),
    ),
  )
  const { target, action } = overrides.find((one) => one.action !== 'up') ?? overrides[0]!
  const find = <Kind extends ObstacleKind>(
    kinds: readonly Kind[],
    prediction: DrainPrediction,
  ): readonly Obstacle<Kind>[] => findObstacles(fleet, { target, prediction }, kinds)
  const predict = (at?: OtherTime): DrainPrediction =>
    new DrainPrediction(fleet, target, action === 'down' ? action : 'drain', at)
  const own = predict(time?.health && { health: time.health })
  // The table of another time has the other drains already, and so would lose the load that they move.
  const ofLoad = time?.alsoDrained?.length ? predict({ alsoDrained: time.alsoDrained }) : own
  const obstacles = action === 'up' ? [] : [...find(OF_CLIENTS, own), ...find(OF_LOAD, ofLoad)]
  const stranded = new Set(obstacles.flatMap((one) => (one.kind === 'unserved' ? one.service : [])))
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

const OF_CLIENTS = ['unserved', 'following'] as const
const OF_LOAD = ['over_limit', 'maybe_over_limit', 'over_capacity', 'shared_overload'] as const

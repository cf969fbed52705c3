import type { PreviewBody } from '@windrose/api'
import { teamsIn } from '@windrose/config'
import type { Fleet } from '@windrose/fleet'
import { matchesOverride, type Override } from '@windrose/health'
import { maxOf } from '@windrose/system'
import { DrainPrediction } from './obstacles/drain-prediction.ts'
import { findObstacles } from './obstacles/find-obstacles.ts'

/** Computes the effect of overrides of one target that are not in force yet. Obstacles are only warnings here (H6). */
export function predictOverride(fleet: Fleet, overrides: readonly Pick<Override, 'target' | 'action'>[]): PreviewBody {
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
  const obstacles =
    action === 'up'
      ? []
      : findObstacles(fleet, { target, prediction: new DrainPrediction(fleet, target, action) }, WARNINGS)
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

const WARNINGS = [
  'unserved',
  'following',
  'over_limit',
  'maybe_over_limit',
  'over_capacity',
  'shared_overload',
] as const

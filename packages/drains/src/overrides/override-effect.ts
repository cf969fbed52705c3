import type { PreviewBody } from '@windrose/api'
import { teamsIn } from '@windrose/config'
import type { Fleet } from '@windrose/fleet'
import { matchesOverride, type Override } from '@windrose/overrides'
import { healthOf, isHealthy } from '@windrose/steering'
import { maxOf } from '@windrose/system'
import { isFullDrain, type OverrideTarget, percentOf } from '@windrose/text'
import { DrainPrediction } from './obstacles/drain-prediction.ts'
import { type DrainedTarget, tableUnder } from './obstacles/drained-target.ts'
import { findObstacles } from './obstacles/find-obstacles.ts'
import type { OverridePeriod } from './preview/calendar.ts'

/** The endpoints and services that an override concerns, and for how long their answers are cached. */
export type OverrideScope = Pick<PreviewBody, 'affected' | 'ttlSeconds'>

/** Finds the scope of overrides. A service counts for its last resort only while one of its own endpoints is out of service. */
export function findOverrideScope({ endpointIndex }: Fleet, targets: readonly OverrideTarget[]): OverrideScope {
  const { configuration, table } = endpointIndex
  const teamOf = teamsIn(configuration)
  const matched = configuration.endpoints.filter(({ endpoint }) =>
    targets.some((target) => matchesOverride(target, endpoint.id, teamOf)),
  )
  const weakened = new Set(
    configuration.endpoints.flatMap(({ endpoint, servedBy, lastResortOf }) =>
      isHealthy(healthOf(table.health, endpoint.index)) ? [] : servedBy.filter((user) => !lastResortOf?.includes(user)),
    ),
  )
  const unsteered = new Set(configuration.unsteered)
  const touched = new Set(
    matched.flatMap(({ service, servedBy, lastResortOf }) =>
      servedBy.filter(
        (user) => user === service || (!unsteered.has(user) && (!lastResortOf?.includes(user) || weakened.has(user))),
      ),
    ),
  )
  const affected = configuration.services.filter(({ index }) => touched.has(index))
  return {
    affected: {
      endpoints: [...new Set(matched.map(({ endpoint }) => endpoint.id))],
      services: affected.map(({ name }) => name),
    },
    ttlSeconds: Math.max(0, maxOf(affected.map(({ ttl }) => ttl.max))),
  }
}

/**
 * Predicts what the loss of a target does to the load of sites and to other names, in one period. It reads the present load at once,
 * and returns the function that computes the result. Obstacles are only warnings here (H6).
 */
export function predictLoss(
  fleet: Fleet,
  own: Override,
  drained: DrainedTarget,
  { overrides, booked }: Pick<OverridePeriod, 'overrides' | 'booked'>,
): () => Pick<PreviewBody, 'stranded' | 'warnings'> {
  const { target } = own
  const how = own.action === 'drain' ? 'drain' : 'down'
  const percent = percentOf(own)
  const ofClients = new DrainPrediction(fleet, target, how, {
    percent,
    health: tableUnder(drained, overrides, own.createdAt),
  })
  // The table of another time has the booked drains already, and so would lose the load that they move.
  const alsoDrained = booked.filter(isFullDrain).map((override) => override.target)
  const ofLoad = alsoDrained.length > 0 ? new DrainPrediction(fleet, target, how, { percent, alsoDrained }) : ofClients
  return () => ({
    stranded: [...new Set(ofClients.loss.unserved.map(({ dependants }) => dependants.service.name))],
    warnings: [
      ...findObstacles(fleet, { target, prediction: ofClients }, ['following']),
      ...findObstacles(fleet, { target, prediction: ofLoad }, OF_LOAD),
    ].map(({ message }) => message),
  })
}

const OF_LOAD = ['over_limit', 'maybe_over_limit', 'over_capacity', 'shared_overload'] as const

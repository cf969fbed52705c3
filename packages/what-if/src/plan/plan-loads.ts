import type { PlannedLoadBody } from '@windrose/api'
import type { MeasuredLoads } from '@windrose/guarantees'
import { predictLoads, serviceLoadShares } from '../predict-loads.ts'
import { predictorOf, type Side } from '../side.ts'
import type { ServiceMovement } from './plan-moves.ts'

/** The load of a site, and whether it or the limit changes. */
export interface PlannedLoad {
  readonly body: PlannedLoadBody
  readonly isChanged: boolean
}

/**
 * The load of each site before and after the moves: in the unit of its capacity, or without one as its share of all answers.
 * Empty without a running server.
 */
export function planLoads(
  measured: MeasuredLoads | undefined,
  was: Side,
  is: Side,
  moved: readonly ServiceMovement[],
): readonly PlannedLoad[] {
  if (measured === undefined) return []
  const before = was.configuration
  const after = is.configuration
  const answers = new Map<string, number>()
  for (const { site, answers: rate } of measured.answers) {
    for (const key of ['', site]) answers.set(key, (answers.get(key) ?? 0) + rate)
  }
  const partOf = serviceLoadShares(predictorOf(was, measured).answers, before.services.length)
  const predictor = predictorOf(is, measured)
  const moving = moved
    .filter(({ part }) => part > 0)
    .map(({ body, part }) => ({
      ...body,
      partOf: (site: string) => part * partOf(body.service, site),
      spillsTo: (site: string) => predictor.spillsTo(body.serviceAfter, site),
    }))
  const uses = new Map(measured.sites.map((use) => [use.site, use]))
  const capacities = new Map(after.sites.map(({ name, capacity }) => [name, capacity]))
  const names = [...new Set([...before.sites, ...after.sites].map(({ name }) => name))]
  const isNew = (site: string): boolean => !before.sites.some(({ name }) => name === site)
  const inUnits = names.map((name) => {
    const unit = uses.get(name)?.unit ?? (isNew(name) ? capacities.get(name)?.unit : undefined)
    const capacity = capacities.get(name)
    const limit =
      capacity !== undefined && capacity.unit === unit ? capacity.value * capacity.maxUtilization : undefined
    return {
      name,
      limit,
      load: unit === undefined ? null : { unit, value: isNew(name) ? 0 : (uses.get(name)?.load ?? null) },
    }
  })
  const total = answers.get('') ?? 0
  const inShares = names.map((name) => ({
    name,
    load: { unit: 'share', value: total === 0 ? null : (answers.get(name) ?? 0) / total },
  }))
  const loads = predictLoads(inUnits, moving)
  const shares = predictLoads(inShares, moving)
  return names.map((site, i) => {
    const { load, limit = null } = inUnits[i]!
    const { unit, value } = load ?? inShares[i]!.load
    const body = { site, unit, before: value, after: (load === null ? shares : loads).get(site) ?? null, limit }
    const isMoved = value !== null && body.after !== value
    return { body, isChanged: isMoved || limit !== (uses.get(site)?.limit ?? null) }
  })
}

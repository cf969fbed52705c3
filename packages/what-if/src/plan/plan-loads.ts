import type { PlannedLoadBody } from '@windrose/api'
import type { Configuration } from '@windrose/config'
import { predictLoads } from '../predict-loads.ts'
import type { MeasuredLoads } from '../simulate/measured-loads.ts'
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
  before: Configuration,
  after: Configuration,
  moved: readonly ServiceMovement[],
): readonly PlannedLoad[] {
  if (measured === undefined) return []
  const answers = new Map<string, number>()
  const add = (key: string, more: number): unknown => answers.set(key, (answers.get(key) ?? 0) + more)
  for (const { service, site, answers: count } of measured.answers) {
    for (const key of ['', site, `${service} ${site}`]) add(key, count)
  }
  const moving = moved
    .filter(({ part }) => part > 0)
    .map(({ body, part }) => ({
      ...body,
      partOf: (site: string) =>
        part *
        (answers.get(site)
          ? (answers.get(`${body.service} ${site}`) ?? 0) / answers.get(site)!
          : 1 / before.services.length),
    }))
  const uses = new Map(measured.sites.map((use) => [use.site, use]))
  const capacities = new Map(after.sites.map(({ name, capacity }) => [name, capacity]))
  const names = [...new Set([...before.sites, ...after.sites].map(({ name }) => name))]
  const isNew = (site: string): boolean => !before.sites.some(({ name }) => name === site)
  const inUnits = names.map((name) => {
    const unit = uses.get(name)?.unit ?? (isNew(name) ? capacities.get(name)?.unit : undefined)
    return { name, load: unit === undefined ? null : { unit, value: isNew(name) ? 0 : (uses.get(name)?.load ?? null) } }
  })
  const total = answers.get('') ?? 0
  const inShares = names.map((name) => ({
    name,
    load: { unit: 'share', value: total === 0 ? null : (answers.get(name) ?? 0) / total },
  }))
  const [loads, shares] = [predictLoads(inUnits, moving), predictLoads(inShares, moving)]
  const touched = new Set(moving.flatMap(({ moves }) => moves.flatMap(({ from, to }) => [from, to])))
  return names.map((site, i) => {
    const { load } = inUnits[i]!
    const { unit, value } = load ?? inShares[i]!.load
    const capacity = capacities.get(site)
    const limit = capacity?.unit === unit ? capacity.value * capacity.maxUtilization : null
    const body = { site, unit, before: value, after: (load === null ? shares : loads).get(site) ?? null, limit }
    const isMoved = touched.has(site) && value !== null && body.after !== value
    return { body, isChanged: isMoved || limit !== (uses.get(site)?.limit ?? null) }
  })
}

import type { DrainBody } from '@windrose/api'
import { teamsIn } from '@windrose/config'
import { poolOf, underOverride } from '@windrose/fleet'
import { classesOf, type Dependants, kindsOf, listDependants } from '@windrose/guarantees'
import { isDrainAfterFall, isOfPlatform, type Override, rankOverrides } from '@windrose/health'
import {
  cellAt,
  cellResult,
  DRAINED,
  decide,
  type Endpoint,
  type Family,
  type HealthTable,
  isAllDown,
  isPassiveCell,
  Verdict,
} from '@windrose/steering'
import { printFirst } from '@windrose/text'
import type { DrainedTarget } from './drained-target.ts'

interface Situation extends DrainedTarget {
  readonly health: HealthTable
  readonly overrideOf: Ranking
  /** The winning override may hide these. */
  readonly platformsOf: Ranking
  readonly deployOf: Ranking
}

type Ranking = ReturnType<typeof rankOverrides>

export type Staying = DrainBody['staying'][number] & {
  /** Another deploy has drained an endpoint that these clients might get. */
  readonly hasRival: boolean
}

/**
 * Finds the services with clients that would still get the target under these overrides, or no working address in its place.
 * It asks the code that answers, so it needs no list of the reasons why a drain may not work.
 */
export function findStaying(target: DrainedTarget, overrides: readonly Override[], timeMs: number): readonly Staying[] {
  const { index, checked } = target
  const rank = (some: readonly Override[]): Ranking => rankOverrides(some, timeMs, teamsIn(index.configuration))
  const overrideOf = rank(overrides)
  const cells = checked.cells.slice()
  for (const row of target.nearby) {
    const override = overrideOf(index.endpoints[row]!.id)
    for (let at = row; at < cells.length; at += checked.endpoints) cells[at] = underOverride(cells[at]!, override)
  }
  const situation = {
    ...target,
    health: { ...checked, cells },
    overrideOf,
    platformsOf: rank(overrides.filter(isOfPlatform)),
    deployOf: rank(overrides.filter(({ deploy }) => deploy !== undefined)),
  }
  return target.services.flatMap((service) => {
    const groups = [...listDependants(service, classesOf(service, index.maps))].flatMap((dependants) => {
      const family = dependants.families.find((one) => !canLeave(dependants, one, situation))
      return family === undefined ? [] : explain(dependants, family, situation)
    })
    // An announced outage excuses a fence, but neither of these.
    return groups.find((one) => one.defeatsPlatform) ?? groups.find((one) => one.hasRival) ?? groups[0] ?? []
  })
}

/** Each kind of client is asked as if the target were its nearest site, which saves a decision for every order of the sites. */
function canLeave({ service, clients, pools }: Dependants, family: Family, situation: Situation): boolean {
  const { index, rows, health, checked } = situation
  const isTarget = (endpoint: Endpoint): boolean => rows.has(endpoint.index)
  const sites = pools.flatMap((reached) => (reached[family].some(isTarget) ? reached.pool.site : []))
  // If no vantage has IPv6, all IPv6 endpoints serve without a result.
  const isUnchecked = pools.every((reached) =>
    reached[family].every((one) => cellResult(checked.cells[one.index]!) === Verdict.unknown),
  )
  return kindsOf(service, index.maps)
    .filter((kind) => clients.includes(kind))
    .flatMap((kind) => sites.map((site) => ({ ...kind, sites: [site] })))
    .every((client) => {
      const works = ({ index: row }: Endpoint): boolean =>
        (health.cells[row]! & DRAINED) === 0 &&
        (isUnchecked || cellResult(cellAt(checked, client.view, row)) === Verdict.up)
      const { variants, basis } = decide(service, family, client, health, index.table.shares)
      if (variants.length === 0) return !isAllDown(basis)
      return variants.every(({ endpoints }) => !endpoints.some(isTarget) && endpoints.some(works))
    })
}

function explain({ service, area, families, pools }: Dependants, family: Family, situation: Situation): Staying {
  const { rows, checked, overrideOf, platformsOf, deployOf } = situation
  const endpoints = pools.flatMap((reached) => reached[family])
  const others = endpoints.filter(({ index }) => !rows.has(index))
  const lastResorts = others.filter(
    ({ id, index }) => cellResult(checked.cells[index]!) === Verdict.up && isFullDrain(overrideOf(id)),
  )
  const reasons = endpoints.flatMap(({ id, index }) => {
    const [override, pool] = [overrideOf(id), poolOf(id)]
    if (rows.has(index)) return override?.action === 'up' ? `${pool} ${describe(override)}` : []
    if (override !== undefined && override.action !== 'up') return `${pool} ${describe(override)}`
    const result = cellResult(checked.cells[index]!)
    if (result === Verdict.up) return []
    if (isPassiveCell(checked.cells[index]!)) return `${id} is passive`
    return `${id} ${result === Verdict.down ? 'is down' : 'has no check result'}`
  })
  const clients = `${service.name}${family === families[0] ? '' : ' over IPv6'}${area === undefined ? '' : ` in ${area}`}`
  const why = reasons.length === 0 ? 'no other endpoint can take them' : printFirst([...new Set(reasons)], 3)
  const verb = lastResorts.length > 0 ? 'may get any of its drained pools' : 'cannot leave'
  return {
    service: service.name,
    message: `clients of ${clients} ${verb}: ${why}`,
    defeatsPlatform: lastResorts.some(({ id }) => isFullDrain(platformsOf(id))),
    hasRival: others.some(({ id }) => deployOf(id) !== undefined),
  }
}

function isFullDrain(override: Override | undefined): boolean {
  return override?.action === 'drain' && override.percent === undefined && !isDrainAfterFall(override)
}

function describe(override: Override): string {
  const { action, author, reason } = override
  if (isDrainAfterFall(override)) return 'awaits "windrose failback"'
  return `is ${action === 'drain' ? 'drained' : `forced ${action}`} (${author}: ${reason})`
}

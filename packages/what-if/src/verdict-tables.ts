import { type Configuration, teamsIn } from '@windrose/config'
import { createTable, underOverride, viewVantages } from '@windrose/fleet'
import { differInShare, matchesOverride, type Override, rankOverrides } from '@windrose/overrides'
import type { EndpointHealth } from '@windrose/steering'
import {
  copyRows,
  fillHealth,
  type HealthTable,
  healthOf,
  mapHealth,
  PASSIVE,
  plainHealth,
  UP,
  type Verdict,
} from '@windrose/steering'
import type { OverrideTarget } from '@windrose/text'

/** The parts of a configuration that tables of verdicts depend on. */
export type VerdictTable = Pick<
  Configuration,
  'endpoints' | 'services' | 'sites' | 'health' | 'teams' | 'templates' | 'hosts'
>

/** The endpoints of a configuration with the verdicts of their checks, without overrides. */
export interface CheckedEndpoints {
  readonly configuration: VerdictTable
  readonly health: HealthTable
}

/** The verdicts of a configuration in which all endpoints are up. */
export function allUp(configuration: VerdictTable): CheckedEndpoints {
  return { configuration, health: fillHealth(createTable(configuration).health, UP) }
}

/** A table in which all endpoints are up, except those that are passive now. */
export function allAlive(configuration: VerdictTable, health: HealthTable): HealthTable {
  return mapCells(configuration, health, (cell) => (cell.state === 'passive' ? PASSIVE : UP))
}

/**
 * Copies verdicts to another configuration. Endpoints with the same id keep their verdicts in the views that both have; a new
 * view starts as a copy of the global one. New endpoints are up, and are listed.
 */
export function carryOver(
  from: CheckedEndpoints,
  configuration: VerdictTable,
): CheckedEndpoints & { readonly unknown: readonly string[] } {
  const { health } = allUp(configuration)
  const rows = new Map(from.configuration.endpoints.map(({ endpoint }) => [endpoint.id, endpoint.index]))
  const views = viewRows(from.configuration, configuration)
  const unknown: string[] = []
  for (const { endpoint } of configuration.endpoints) {
    const row = rows.get(endpoint.id)
    if (row === undefined) {
      unknown.push(endpoint.id)
      continue
    }
    for (const [view, known] of views.entries())
      copyRows({ table: from.health, view: known, row }, { table: health, view, row: endpoint.index })
  }
  return { configuration, health, unknown }
}

/** For each view of `to`, the view of `from` with the same vantage; 0 (the global one) for new views. */
function viewRows(from: VerdictTable, to: VerdictTable): readonly number[] {
  const known = viewVantages(from.health)
  return [0, ...viewVantages(to.health).map((vantage) => known.indexOf(vantage) + 1)]
}

/** Replaces the verdicts of some endpoints, by id. Those in `passive` must be down. */
export function withVerdicts(
  { configuration, health }: CheckedEndpoints,
  verdicts: ReadonlyMap<string, Verdict>,
  passive?: ReadonlySet<string>,
): CheckedEndpoints {
  const cellOf = (cell: EndpointHealth, id: string): EndpointHealth => {
    const verdict = verdicts.get(id)
    if (verdict === undefined) return cell
    return { ...(passive?.has(id) ? PASSIVE : plainHealth(verdict)), stability: cell.stability }
  }
  return { configuration, health: mapCells(configuration, health, cellOf) }
}

/** The assumed verdict of some endpoints. */
export interface AssumedVerdict {
  readonly target: OverrideTarget
  readonly verdict: typeof Verdict.up | typeof Verdict.down
}

/** Applies assumed verdicts; later ones replace earlier ones. */
export function assume(
  { configuration, health }: CheckedEndpoints,
  assumed: readonly AssumedVerdict[],
): CheckedEndpoints {
  const teamOf = teamsIn(configuration)
  const cellOf = (cell: EndpointHealth, id: string): EndpointHealth => {
    const last = assumed.findLast(({ target }) => matchesOverride(target, id, teamOf))
    return last === undefined ? cell : plainHealth(last.verdict)
  }
  return { configuration, health: mapCells(configuration, health, cellOf) }
}

/** Applies overrides to the verdicts of checks. */
export function underOverrides(
  { configuration, health }: CheckedEndpoints,
  overrides: readonly Override[],
  nowMs: number,
): HealthTable {
  // An assumed drain replaces a partial drain of its target, as a real one would.
  const assumed = overrides.filter(({ createdAt }) => createdAt === Number.POSITIVE_INFINITY)
  const isReplaced = (override: Override): boolean =>
    override.percent !== undefined &&
    !assumed.includes(override) &&
    assumed.some((other) => differInShare(override, other))
  const overrideOf = rankOverrides(
    overrides.filter((override) => !isReplaced(override)),
    nowMs,
    teamsIn(configuration),
  )
  const deciding = new Map(configuration.endpoints.map(({ endpoint }) => [endpoint.id, overrideOf(endpoint.id)]))
  return mapCells(configuration, health, (cell, id) => underOverride(cell, deciding.get(id)))
}

/** Ids of the endpoints that targets match, but whose state an override forces anyway. */
export function forcedAmong(
  configuration: VerdictTable,
  health: HealthTable,
  targets: readonly OverrideTarget[],
): string[] {
  const teamOf = teamsIn(configuration)
  return configuration.endpoints.flatMap(({ endpoint }) => {
    const isForced = healthOf(health, endpoint.index).isForced
    return isForced && targets.some((target) => matchesOverride(target, endpoint.id, teamOf)) ? endpoint.id : []
  })
}

function mapCells(
  { endpoints }: VerdictTable,
  health: HealthTable,
  map: (cell: EndpointHealth, id: string) => EndpointHealth,
): HealthTable {
  return mapHealth(health, (cell, row) => map(cell, endpoints[row]!.endpoint.id))
}

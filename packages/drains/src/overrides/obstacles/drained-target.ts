import { teamsIn } from '@windrose/config'
import { type EndpointIndex, type EndpointRecord, type Fleet, underOverride } from '@windrose/fleet'
import { compileTarget, type Override, rankOverrides } from '@windrose/overrides'
import { changeRow, copyHealth, type Endpoint, type HealthTable, type Service } from '@windrose/steering'
import { type OverrideTarget, parseEndpointId } from '@windrose/text'
import { Reliability } from './reliability.ts'

/** The target of a drain at one moment. */
export interface DrainedTarget {
  readonly index: EndpointIndex
  /** Its endpoints, by their rows in the health table. */
  readonly rows: ReadonlySet<number>
  /** The steered services that can answer with them. */
  readonly services: readonly Service[]
  /** The rows of all endpoints of the target's services, and of those that can answer with it. */
  readonly nearby: ReadonlySet<number>
  /** The same rows, by the index of each service that can answer with them. */
  readonly nearbyOf: ReadonlyMap<number, readonly number[]>
  /** In the `nearby` rows, it has the verdicts of the checks without any override. */
  readonly checked: HealthTable
  /** The records of the `nearby` rows. A source may change the fleet's rows while a deploy asks other servers. */
  readonly records: ReadonlyMap<number, EndpointRecord>
  readonly reliability: Reliability
}

/**
 * Reads the endpoints and services of a drain's target. Pipelines ask every second, so it reads only the services that the target concerns.
 */
export function readDrainedTarget(fleet: Fleet, target: OverrideTarget): DrainedTarget {
  const { endpointIndex: index, verdicts } = fleet
  const scopes = SCOPES.getOrInsertComputed(index, () => new WeakMap())
  const scope = scopes.getOrInsertComputed(target, () => findScope(index, target))
  const { health } = index.table
  const checked = { ...copyHealth(health), changesAt: health.changesAt.slice() }
  verdicts.writeChecked(index, scope.nearby, checked)
  const records = new Map(scope.nearby.values().map((row) => [row, verdicts.records.rows[row]!]))
  return { ...scope, index, records, checked, reliability: new Reliability(fleet) }
}

/** The health table with these overrides in the `nearby` rows, in place of those in force. */
export function tableUnder(
  { index, nearby, checked }: DrainedTarget,
  overrides: readonly Override[],
  timeMs: number,
): HealthTable {
  const overrideOf = rankOverrides(overrides, timeMs, teamsIn(index.configuration))
  const health = copyHealth(checked)
  for (const row of nearby) {
    const override = overrideOf(index.endpoints[row]!.id)
    changeRow(health, row, (cell) => underOverride(cell, override))
  }
  return health
}

type Scope = Pick<DrainedTarget, 'rows' | 'services' | 'nearby' | 'nearbyOf'>

const SCOPES = new WeakMap<EndpointIndex, WeakMap<OverrideTarget, Scope>>()

function findScope({ configuration }: EndpointIndex, target: OverrideTarget): Scope {
  const matches = compileTarget(target, teamsIn(configuration))
  const matched = configuration.endpoints.filter(({ endpoint }) => matches(parseEndpointId(endpoint.id)))
  const concerned = new Set(matched.flatMap(({ servedBy }) => servedBy))
  const nearby = new Set<number>()
  const nearbyOf = new Map(concerned.values().map((service): [number, number[]] => [service, []]))
  for (const { endpoint, servedBy } of configuration.endpoints) {
    for (const service of servedBy.filter((candidate) => concerned.has(candidate))) {
      nearby.add(endpoint.index)
      nearbyOf.get(service)!.push(endpoint.index)
    }
  }
  for (const service of configuration.unsteered ?? []) concerned.delete(service)
  const services = [...concerned].map((service) => configuration.services[service]!)
  const rows = new Set(matched.map(({ endpoint }) => endpoint.index))
  return { rows, services, nearby, nearbyOf }
}

/** The endpoints in some rows of the health table. */
export function endpointsIn({ index }: DrainedTarget, rows: Iterable<number>): readonly Endpoint[] {
  return [...rows].map((row) => index.configuration.endpoints[row]!.endpoint)
}

/** The record of an endpoint near a drained target. */
export function recordInTarget({ records }: DrainedTarget, { index }: Endpoint): EndpointRecord {
  return records.get(index)!
}

/** The endpoints of the target, by `service/site`. */
export function poolsIn(target: DrainedTarget): ReadonlyMap<string, readonly Endpoint[]> {
  return Map.groupBy(endpointsIn(target, target.rows), (endpoint) => recordInTarget(target, endpoint).pool.name)
}

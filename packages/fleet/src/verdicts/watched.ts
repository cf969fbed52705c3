import type { Configuration } from '@windrose/config'
import {
  type CheckRule,
  evaluateRule,
  leavesOf,
  listTargets,
  type ProbeTarget,
  type TargetList,
  type TargetState,
} from '@windrose/health'
import { renewRows, type Table } from '../table/table.ts'

export type WatchedConfiguration = Pick<
  Configuration,
  'endpoints' | 'services' | 'sites' | 'probeTargets' | 'health' | 'revision'
>

/** The endpoints of one configuration, with the table that holds their verdicts. */
export interface Watched {
  readonly configuration: WatchedConfiguration
  readonly table: Table
  readonly list: TargetList
  /** The probed targets in the order of the list. */
  readonly targets: readonly ProbeTarget[]
  /** The targets that push their state, with their positions. */
  readonly pushing: readonly { readonly position: number; readonly id: string; readonly ttlMs: number }[]
  /** The endpoints by row of the table. */
  readonly endpoints: readonly WatchedEndpoint[]
  /** The endpoints whose verdict depends on a target, by the target's position. */
  readonly endpointsOf: readonly (readonly WatchedEndpoint[])[]
}

export interface WatchedEndpoint {
  readonly index: number
  /** `service/site/target` */
  readonly id: string
  readonly rule: CheckRule
  /** Positions of its targets in the list, by target id. */
  readonly positions: ReadonlyMap<string, number>
  /** Positions of the targets that affect the verdict. */
  readonly counting: readonly number[]
}

/**
 * Switches to other endpoints of the same configuration: those in the `changed` rows. The table stays the same object if only
 * weights differ.
 */
export function watchChanged(
  before: Watched,
  configuration: WatchedConfiguration,
  changed: readonly number[],
): Watched {
  const table = tableFor(before, configuration, changed)
  if (configuration.probeTargets !== before.configuration.probeTargets) return watchEndpoints(configuration, table)
  // Only endpoints with checks need the positions, and there may be tens of thousands.
  let positions: ReadonlyMap<string, number> | undefined
  const positionOf = (target: string): number => {
    positions ??= positionsIn(before.list)
    return positions.get(target)!
  }
  const endpoints = before.endpoints.slice(0, configuration.endpoints.length)
  /** By position of a target that gains or loses endpoints: the ones that it gains. */
  const joined = new Map<number, WatchedEndpoint[]>()
  for (const row of changed) {
    for (const position of before.endpoints[row]?.counting ?? []) joined.set(position, joined.get(position) ?? [])
    const configured = configuration.endpoints[row]
    if (configured === undefined) continue
    const endpoint = watchOne(configured, positionOf)
    endpoints[row] = endpoint
    for (const position of endpoint.counting) joined.set(position, [...(joined.get(position) ?? []), endpoint])
  }
  const endpointsOf = [...before.endpointsOf]
  for (const [position, gained] of joined) {
    const kept = endpointsOf[position]!.filter((one) => endpoints[one.index] === one)
    endpointsOf[position] = [...kept, ...gained].sort((a, b) => a.index - b.index)
  }
  return { ...before, configuration, table, endpoints, endpointsOf }
}

function tableFor(
  { table, endpoints }: Watched,
  configuration: WatchedConfiguration,
  changed: readonly number[],
): Table {
  const others = changed.filter((row) => configuration.endpoints[row]?.endpoint.id !== endpoints[row]?.id)
  if (others.length === 0) return table
  const present = others.filter((row) => row < configuration.endpoints.length)
  return renewRows(table, configuration, present)
}

export function watchEndpoints(configuration: WatchedConfiguration, table: Table): Watched {
  const byId = new Map(configuration.probeTargets.map((target) => [target.id, target]))
  const list = listTargets(byId.keys())
  const positions = positionsIn(list)
  const endpoints = configuration.endpoints.map((one) => watchOne(one, (target) => positions.get(target)!))
  const targets = list.ids.map((id) => byId.get(id)!)
  const pushing = targets.flatMap(({ id, check }, position) =>
    check.type === 'push' ? [{ position, id, ttlMs: check.ttlMs }] : [],
  )
  return { configuration, table, list, targets, pushing, endpoints, endpointsOf: endpointsBy(list, endpoints) }
}

function watchOne(
  { endpoint: { index, id }, rule }: WatchedConfiguration['endpoints'][number],
  positionOf: (target: string) => number,
): WatchedEndpoint {
  const leaves = leavesOf(rule)
  const positions = new Map(leaves.map(({ target }) => [target, positionOf(target)]))
  const counting = [...new Set(leaves.filter(({ observe }) => !observe).map(({ target }) => positions.get(target)!))]
  return { index, id, rule, positions, counting }
}

/** The state of an endpoint by one row of results. */
export function stateOn({ rule, positions }: WatchedEndpoint, states: Uint8Array): TargetState {
  return evaluateRule(rule, ({ target }) => states[positions.get(target)!] as TargetState)
}

function positionsIn({ ids }: TargetList): ReadonlyMap<string, number> {
  return new Map(ids.map((id, position) => [id, position]))
}

function endpointsBy({ ids }: TargetList, endpoints: readonly WatchedEndpoint[]): Watched['endpointsOf'] {
  const endpointsOf: WatchedEndpoint[][] = ids.map(() => [])
  for (const endpoint of endpoints) for (const position of endpoint.counting) endpointsOf[position]!.push(endpoint)
  return endpointsOf
}

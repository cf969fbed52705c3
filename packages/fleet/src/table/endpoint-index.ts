import type { Configuration } from '@windrose/config'
import {
  type Check,
  type CheckRule,
  changedPositions,
  createTargetList,
  evaluateRule,
  findFront,
  leavesOf,
  type ProbeTarget,
  positionsIn,
  renewList,
  type TargetIds,
  type TargetList,
  type TargetState,
} from '@windrose/health'
import type { ClientMap, Endpoint, Family } from '@windrose/steering'
import { renewRows, type Table } from './table.ts'

/** The part of a configuration that an `EndpointIndex` needs. */
export type IndexedConfiguration = Pick<
  Configuration,
  | 'endpoints'
  | 'services'
  | 'sites'
  | 'probeTargets'
  | 'joinRules'
  | 'health'
  | 'revision'
  | 'bareRevision'
  | 'teams'
  | 'templates'
  | 'hosts'
> &
  Partial<Pick<Configuration, 'checks' | 'unsteered' | 'steeredNames' | 'zones' | 'transfers'>>

/** The endpoints of one configuration, with the table that holds their verdicts. */
export interface EndpointIndex {
  readonly configuration: IndexedConfiguration
  readonly table: Table
  /** The client maps of its services. */
  readonly maps: readonly ClientMap[]
  /** All targets: first those of `common`, then those that only endpoints of sources have, in no order. */
  readonly list: TargetIds
  /** The targets of the configuration and its aliases. Their results travel by position, those of the others by id. */
  readonly common: TargetList
  /** The probed targets in the order of the list. */
  readonly targets: readonly ProbeTarget[]
  /** The targets that push their state, with their positions. */
  readonly pushing: readonly { readonly position: number; readonly id: string; readonly ttlMs: number }[]
  /** The endpoints by row of the table. */
  readonly endpoints: readonly IndexedEndpoint[]
  /** The endpoints whose verdict depends on a target, by the target's position. */
  readonly endpointsOf: readonly (readonly IndexedEndpoint[])[]
  /** The same with those that only observe it, or are behind it. */
  readonly usersOf: readonly (readonly IndexedEndpoint[])[]
}

/** An endpoint with the positions of its targets in the list. */
export interface IndexedEndpoint {
  readonly index: number
  /** `service/site/target` */
  readonly id: string
  readonly rule: CheckRule
  /** Positions of its targets and their fronts in the list, by target id. */
  readonly positions: ReadonlyMap<string, number>
  /** Positions of the targets that affect the verdict. */
  readonly counting: readonly number[]
}

/**
 * Switches to other endpoints of the same configuration: those in the `changed` rows. The table stays the same object if only
 * weights differ.
 */
export function reindexChanged(
  before: EndpointIndex,
  configuration: IndexedConfiguration,
  changed: readonly number[],
): EndpointIndex {
  const table = tableFor(before, configuration, changed)
  if (configuration.probeTargets !== before.configuration.probeTargets)
    return indexEndpoints(configuration, table, before.maps)
  const { list, targets } = renewTargets(before, configuration, changed)
  const rows = new Set(changed)
  const moved = changedPositions(before.list.ids, list.ids)
  for (const position of moved) for (const { index } of before.usersOf[position] ?? []) rows.add(index)
  const endpoints = before.endpoints.slice(0, configuration.endpoints.length)
  /** By position of a target that gains or loses endpoints: the ones that it gains. */
  const joined = new Map<number, IndexedEndpoint[]>()
  for (const row of rows) {
    for (const position of before.endpoints[row]?.positions.values() ?? []) joined.getOrInsert(position, [])
    const configured = configuration.endpoints[row]
    if (configured === undefined) continue
    const endpoint = watchOne(configured, list, targets)
    endpoints[row] = endpoint
    for (const position of endpoint.positions.values()) joined.getOrInsert(position, []).push(endpoint)
  }
  if (joined.size === 0) return { ...before, configuration, table, endpoints }
  const usersOf = before.usersOf.slice(0, targets.length)
  const endpointsOf = before.endpointsOf.slice(0, targets.length)
  for (const [position, gained] of joined) {
    if (position >= targets.length) continue
    const kept = (before.usersOf[position] ?? []).filter((user) => endpoints[user.index] === user)
    usersOf[position] = [...kept, ...gained].sort((a, b) => a.index - b.index)
    endpointsOf[position] = countingOn(position, usersOf[position])
  }
  const isPushed = moved.some((i) => [before.targets[i], targets[i]].some((target) => target?.check.type === 'push'))
  const pushing = isPushed ? findPushing(targets) : before.pushing
  return { ...before, configuration, table, list, targets, pushing, endpoints, usersOf, endpointsOf }
}

/** Adds the targets that the `changed` rows bring along, and removes those that only their former endpoints had. */
function renewTargets(
  before: EndpointIndex,
  { endpoints }: IndexedConfiguration,
  changed: readonly number[],
): Pick<EndpointIndex, 'list' | 'targets'> {
  const rows = new Set(changed)
  const brought = mapWithFronts(changed.flatMap((row) => endpoints[row]?.probes ?? []))
  const left = new Map(changed.flatMap((row) => [...(before.endpoints[row]?.positions ?? [])]))
  const gone = [...left]
    .filter(([id, position]) => position >= before.common.ids.length && !brought.has(id))
    .filter(([, position]) => before.usersOf[position]!.every(({ index }) => rows.has(index)))
    .map(([id]) => id)
  const added = brought
    .keys()
    .filter((id) => !positionsIn(before.list).has(id))
    .toArray()
  // The id of a target does not cover the names that it asks for.
  const renamed = brought
    .values()
    .filter(({ id, check }) => {
      const position = positionsIn(before.list).get(id) ?? -1
      return position >= before.common.ids.length && hostsOf(before.targets[position]!.check) !== hostsOf(check)
    })
    .toArray()
  const list = renewList(before.list, added, gone)
  if (list === before.list && renamed.length === 0) return before
  const positions = changedPositions(before.list.ids, list.ids)
  const moved = new Map(positions.map((position) => [before.list.ids[position], before.targets[position]]))
  const targets = before.targets.slice(0, list.ids.length)
  for (const position of positions) {
    const id = list.ids[position]
    if (id !== undefined) targets[position] = moved.get(id) ?? brought.get(id)!
  }
  for (const target of renamed) targets[positionsIn(list).get(target.id)!] = target
  return { list, targets }
}

function hostsOf(check: Check): string | undefined {
  return 'impliedHosts' in check ? check.impliedHosts?.join() : undefined
}

function tableFor(
  { table, endpoints }: EndpointIndex,
  configuration: IndexedConfiguration,
  changed: readonly number[],
): Table {
  const others = changed.filter((row) => configuration.endpoints[row]?.endpoint.id !== endpoints[row]?.id)
  if (others.length === 0) return table
  const present = others.filter((row) => row < configuration.endpoints.length)
  return renewRows(table, configuration, present)
}

/** Indexes the endpoints of a configuration by their probe targets. */
export function indexEndpoints(
  configuration: IndexedConfiguration,
  table: Table,
  maps: readonly ClientMap[] = [],
): EndpointIndex {
  const byId = mapWithFronts(configuration.probeTargets)
  const common = createTargetList(byId.keys())
  for (const [id, probe] of mapWithFronts(configuration.endpoints.flatMap(({ probes = [] }) => probes)))
    byId.getOrInsert(id, probe)
  const list = { ids: [...common.ids, ...[...byId.keys()].slice(common.ids.length)] }
  const targets = list.ids.map((id) => byId.get(id)!)
  const endpoints = configuration.endpoints.map((endpoint) => watchOne(endpoint, list, targets))
  const usersOf: IndexedEndpoint[][] = targets.map(() => [])
  for (const endpoint of endpoints)
    for (const position of endpoint.positions.values()) usersOf[position]!.push(endpoint)
  const endpointsOf = usersOf.map((users, position) => countingOn(position, users))
  const pushing = findPushing(targets)
  return { configuration, table, maps, list, common, targets, pushing, endpoints, usersOf, endpointsOf }
}

/** Some targets and the fronts of these, by id. A prober without a result for an application votes by its front. */
function mapWithFronts(targets: readonly ProbeTarget[]): Map<string, ProbeTarget> {
  const byId = new Map<string, ProbeTarget>()
  for (const target of targets) byId.getOrInsert(target.id, target)
  for (const front of targets.flatMap((target) => findFront(target) ?? [])) byId.getOrInsert(front.id, front)
  return byId
}

function findPushing(targets: readonly ProbeTarget[]): EndpointIndex['pushing'] {
  return targets.flatMap(({ id, check }, position) =>
    check.type === 'push' ? [{ position, id, ttlMs: check.ttlMs }] : [],
  )
}

function countingOn(position: number, users: readonly IndexedEndpoint[]): readonly IndexedEndpoint[] {
  const counts = ({ counting }: IndexedEndpoint): boolean => counting.includes(position)
  return users.every(counts) ? users : users.filter(counts)
}

function watchOne(
  { endpoint: { index, id }, rule }: IndexedConfiguration['endpoints'][number],
  list: TargetIds,
  targets: readonly ProbeTarget[],
): IndexedEndpoint {
  const leaves = leavesOf(rule)
  const positions = new Map(leaves.map(({ target }) => [target, positionsIn(list).get(target)!]))
  const counting = [...new Set(leaves.filter(({ observe }) => !observe).map(({ target }) => positions.get(target)!))]
  for (const { target } of leaves) {
    const front = findFront(targets[positions.get(target)!]!)
    if (front !== undefined) positions.set(front.id, positionsIn(list).get(front.id)!)
  }
  return { index, id, rule, positions, counting }
}

/** Returns the state of an endpoint, by its rule and one list of target states. */
export function stateOn({ rule, positions }: IndexedEndpoint, states: Uint8Array): TargetState {
  return evaluateRule(rule, ({ target }) => states[positions.get(target)!] as TargetState)
}

/** The address family of an endpoint. A name counts as IPv4. */
export function endpointFamily({ kind }: Endpoint): Family {
  return kind === 'ipv6' ? 'ipv6' : 'ipv4'
}

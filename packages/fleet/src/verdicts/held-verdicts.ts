import { type CheckRule, isUnready, TargetState, unmarked } from '@windrose/health'
import type { EndpointIndex, IndexedEndpoint } from '../table/endpoint-index.ts'
import type { EndpointRecord } from './records/endpoint-record.ts'

/**
 * Marks the endpoints whose checks a revision on trial has changed. They keep their verdicts, so a wrong check moves nobody. `former` has
 * the earlier ids of renamed endpoints.
 */
export function putOnTrial(
  { endpoints, configuration }: Pick<EndpointIndex, 'endpoints' | 'configuration'>,
  before: readonly IndexedEndpoint[],
  former: ReadonlyMap<string, string>,
  rows: readonly EndpointRecord[],
): void {
  const rules = new Map(before.map(({ id, rule }) => [id, unmarked(rule)]))
  const servicesOf = ({ index }: IndexedEndpoint): readonly number[] => configuration.endpoints[index]!.servedBy
  const served = new Set(
    endpoints.filter(({ index }) => rows[index]!.memory.verdict === TargetState.up).flatMap(servicesOf),
  )
  for (const endpoint of endpoints) {
    const earlier = rules.get(former.get(endpoint.id) ?? endpoint.id)
    if (earlier === undefined || JSON.stringify(earlier) === JSON.stringify(unmarked(endpoint.rule))) continue
    // A service with nothing up must not wait for a repaired check.
    if (servicesOf(endpoint).every((service) => served.has(service))) rows[endpoint.index]!.isOnTrial = true
  }
}

/**
 * Returns the endpoint with a rule that always gives its present verdict, while a revision on trial has changed its checks; otherwise
 * undefined.
 */
export function findHeld(endpoint: IndexedEndpoint, record: EndpointRecord): IndexedEndpoint | undefined {
  // What a source reports is not on trial.
  if (isUnready(endpoint.rule)) record.isOnTrial = false
  const verdict = record.isOnTrial ? record.memory.verdict : TargetState.none
  return verdict === TargetState.none ? undefined : { ...endpoint, rule: verdict === TargetState.up ? UP : DOWN }
}

const UP: CheckRule = { kind: 'group', word: 'all', least: 0, of: [] }
const DOWN: CheckRule = { ...UP, failure: 'down before its checks changed' }

import { FAMILIES, leafPools, representativesAt } from '@windrose/guarantees'
import {
  decide,
  type Endpoint,
  type Family,
  type HealthTable,
  healthOf,
  isDisputed,
  isUnreachedEndpoint,
  type Pool,
  poolsAfter,
  type Service,
} from '@windrose/steering'
import type { PoolId } from '@windrose/text'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import { avoidedFor, type FamilyRecord, familyFailure, isPoolExcused, type PoolRecord } from './records/pool-record.ts'
import type { HealthRecords } from './records/records.ts'

/** A pool with manual failback that has failed. */
export interface FailedPool extends PoolId {
  /** Whether some place sees one of its dead endpoints up. */
  readonly isDisputed: boolean
}

/** The pools with `failback: manual` that have failed, and whose clients a later tier serves. By `service/site`. */
export function findFailedPools(endpointIndex: EndpointIndex, records: HealthRecords): ReadonlyMap<string, FailedPool> {
  const failed = new Map<string, FailedPool>()
  for (const service of servicesOf(endpointIndex)) {
    for (const [position, pool] of service.pools.entries()) {
      const record = pool.nested === undefined ? records.poolAt(service, pool.siteName) : undefined
      if (record === undefined || record.failure === 'undersized' || isPoolExcused(record)) continue
      const lost = FAMILIES.filter(
        (family) => hasFailed(record, pool, family) || hasBecomeUnreached(record[family], pool, endpointIndex, records),
      )
      if (!lost.some((family) => isPassedOver(service, position, family, endpointIndex))) continue
      failed.set(record.name, {
        service: service.name,
        site: record.site,
        isDisputed: hasDispute(pool, endpointIndex.table.health),
      })
    }
  }
  return failed
}

/**
 * Whether a pool has failed in one family. A pool that is avoided as unreliable counts as failed. An empty one has failed if it has a
 * `min_healthy`.
 */
function hasFailed(record: PoolRecord, { endpoints }: Pool, family: Family): boolean {
  const { failure, [family]: own } = record
  if (own.state === 'empty') return endpoints.length === 0 && failure !== undefined
  return (familyFailure(own) ?? avoidedFor(own.episode)) !== undefined
}

/**
 * Whether a pool that has served is no longer reached by most vantages. New vantages that are kept out can take the clients from a pool
 * that has long served. They must not return by themselves either.
 */
function hasBecomeUnreached(
  own: FamilyRecord,
  { endpoints }: Pool,
  { table }: EndpointIndex,
  records: HealthRecords,
): boolean {
  const hasServed = ({ id }: Endpoint): boolean => own.okUntil - records.memoryOf(id).turnedAt > FIRST_RESULTS_MS
  return (
    own.state === 'open' &&
    endpoints.some((endpoint) => isUnreachedEndpoint(healthOf(table.health, endpoint.index)) && hasServed(endpoint))
  )
}

/** A new address serves until the failed first probes of the other vantages are known. That takes less than this. */
const FIRST_RESULTS_MS = 30_000

function servicesOf({ configuration }: EndpointIndex): readonly Service[] {
  // A service may have lost all its endpoints.
  const rules = configuration.joinRules ?? configuration.endpoints
  const indexes = new Set(rules.filter((rule) => rule.manualFailback).map(({ service }) => service))
  return [...indexes].map((index) => configuration.services[index]!)
}

/** Whether some clients that prefer the pool at `position` get endpoints of a later tier that are up. */
function isPassedOver(service: Service, position: number, family: Family, endpointIndex: EndpointIndex): boolean {
  const { health } = endpointIndex.table
  return answersByTier(service, position, family, endpointIndex).some(
    ({ answered, later }) =>
      later.length === answered.length && later.some(({ index }) => healthOf(health, index).state === 'up'),
  )
}

/**
 * Lists the answers of each kind of client that prefers the pool at `position`, and the part of them that is from later tiers.
 * `on_all_down` is left out, because a last resort is no tier. So are the clients for which the pool is in the last tier, and those that a
 * partial drain moves anyway.
 */
export function answersByTier(
  service: Service,
  position: number,
  family: Family,
  { maps, table: { health } }: EndpointIndex,
): readonly { readonly answered: readonly Endpoint[]; readonly later: readonly Endpoint[] }[] {
  const tiered: Service = {
    ...service,
    onAllDown: 'serve_all',
    pools: service.pools.filter((pool) => !pool.isLastResort),
  }
  return representativesAt(service, maps, service.pools[position]!.site).flatMap((kind) => {
    const client = { ...kind, view: 0 }
    const pools = leafPools({ ...service, pools: poolsAfter(tiered, client, position) })
    if (pools.length === 0) return []
    const rows = new Set(pools.flatMap(({ endpoints }) => endpoints.map(({ index }) => index)))
    const decision = decide(tiered, family, client, health)
    const answered = (decision.cohorts?.at(-1)?.decision ?? decision).variants.flatMap(({ endpoints }) => endpoints)
    return { answered, later: answered.filter(({ index }) => rows.has(index)) }
  })
}

function hasDispute({ endpoints }: Pool, health: HealthTable): boolean {
  return endpoints.some(({ index }) => isDisputed(healthOf(health, index)))
}

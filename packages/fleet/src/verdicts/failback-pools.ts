import { FAMILIES, kindsOf, leafPools } from '@windrose/guarantees'
import {
  cellResult,
  DISPUTED,
  decide,
  type Family,
  type HealthTable,
  type Pool,
  poolsAfter,
  type Service,
  Verdict,
} from '@windrose/steering'
import type { EndpointIndex } from './endpoint-index.ts'
import { avoidedFor, failureOf, isExcused, type PoolRecord } from './records/pool-record.ts'
import type { Records } from './records/records.ts'

export interface FailedPool {
  readonly service: string
  readonly site: string
  /** Some place sees one of its dead endpoints up. */
  readonly isDisputed: boolean
}

/** The pools with `failback: manual` that have failed, and whose clients a later tier serves. By `service/site`. */
export function findFailedPools(endpointIndex: EndpointIndex, records: Records): ReadonlyMap<string, FailedPool> {
  const failed = new Map<string, FailedPool>()
  for (const service of servicesOf(endpointIndex)) {
    for (const [position, pool] of service.pools.entries()) {
      const record = pool.nested === undefined ? records.poolAt(service, pool.siteName) : undefined
      if (record === undefined || record.failure === 'undersized' || isExcused(record)) continue
      const lost = FAMILIES.filter((family) => hasFailed(record, pool, family))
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

/** A pool that is avoided as unreliable counts as failed. An empty one has failed if it has a `min_healthy`. */
function hasFailed(record: PoolRecord, { endpoints }: Pool, family: Family): boolean {
  const { failure, [family]: own } = record
  if (own.state === 'empty') return endpoints.length === 0 && failure !== undefined
  return (failureOf(own) ?? avoidedFor(own.episode)) !== undefined
}

function servicesOf({ configuration }: EndpointIndex): readonly Service[] {
  // A service may have lost all its endpoints.
  const rules = configuration.joinRules ?? configuration.endpoints
  const indexes = new Set(rules.filter((one) => one.manualFailback).map(({ service }) => service))
  return [...indexes].map((index) => configuration.services[index]!)
}

/** Whether some clients that prefer the pool at `position` get endpoints of a later tier that are up. */
function isPassedOver(
  service: Service,
  position: number,
  family: Family,
  { maps, table: { health } }: EndpointIndex,
): boolean {
  return kindsOf(service, maps).some((kind) => {
    const client = { ...kind, view: 0, sites: [service.pools[position]!.site] }
    const later = leafPools({ ...service, pools: poolsAfter(service, client, position) })
    const rows = new Set(later.flatMap(({ endpoints }) => endpoints.map(({ index }) => index)))
    const answered = decide(service, family, client, health).variants.flatMap(({ endpoints }) => endpoints)
    return (
      answered.every(({ index }) => rows.has(index)) &&
      answered.some(({ index }) => cellResult(health.cells[index]!) === Verdict.up)
    )
  })
}

function hasDispute({ endpoints }: Pool, { cells }: HealthTable): boolean {
  return endpoints.some(({ index }) => cellResult(cells[index]!) === Verdict.down && (cells[index]! & DISPUTED) !== 0)
}

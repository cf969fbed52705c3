import { UNPLACED } from '../client-map.ts'
import { decide } from '../decide.ts'
import type { HealthTable } from '../health-table.ts'
import type { Family, Service } from '../service.ts'
import { isTooFew, type PoolState, readPools } from './pool-state.ts'

/**
 * Positions of the pools that have failed in the global view, for at least one family: too little of their weight is up, or they
 * have fallen below `minHealthy`. Endpoints that have no verdict, or that an operator has forced down, have not failed.
 */
export function failedPools(service: Service, health: HealthTable): ReadonlySet<number> {
  const failed = mostlyDownPools(service, health)
  if (!hasMinimum(service)) return failed
  const small = findPools(service, health, ({ pool, healthy, inService, forcedDown }) =>
    isTooFew(pool, healthy + inService.unknown.length + forcedDown.length),
  )
  return new Set([...failed, ...small, ...emptyPools(service).map(({ position }) => position)])
}

/** The failed pools that have too little of their weight up, whatever their `minHealthy`. */
export function mostlyDownPools(service: Service, health: HealthTable): ReadonlySet<number> {
  const byShare = hasMinimum(service)
    ? { ...service, pools: service.pools.map(({ minHealthy: _, ...pool }) => pool) }
    : service
  return findPools(byShare, health, ({ condition }) => condition === 'down' || condition === 'panic')
}

function hasMinimum({ pools }: Service): boolean {
  return pools.some(({ minHealthy }) => minHealthy !== undefined)
}

/** A pool below its `minHealthy`. */
export interface SmallPool {
  readonly position: number
  readonly healthy: number
  /** Left out if the pool is empty. */
  readonly family?: Family
}

/** The pools that have too few endpoints up in the global view, each once. Those that are down or drained as a whole are not. */
export function smallPools(service: Service, health: HealthTable): readonly SmallPool[] {
  if (!hasMinimum(service)) return []
  const found = new Map<number, SmallPool>()
  for (const family of FAMILIES) {
    for (const { pool, position, healthy } of readGlobal(service, family, health)) {
      if (healthy > 0 && isTooFew(pool, healthy) && !found.has(position))
        found.set(position, { position, healthy, family })
    }
  }
  return [...found.values(), ...emptyPools(service)]
}

/** Pools that name a minimum, and have no endpoint at all. */
function emptyPools({ pools }: Service): readonly SmallPool[] {
  return pools.flatMap((pool, position) =>
    pool.endpoints.length === 0 && isTooFew(pool, 0) ? { position, healthy: 0 } : [],
  )
}

/**
 * Positions of the pools whose clients are sent elsewhere, if possible, because of check results: failed pools, and pools that
 * have flapping endpoints and none up. Pools that stand for another service are left out.
 */
export function troubledPools(service: Service, health: HealthTable): ReadonlySet<number> {
  return findPools(service, health, isTroubled)
}

/** The same without pools that have something up and still serve it, because no other pool has enough up. */
export function avoidedPools(service: Service, health: HealthTable): ReadonlySet<number> {
  return findPools(service, health, (state, pools) => {
    return isTroubled(state) && (state.condition !== 'panic' || pools.some(({ condition }) => condition === 'ok'))
  })
}

function isTroubled({ condition, inService, nested }: PoolState): boolean {
  if (nested !== undefined) return false
  const flaps = inService.flapping.length + inService.lapsed.length > 0
  return condition === 'down' || condition === 'panic' || (condition === 'unsure' && flaps)
}

function findPools(
  service: Service,
  health: HealthTable,
  isOne: (state: PoolState, all: readonly PoolState[]) => boolean,
): ReadonlySet<number> {
  const found = new Set<number>()
  for (const family of FAMILIES) {
    const pools = readGlobal(service, family, health)
    for (const state of pools) if (isOne(state, pools)) found.add(state.position)
  }
  return found
}

function readGlobal(service: Service, family: Family, health: HealthTable): readonly PoolState[] {
  return readPools({ service, family, view: 0, health, ramped: 0 }, (nested) =>
    decide(nested, family, UNPLACED, health),
  )
}

const FAMILIES: readonly Family[] = ['ipv4', 'ipv6']

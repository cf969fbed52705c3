import { UNPLACED } from '../client-map.ts'
import { decide } from '../decide.ts'
import type { HealthTable } from '../health-table.ts'
import type { Family, Service } from '../service.ts'
import { type PoolState, readPools } from './pool-state.ts'

/** Positions of the pools that have failed in the global view, for at least one family: too little of their weight is up. */
export function failedPools(service: Service, health: HealthTable): ReadonlySet<number> {
  return findPools(service, health, ({ condition }) => condition === 'down' || condition === 'panic')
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
  for (const family of ['ipv4', 'ipv6'] satisfies Family[]) {
    const question = { service, family, view: 0, health, ramped: 0 }
    const pools = readPools(question, (nested) => decide(nested, family, UNPLACED, health))
    for (const state of pools) if (isOne(state, pools)) found.add(state.position)
  }
  return found
}

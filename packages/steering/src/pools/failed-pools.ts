import { UNPLACED } from '../client-map.ts'
import { decide } from '../decide.ts'
import type { HealthTable } from '../health-table.ts'
import type { Family, Pool, Service } from '../service.ts'
import { isTooFew, type PoolQuestion, type PoolState, poolCondition, readPools, readPresent } from './pool-state.ts'
import { allOf } from './sort-by-health.ts'

/** `down`: too little of its weight is up. `small`: it is only below its `minHealthy`. */
export type PoolFailure = 'down' | 'small'

/**
 * Whether a pool has failed by the present results. Undefined if that is open: endpoints that have no verdict, or that an operator
 * keeps out, have not failed.
 */
export function presentState(question: Omit<PoolQuestion, 'ramped'>, position: number): PoolFailure | 'ok' | undefined {
  const state = readPresent(question, position)
  if (state === undefined || state.condition === 'ok') return state && 'ok'
  const { pool, healthy, inService, drained, forcedDown } = state
  const byShare = poolCondition(inService, question.service.panic)
  if (byShare === 'down' || (byShare === 'panic' && !mayHaveShare(state, question.service))) return 'down'
  // An endpoint that has never been up may still be starting, but it does not make up for one that is down.
  const hasDead = inService.disputed.length + inService.down.length + inService.unreachable.length > 0
  const open = inService.unknown.length + (hasDead ? 0 : inService.neverUp.length)
  return isTooFew(pool, healthy + open + allOf(drained).length + forcedDown.length) ? 'small' : undefined
}

/** Whether a pool would have enough of its weight up if the endpoints without a verdict were up. */
function mayHaveShare({ inService }: PoolState, { panic }: Service): boolean {
  return poolCondition({ ...inService, up: [...inService.up, ...inService.unknown] }, panic) === 'ok'
}

/** The pools that have failed in the global view for at least one family, by position. Other services are left out. */
export function failedPools(service: Service, health: HealthTable): ReadonlyMap<number, PoolFailure> {
  const failed = new Map<number, PoolFailure>()
  for (const [position, pool] of service.pools.entries()) {
    const states = FAMILIES.map((family) => presentState({ service, family, view: 0, health }, position))
    const failure = poolFailure(pool, states)
    if (failure !== undefined) failed.set(position, failure)
  }
  return failed
}

/** The worst failure of a pool, by the `presentState` of each family. */
export function poolFailure(pool: Pool, states: readonly ReturnType<typeof presentState>[]): PoolFailure | undefined {
  if (states.includes('down')) return 'down'
  return states.includes('small') || lacksMinimum(pool) ? 'small' : undefined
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
  const empty = service.pools.flatMap((pool, position) => (lacksMinimum(pool) ? { position, healthy: 0 } : []))
  return [...found.values(), ...empty]
}

/** It names a minimum, and has no endpoint at all. */
function lacksMinimum(pool: Pool): boolean {
  return pool.endpoints.length === 0 && isTooFew(pool, 0)
}

/**
 * Positions of the pools whose clients are sent elsewhere, if possible, because of check results: failed pools, and pools that
 * have flapping endpoints and none up. Pools that stand for another service are left out.
 */
export function troubledPools(service: Service, health: HealthTable): ReadonlySet<number> {
  return findPools(service, health, (state) => isAvoided(state) && !isUndecided(state, service))
}

/**
 * Positions of the pools that have too few endpoints up, but may have enough when all have a verdict. Verdicts arrive one by one,
 * so one dead endpoint can be half of what is known. Such a pool has neither failed nor recovered.
 */
export function undecidedPools(service: Service, health: HealthTable): ReadonlySet<number> {
  return findPools(service, health, (state) => isUndecided(state, service))
}

function findPools(
  service: Service,
  health: HealthTable,
  isWanted: (state: PoolState) => boolean,
): ReadonlySet<number> {
  const pools = FAMILIES.flatMap((family) => readGlobal(service, family, health))
  return new Set(pools.filter((state) => state.nested === undefined && isWanted(state)).map(({ position }) => position))
}

function isAvoided({ condition, inService }: PoolState): boolean {
  return condition === 'down' || condition === 'panic' || (condition === 'unsure' && inService.flapping.length > 0)
}

function isUndecided(state: PoolState, service: Service): boolean {
  const { condition, pool, healthy, inService } = state
  return condition === 'panic' && !isTooFew(pool, healthy + inService.unknown.length) && mayHaveShare(state, service)
}

function readGlobal(service: Service, family: Family, health: HealthTable): readonly PoolState[] {
  return readPools({ service, family, view: 0, health, ramped: 0 }, (nested) =>
    decide(nested, family, UNPLACED, health),
  )
}

const FAMILIES: readonly Family[] = ['ipv4', 'ipv6']

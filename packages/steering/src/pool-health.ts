import { UNPLACED } from './client-map.ts'
import { decide } from './decide.ts'
import type { HealthTable } from './health/health-table.ts'
import {
  isTooFew,
  type PoolQuestion,
  type PoolState,
  poolCondition,
  readPoolStates,
  readPresent,
} from './health/pool-state.ts'
import { countNeverUp, endpointsByRank } from './health/sort-by-health.ts'
import type { Family, Pool, Service } from './service.ts'

/** What the checks say about one pool in the global view. */
export interface PoolHealth {
  /**
   * The first of these that is true for any family:
   *
   *   failed      too little of it is up by the present results
   *   avoided     it works, but its clients are sent elsewhere if possible, mostly because it flaps
   *   undecided   too little is up, but it may have enough when all endpoints have a verdict. It has neither failed nor recovered
   *   ok          the checks keep no client away. This includes a pool that is drained or passive, or that stands for another service
   */
  readonly state: 'failed' | 'avoided' | 'undecided' | 'ok'
  /**
   * Its number of healthy endpoints, if that is below its `minHealthy`, and the pool is not down or drained as a whole. An empty pool has
   * no `family`.
   */
  readonly shortage: { readonly healthy: number; readonly family?: Family } | undefined
}

/** The health of each pool of a service, by position. */
export function poolHealth(service: Service, health: HealthTable): readonly PoolHealth[] {
  const byPosition = service.pools.map((): (PoolState & { readonly family: Family })[] => [])
  for (const family of FAMILIES)
    for (const state of readGlobal(service, family, health))
      if (state.nested === undefined) byPosition[state.position]!.push({ ...state, family })
  return service.pools.map((pool, position): PoolHealth => {
    if (lacksMinimum(pool)) return { state: 'failed', shortage: { healthy: 0 } }
    const families = byPosition[position]!
    const small = families.find(({ healthy }) => healthy > 0 && isTooFew(pool, healthy))
    const shortage = small && { healthy: small.healthy, family: small.family }
    const avoided = families.filter(isAvoided)
    if (avoided.length === 0) return { state: 'ok', shortage }
    if (avoided.every((state) => isUndecided(state, service))) return { state: 'undecided', shortage }
    const present = FAMILIES.map((family) => presentPoolState({ service, family, view: 0, health }, position))
    return { state: poolFailure(pool, present) === undefined ? 'avoided' : 'failed', shortage }
  })
}

/** How a pool has failed. `down`: too little of its weight is up. `small`: it is only below its `minHealthy`. */
export type PoolFailure = 'down' | 'small'

/**
 * Whether a pool has failed by the present results. Undefined if that is open: endpoints that have no verdict, or that an operator
 * keeps out, have not failed.
 */
export function presentPoolState(
  question: Omit<PoolQuestion, 'ramped'>,
  position: number,
): PoolFailure | 'ok' | undefined {
  const state = readPresent(question, position)
  if (state === undefined || state.condition === 'ok' || state.condition === 'passive') return state && 'ok'
  const { pool, healthy, inService, drained, forcedDown } = state
  const byShare = poolCondition(inService, question.service.panic)
  if (byShare === 'down' || (byShare === 'panic' && !mayHaveShare(state, question.service))) return 'down'
  // An endpoint that has never been up may still be starting, but it does not make up for one that is down.
  const hasDead =
    inService.disputed.length + inService.down.length + inService.unreachable.length + inService.unready.length > 0
  const open = inService.unknown.length + (hasDead ? 0 : countNeverUp(inService))
  return isTooFew(pool, healthy + open + endpointsByRank(drained).length + forcedDown.length) ? 'small' : undefined
}

/** Whether a pool would have enough of its weight up if the endpoints without a verdict were up. */
function mayHaveShare({ inService }: PoolState, { panic }: Service): boolean {
  const condition = poolCondition({ ...inService, up: [...inService.up, ...inService.unknown] }, panic)
  return condition === 'ok' || condition === 'passive'
}

/** The worst failure of a pool, by the `presentPoolState` of each family. */
export function poolFailure(
  pool: Pool,
  states: readonly ReturnType<typeof presentPoolState>[],
): PoolFailure | undefined {
  if (states.includes('down')) return 'down'
  return states.includes('small') || lacksMinimum(pool) ? 'small' : undefined
}

/** Whether a pool names a minimum, and has no endpoint at all. */
function lacksMinimum(pool: Pool): boolean {
  return pool.endpoints.length === 0 && isTooFew(pool, 0)
}

function isAvoided({ condition, inService }: PoolState): boolean {
  return condition === 'down' || condition === 'panic' || (condition === 'unsure' && inService.flapping.length > 0)
}

/** Whether it is too early to say that a pool has failed. Verdicts arrive one by one, so one dead endpoint can be half of what is known. */
function isUndecided(state: PoolState, service: Service): boolean {
  const { condition, pool, healthy, inService } = state
  return condition === 'panic' && !isTooFew(pool, healthy + inService.unknown.length) && mayHaveShare(state, service)
}

function readGlobal(service: Service, family: Family, health: HealthTable): readonly PoolState[] {
  return readPoolStates({ service, family, view: 0, health, ramped: 0 }, (nested) =>
    decide(nested, family, UNPLACED, health),
  )
}

const FAMILIES: readonly Family[] = ['ipv4', 'ipv6']

import type { Decision } from '../decision.ts'
import type { Endpoint, Family, Pool, Service } from '../service.ts'
import { isDrained } from './endpoint-health.ts'
import type { HealthTable } from './health-table.ts'
import { healthOf } from './health-table.ts'
import {
  type ByHealth,
  countNeverUp,
  EMPTY_BY_HEALTH,
  type HealthReadOptions,
  healthRank,
  NO_ENDPOINTS,
  type SortedCandidates,
  sortByHealth,
} from './sort-by-health.ts'

/** The state of one pool for one question: which of its endpoints may be served, and how good the pool is as a whole. */
export interface PoolState extends SortedCandidates {
  readonly pool: Pool
  /** Index into the service's pools. */
  readonly position: number
  /** Endpoints of the family with a weight above 0, in the order of the file. */
  readonly candidates: readonly Endpoint[]
  /** How many of `considered` are up or passive by their own verdicts. */
  readonly healthy: number
  readonly condition: PoolCondition
  /** The decision of the nested service that the pool stands for, for the same client. */
  readonly nested: NestedDecision | undefined
}

/** The decision of the service that a pool stands for, with its weight. */
export interface NestedDecision {
  readonly service: Service
  readonly weight: number
  readonly decision: Decision
}

/**
 * How good a pool is as a whole.
 *
 * - `ok`: enough of it is up; it serves its up endpoints.
 * - `panic`: something is up, but too little of its weight, or fewer than `minHealthy`: the policy moves on to the next pool that has
 *   enough, but for the clients that `keepShares` leaves here. If there is none, what is up serves.
 * - `passive`: enough of it is passive, and nothing is up. It has not failed, but it takes no clients.
 * - `unsure`: nothing is up, and not all of it is down.
 * - `down`: all of it is down, but for endpoints that have never been up.
 * - `aside`: it has candidates, but all are drained, forced down or on standby.
 */
export type PoolCondition = 'ok' | 'panic' | 'passive' | 'unsure' | 'down' | 'aside'

/** Decides for the service that a pool stands for, with the family and the client of the question. */
export type NestedDecider = (service: Service) => Decision

/** What the state of the pools depends on. */
export interface PoolQuestion {
  readonly service: Service
  readonly family: Family
  readonly view: number
  readonly health: HealthTable
  /** Endpoints whose ramp is at most this percentage count as they did before: recovered ones as down, new ones as unknown. */
  readonly ramped: number
  /** Decides for the clients that some pools below `panic` keep. These count as ok: their positions, by family. */
  readonly carrying?: Readonly<Record<Family, readonly number[]>> | undefined
}

/** The pools that have a candidate for a family, in the order of the file. The others are left out before tiers are made. */
export function readPoolStates(question: PoolQuestion, decideNested: NestedDecider): readonly PoolState[] {
  const { service, family } = question
  const well = wellPools(service)[family]
  const states: PoolState[] = []
  service.pools.forEach((pool, position) => {
    if (pool.nested !== undefined) {
      const { weight } = pool.nested
      if (weight <= 0) return
      const decision = decideNested(pool.nested.service)
      // A refusal is an answer, too. Having no address of the family at the chosen site is not.
      const isRefusal = decision.basis === 'all-down' || decision.basis === 'forced-down'
      if (decision.variants.length === 0 && !isRefusal) return
      states.push(emptyState(pool, position, { service: pool.nested.service, weight, decision }))
      return
    }
    const whole = well[position]
    if (whole === undefined) return
    if (isWell(whole.candidates, question)) {
      states.push(whole)
      return
    }
    const state = readWithReserve(whole, question, question.ramped)
    // Clients wait for a new endpoint only within its pool: growth must not send them to another site.
    states.push(state.condition === 'ok' || question.ramped === 0 ? state : readWithReserve(whole, question, 0))
  })
  const carrying = question.carrying?.[family]
  if (carrying === undefined) return states
  return states.map((state) => (carrying.includes(state.position) ? { ...state, condition: 'ok' } : state))
}

/**
 * Reads a pool, and falls back on its reserve. Endpoints that have restarted one by one are left out only while the others can do without
 * them. So a rolling deploy neither fails the pool over, nor sends all its clients to the last machine that has not restarted yet.
 */
function readWithReserve(whole: PoolState, { service, view, health, ramped }: PoolQuestion, warmed: number): PoolState {
  const reading: HealthReadOptions = { view, health, ramped, warmed, usesReserve: false }
  const state = readPool(whole, service, reading)
  const isEnough = state.reserve === 0 || (state.condition === 'ok' && sumWeights(state.inService.up) >= state.reserve)
  return isEnough ? state : readPool(whole, service, { ...reading, usesReserve: true })
}

/**
 * A pool by the present results alone, without flapping and ramps. If it is drained as a whole, it is read without the drain.
 * Undefined if it has no candidate.
 */
export function readPresent(
  { service, family, view, health }: Omit<PoolQuestion, 'ramped'>,
  position: number,
): PoolState | undefined {
  const whole = wellPools(service)[family][position]
  if (whole === undefined) return undefined
  const reading: HealthReadOptions = { view, health, ramped: 0, warmed: 0, usesReserve: false, ignoresLimits: true }
  const state = readPool(whole, service, reading)
  return state.considered.length > 0 ? state : readPool(whole, service, { ...reading, ignoresDrains: true })
}

function readPool(whole: PoolState, { panic }: Service, reading: HealthReadOptions): PoolState {
  const { pool, candidates } = whole
  const sorted = sortByHealth(candidates, reading)
  const healthy = sorted.inService.up.length + sorted.inService.passive.length
  const inService = pool.allWhileAnyUp ? allOrNone(sorted) : sorted.inService
  const condition = healthy > 0 && isTooFew(pool, healthy) ? 'panic' : poolCondition(inService, panic)
  return { ...whole, ...sorted, inService, healthy, condition }
}

/** Whether so many healthy endpoints are below the pool's `minHealthy`. */
export function isTooFew({ minHealthy = 0 }: Pool, count: number): boolean {
  return count < minHealthy
}

/**
 * The state of each pool when all its endpoints are up; undefined if it has none of the family. Nearly all pools of all decisions
 * are in this state, so it is made once for each service.
 */
function wellPools(service: Service): WellPools {
  const known = memoizedPools.get(service)
  if (known !== undefined) return known
  const pools = service.pools.map((pool, position) => wellPool(service.name, pool, position))
  const made = { ipv4: pools.map(({ ipv4 }) => ipv4), ipv6: pools.map(({ ipv6 }) => ipv6) }
  memoizedPools.set(service, made)
  return made
}

/**
 * The memoized state of one pool when all its endpoints are up. When a source changes one pool, the others stay the same objects. They keep
 * their states, and with them their cached answers.
 */
function wellPool(service: string, pool: Pool, position: number): WellPool {
  const known = rememberedPools.get(pool)
  if (known?.service === service && known.position === position) return known
  const of = (family: Family): PoolState | undefined => {
    const candidates = pool.endpoints.filter((endpoint) => isCandidate(endpoint, family))
    if (candidates.length === 0) return undefined
    const rest = {
      standby: EMPTY_BY_HEALTH,
      drained: EMPTY_BY_HEALTH,
      drainedByTeam: EMPTY_BY_HEALTH,
      forcedDown: NO_ENDPOINTS,
      reserve: 0,
      isHeld: false,
      isPending: false,
      nested: undefined,
    }
    const inService = { ...EMPTY_BY_HEALTH, up: candidates }
    const healthy = candidates.length
    const condition = isTooFew(pool, healthy) ? 'panic' : 'ok'
    return { pool, position, candidates, considered: candidates, inService, healthy, condition, ...rest }
  }
  const made = { service, position, ipv4: of('ipv4'), ipv6: of('ipv6') }
  rememberedPools.set(pool, made)
  return made
}

interface WellPool extends Readonly<Record<Family, PoolState | undefined>> {
  readonly service: string
  readonly position: number
}
const rememberedPools = new WeakMap<Pool, WellPool>()

type WellPools = Readonly<Record<Family, readonly (PoolState | undefined)[]>>
/** The memoized results of `wellPools`, by service object: a new configuration has new ones. */
const memoizedPools = new WeakMap<Service, WellPools>()

function isWell(candidates: readonly Endpoint[], { view, health, ramped }: PoolQuestion): boolean {
  for (const { index, standby } of candidates) {
    const cell = healthOf(health, index, view)
    if (isDrained(cell) || standby === true || healthRank(cell, ramped) !== 'up') return false
  }
  return true
}

/** A pool without candidates. The condition of a nested service follows from the basis of its decision. */
export function emptyState(pool: Pool, position: number, nested?: NestedDecision): PoolState {
  return {
    pool,
    position,
    candidates: [],
    considered: [],
    inService: EMPTY_BY_HEALTH,
    standby: EMPTY_BY_HEALTH,
    drained: EMPTY_BY_HEALTH,
    drainedByTeam: EMPTY_BY_HEALTH,
    forcedDown: [],
    reserve: 0,
    isHeld: false,
    isPending: false,
    healthy: 0,
    condition: CONDITIONS[nested?.decision.basis ?? 'none'],
    nested,
  }
}

const CONDITIONS: Readonly<Record<Decision['basis'], PoolCondition>> = {
  up: 'ok',
  panic: 'panic',
  standby: 'aside',
  flapping: 'unsure',
  unknown: 'unsure',
  drained: 'aside',
  disputed: 'down',
  'all-down': 'down',
  unreachable: 'down',
  'never-up': 'unsure',
  'forced-down': 'aside',
  none: 'aside',
}

/**
 * Whether an endpoint answers questions of a family: it is of this family or a name, and its weight is above 0 (0 is never
 * served).
 */
export function isCandidate(endpoint: Endpoint, family: Family): boolean {
  return servesFamily(endpoint, family) && endpoint.weight > 0
}

/** Whether an endpoint can answer for a family, whatever its weight. */
export function servesFamily(endpoint: Endpoint, family: Family): boolean {
  return endpoint.kind === family || (endpoint.kind === 'name' && endpoint.resolved?.[family] !== true)
}

/** The total weight of some endpoints. */
export function sumWeights(endpoints: readonly Endpoint[]): number {
  return endpoints.reduce((sum, endpoint) => sum + endpoint.weight, 0)
}

function allOrNone({ inService, considered }: SortedCandidates): ByHealth {
  const { up, passive } = inService
  if (up.length === 0) return inService
  const spared = new Set(passive)
  return {
    ...EMPTY_BY_HEALTH,
    up: spared.size === 0 ? considered : considered.filter((endpoint) => !spared.has(endpoint)),
    passive,
  }
}

/**
 * The condition of a pool, from its endpoints in service. Endpoints that are unknown or have never been up do not count, or growing a pool
 * would fail it over. A share that is just enough is enough: two of four equal endpoints, two of three. The tolerance is there because 0.55
 * * 100 is 55.00000000000001 in floating point, and 55 of 100 must satisfy 0.55. Passive endpoints count as healthy, because they are as
 * they should be.
 */
export function poolCondition(inService: ByHealth, panic: number): PoolCondition {
  const { up, flapping, unknown, disputed, passive, down, unreachable, unready } = inService
  const dead = disputed.length + down.length + unreachable.length + unready.length
  if (up.length + passive.length > 0) {
    const enough = up.length > 0 ? 'ok' : 'passive'
    if (flapping.length + dead === 0) return enough
    const { alive, whole } = weighPool(inService)
    return alive < panic * whole * (1 - 1e-12) ? 'panic' : enough
  }
  if (flapping.length + unknown.length > 0) return 'unsure'
  if (dead > 0) return 'down'
  return countNeverUp(inService) > 0 ? 'unsure' : 'aside'
}

/** The weights that `panic` compares: of the endpoints that are up or passive, and of all that count. */
export function weighPool(inService: ByHealth): { readonly alive: number; readonly whole: number } {
  const { up, passive, flapping, disputed, down, unreachable, unready } = inService
  const alive = sumWeights(up) + sumWeights(passive)
  const dead = sumWeights(disputed) + sumWeights(down) + sumWeights(unreachable) + sumWeights(unready)
  return { alive, whole: alive + sumWeights(flapping) + dead }
}

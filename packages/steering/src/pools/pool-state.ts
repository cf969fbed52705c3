import type { Decision } from '../decision.ts'
import {
  cellAt,
  cellRamp,
  cellVerdict,
  DISPUTED,
  DRAINED,
  FORCED,
  type HealthTable,
  LAPSED,
  Verdict,
  WARMING,
} from '../health-table.ts'
import type { Endpoint, Family, Pool, Service } from '../service.ts'
import { FULL_RAMP, rampPercent } from './ramp.ts'

/**
 * The state of one pool for one question: which of its endpoints may be served, and how good the pool is as a whole.
 *
 * Every candidate is in exactly one list:
 *
 *   forced down ....... forcedDown   never served: an operator said so
 *   drained ........... drained      served only when nothing else is up, flapping or unknown
 *   on standby ........ standby      served only when no other is up
 *   any other ......... inService    by its health; only these make the pool ok or failed
 */
export interface PoolState {
  readonly pool: Pool
  /** Index into the service's pools. */
  readonly position: number
  /** Endpoints of the family with a weight above 0, in the order of the file. */
  readonly candidates: readonly Endpoint[]
  /** All that are in service. */
  readonly considered: readonly Endpoint[]
  readonly inService: ByHealth
  readonly standby: ByHealth
  readonly drained: ByHealth
  readonly forcedDown: readonly Endpoint[]
  /** How many of `considered` are up by their own verdicts. */
  readonly healthy: number
  readonly condition: Condition
  /** The decision of the nested service that the pool stands for, for the same client. */
  readonly nested: NestedDecision | undefined
}

export interface ByHealth {
  readonly up: readonly Endpoint[]
  readonly flapping: readonly Endpoint[]
  readonly unknown: readonly Endpoint[]
  /** Flapping, and recently down for long. */
  readonly lapsed: readonly Endpoint[]
  /** Down by the votes, although some place sees it up. */
  readonly disputed: readonly Endpoint[]
  readonly down: readonly Endpoint[]
}

export function allOf({ up, flapping, unknown, lapsed, disputed, down }: ByHealth): readonly Endpoint[] {
  return [...up, ...flapping, ...unknown, ...lapsed, ...disputed, ...down]
}

export interface NestedDecision {
  readonly service: Service
  readonly weight: number
  readonly decision: Decision
}

/**
 * - `ok`: enough of it is up; it serves its up endpoints.
 * - `panic`: something is up, but too little of its weight, or fewer than `minHealthy`: the policy moves on to the next pool that
 *   has enough. If there is none, what is up serves.
 * - `unsure`: nothing is up, and not all of it is down.
 * - `down`: all of it is down.
 * - `aside`: it has candidates, but all are drained, forced down or on standby.
 */
export type Condition = 'ok' | 'panic' | 'unsure' | 'down' | 'aside'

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
}

/** The pools that have a candidate for a family, in the order of the file. The others are left out before tiers are made. */
export function readPools(question: PoolQuestion, decideNested: NestedDecider): readonly PoolState[] {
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
    const state = readPool(whole, question, question.ramped)
    // Clients wait for a new endpoint only within its pool: growth must not send them to another site.
    states.push(state.condition === 'ok' || question.ramped === 0 ? state : readPool(whole, question, 0))
  })
  return states
}

/** `warmed` takes the place of `ramped` for new endpoints. */
function readPool(whole: PoolState, question: PoolQuestion, warmed: number): PoolState {
  const { pool, candidates } = whole
  const sorted = sortByHealth(candidates, question, warmed)
  const healthy = sorted.inService.up.length
  const inService = pool.allWhileAnyUp ? allOrNone(sorted) : sorted.inService
  const condition = healthy > 0 && isTooFew(pool, healthy) ? 'panic' : poolCondition(inService, question.service.panic)
  return { ...whole, ...sorted, inService, healthy, condition }
}

export function isTooFew({ minHealthy = 0 }: Pool, count: number): boolean {
  return count < minHealthy
}

/**
 * The state of each pool when all its endpoints are up; undefined if it has none of the family. Nearly all pools of all decisions
 * are in this state, so it is made once for each service.
 */
function wellPools(service: Service): WellPools {
  const known = remembered.get(service)
  if (known !== undefined) return known
  const pools = service.pools.map((pool, position) => wellPool(service.name, pool, position))
  const made = { ipv4: pools.map(({ ipv4 }) => ipv4), ipv6: pools.map(({ ipv6 }) => ipv6) }
  remembered.set(service, made)
  return made
}

/** When a source changes one pool, the others stay the same objects. They keep their states, and with them their cached answers. */
function wellPool(service: string, pool: Pool, position: number): WellPool {
  const known = rememberedPools.get(pool)
  if (known?.service === service && known.position === position) return known
  const of = (family: Family): PoolState | undefined => {
    const candidates = pool.endpoints.filter((endpoint) => isCandidate(endpoint, family))
    if (candidates.length === 0) return undefined
    const rest = { standby: NOTHING, drained: NOTHING, forcedDown: NOBODY, nested: undefined }
    const inService = { ...NOTHING, up: candidates }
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
/** By service object: a new configuration has new ones. */
const remembered = new WeakMap<Service, WellPools>()

function isWell(candidates: readonly Endpoint[], { view, health, ramped }: PoolQuestion): boolean {
  for (const { index, standby } of candidates) {
    const cell = cellAt(health, view, index)
    if ((cell & DRAINED) !== 0 || standby === true || healthOf(cell, ramped) !== 'up') return false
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
    inService: NOTHING,
    standby: NOTHING,
    drained: NOTHING,
    forcedDown: [],
    healthy: 0,
    condition: CONDITIONS[nested?.decision.basis ?? 'none'],
    nested,
  }
}

const NOBODY: readonly Endpoint[] = []
const NOTHING: ByHealth = {
  up: NOBODY,
  flapping: NOBODY,
  unknown: NOBODY,
  lapsed: NOBODY,
  disputed: NOBODY,
  down: NOBODY,
}

const CONDITIONS: Readonly<Record<Decision['basis'], Condition>> = {
  up: 'ok',
  panic: 'panic',
  standby: 'aside',
  flapping: 'unsure',
  unknown: 'unsure',
  drained: 'aside',
  lapsed: 'unsure',
  disputed: 'down',
  'all-down': 'down',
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

export function servesFamily(endpoint: Endpoint, family: Family): boolean {
  return endpoint.kind === family || (endpoint.kind === 'name' && endpoint.resolved?.[family] !== true)
}

export function sumWeights(endpoints: readonly Endpoint[]): number {
  return endpoints.reduce((sum, endpoint) => sum + endpoint.weight, 0)
}

type Sorted = Pick<PoolState, 'considered' | 'inService' | 'standby' | 'drained' | 'forcedDown'>

function sortByHealth(candidates: readonly Endpoint[], { view, health, ramped }: PoolQuestion, warmed: number): Sorted {
  const considered: Endpoint[] = []
  const sorted = { inService: NOTHING, standby: NOTHING, drained: NOTHING }
  const forcedDown: Endpoint[] = []
  for (const endpoint of candidates) {
    const cell = cellAt(health, view, endpoint.index)
    const state = healthOf(cell, (cell & WARMING) === 0 ? ramped : warmed)
    const isStandby = endpoint.standby === true
    const place = (cell & DRAINED) !== 0 ? 'drained' : isStandby ? 'standby' : 'inService'
    if ((cell & FORCED) !== 0 && (state === 'down' || state === 'disputed')) forcedDown.push(endpoint)
    else {
      if (place === 'inService') considered.push(endpoint)
      sorted[place] = withEndpoint(sorted[place], state, endpoint)
    }
  }
  return { considered, ...sorted, forcedDown }
}

function allOrNone({ inService, considered }: Sorted): ByHealth {
  return inService.up.length === 0 ? inService : { ...NOTHING, up: considered }
}

/** This runs on an answering thread for every class of clients: empty lists are shared, the others grow in place. */
function withEndpoint(sorted: ByHealth, state: keyof ByHealth, endpoint: Endpoint): ByHealth {
  const own = sorted === NOTHING ? { ...NOTHING } : sorted
  if (own[state] === NOBODY) (own as Record<keyof ByHealth, readonly Endpoint[]>)[state] = [endpoint]
  else (own[state] as Endpoint[]).push(endpoint)
  return own
}

function healthOf(cell: number, ramped: number): keyof ByHealth {
  switch (cellVerdict(cell)) {
    case Verdict.up:
      if (cellRamp(cell) === FULL_RAMP || rampPercent(cellRamp(cell)) > ramped) return 'up'
      return (cell & WARMING) === 0 ? 'down' : 'unknown'
    case Verdict.flapping:
      return (cell & LAPSED) === 0 ? 'flapping' : 'lapsed'
    case Verdict.down:
      return (cell & DISPUTED) === 0 ? 'down' : 'disputed'
    default:
      return 'unknown'
  }
}

/**
 * Unknown endpoints prove nothing, so they do not count. A share that is just enough is enough: two of four equal endpoints, two
 * of three. The tolerance is there because 0.55 * 100 is 55.00000000000001 in floating point, and 55 of 100 must satisfy 0.55.
 */
function poolCondition({ up, flapping, unknown, lapsed, disputed, down }: ByHealth, panic: number): Condition {
  if (up.length > 0) {
    if (flapping.length + lapsed.length + disputed.length + down.length === 0) return 'ok'
    const upWeight = sumWeights(up)
    const whole = upWeight + sumWeights(flapping) + sumWeights(lapsed) + sumWeights(disputed) + sumWeights(down)
    return upWeight < panic * whole * (1 - 1e-12) ? 'panic' : 'ok'
  }
  if (flapping.length + unknown.length + lapsed.length > 0) return 'unsure'
  return disputed.length + down.length > 0 ? 'down' : 'aside'
}

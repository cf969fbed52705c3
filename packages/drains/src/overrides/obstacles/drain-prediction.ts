import type { ClientsBody } from '@windrose/api'
import { teamsIn } from '@windrose/config'
import { type EndpointIndex, type Fleet, type Overload, stateBeforeLoss } from '@windrose/fleet'
import { type formatOverload, LossPredictor, type PredictedState } from '@windrose/guarantees'
import { compileTarget, type Override } from '@windrose/overrides'
import type { Endpoint, HealthTable } from '@windrose/steering'
import {
  copyHealth,
  healthOf,
  isHealthy,
  isShedding,
  partialDrainPercent,
  setHealth,
  takesLoad,
  withFullDrain,
} from '@windrose/steering'
import { formatPoolId, type OverrideTarget, parseEndpointId, poolOfId } from '@windrose/text'

/** The predicted load of each site. */
export type SiteLoads = ClientsBody['loads']
type FullSites = Parameters<typeof formatOverload>[0]
type LossPrediction = ReturnType<LossPredictor['predict']>

/** How a drain differs from a full one that begins now. */
interface DrainCircumstances {
  /** The clients that it moves, 1 to 100. */
  readonly percent?: number
  readonly health?: HealthTable
  /** These are drained too, so their load moves with that of the target. */
  readonly alsoDrained?: readonly OverrideTarget[]
}

/**
 * What the drain of a target would do to clients and load. It keeps the state from before the drain: afterwards the target counts as
 * idle, and its sessions may be reported twice while they move.
 */
export class DrainPrediction {
  /** The overloads that the target helps to carry. */
  readonly sharedOverloads: readonly Overload[]
  readonly #configuration: EndpointIndex['configuration']
  readonly #state: PredictedState
  readonly #target: OverrideTarget
  readonly #how: 'drain' | 'down'
  /** The overrides that the state has already. */
  readonly #applied: ReadonlySet<string>
  readonly #healthy: readonly Endpoint[]
  /** The healthy endpoints that neither wait in reserve nor fail by themselves. Only their load can refuse a deploy (T7). */
  readonly #serving: readonly Endpoint[]
  /** The part of the target's present load that moves. A partial drain in force has moved some already. */
  readonly #partial: { readonly rows: ReadonlySet<number>; readonly share: number }
  #loss: LossPrediction | undefined

  constructor(
    fleet: Fleet,
    target: OverrideTarget,
    how: 'drain' | 'down' = 'drain',
    { percent = 100, health, alsoDrained = [] }: DrainCircumstances = {},
  ) {
    const { configuration, maps } = fleet.endpointIndex
    const state = stateBeforeLoss(fleet, maps)
    const copied = { ...state.health, cells: copyHealth(health ?? state.health).cells }
    this.#configuration = configuration
    this.#state = { ...state, health: copied }
    this.#target = target
    this.#how = how
    this.#applied = new Set(fleet.overrides.inForce.map(({ id }) => id))
    const drained = this.#match(target).filter(({ index }) => isHealthy(healthOf(copied, index)))
    const moved = drained.reduce(
      (least, { index }) => Math.min(least, partialDrainPercent(healthOf(state.health, index))),
      99,
    )
    this.#partial = { rows: rowsOf(drained), share: Math.max(0, (percent - moved) / (100 - moved)) }
    const booked = alsoDrained.flatMap((other) => this.#match(other))
    this.#healthy = [...drained, ...booked.filter(({ index }) => isHealthy(healthOf(copied, index)))]
    const failing = new Set(fleet.verdicts.unreliable.pools.map(({ members }) => poolOfId(members[0]!.id)))
    this.#serving = this.#healthy.filter(
      (endpoint) => !isInReserve(fleet, endpoint) && !failsByItself(fleet, endpoint, failing),
    )
    const own = new Set(this.#serving.map(({ id }) => poolOfId(id)))
    this.sharedOverloads = fleet.verdicts.unreliable.overloads.filter(({ pools }) =>
      pools.some((pool) => own.has(pool)),
    )
  }

  get loss(): LossPrediction {
    const loss = { how: this.#how, sites: [], rows: rowsOf(this.#healthy), partial: this.#partial }
    this.#loss ??= new LossPredictor(this.#configuration, this.#state).predict(loss)
    return this.#loss
  }

  /** `loads` knows where each client goes, but not the load of a site without a capacity. */
  overLimit(loads: SiteLoads): readonly FullSites[] {
    const target = this.#target
    const others = loads.filter(({ site }) => target.kind !== 'site' || site !== target.site)
    return this.loss.overloads.length > 0 ? this.loss.overloads : findFull(others)
  }

  /** Whether `overCapacity` depends on where each client goes. */
  get needsLoads(): boolean {
    return this.#exceedCapacity([]).possibleOverload !== undefined
  }

  /** The deploys among `overrides` that have begun since the state was read move their load too. */
  overCapacity(loads: SiteLoads, overrides: readonly Override[]): readonly FullSites[] {
    const { overloads, possibleOverload } = this.#exceedCapacity(overrides)
    if (possibleOverload === undefined) return overloads
    const growing = loads.filter(({ before, after }) => before !== null && after !== null && after > before)
    const capacities = new Map(this.#configuration.sites.map(({ name, capacity }) => [name, capacity?.value]))
    return findFull(growing.map((load) => ({ ...load, limit: capacities.get(load.site) ?? Number.POSITIVE_INFINITY })))
  }

  #exceedCapacity(overrides: readonly Override[]): Pick<LossPrediction, 'overloads' | 'possibleOverload'> {
    const configuration = this.#configuration
    const state = this.#state
    const { loads } = new LossPredictor(configuration, state)
    const busy = new Set(loads.filter(({ load }) => load > 0).map(formatPoolId))
    if (!this.#serving.some(({ id }) => busy.has(poolOfId(id)))) return { overloads: [] }
    // The rest of the target counts as gone already, so that only the excess that its serving endpoints add is found.
    const rivals = overrides.filter(({ id, deploy }) => deploy !== undefined && !this.#applied.has(id))
    const gone = [...this.#healthy, ...rivals.flatMap(({ target }) => this.#match(target))]
    const rows = rowsOf(this.#serving)
    const health = copyHealth(state.health)
    for (const { index } of gone) if (!rows.has(index)) setHealth(health, index, withFullDrain(healthOf(health, index)))
    const predictor = new LossPredictor(configuration, { ...state, health })
    return predictor.exceedCapacity({ how: this.#how, sites: [], rows, partial: this.#partial })
  }

  #match(target: OverrideTarget): readonly Endpoint[] {
    const matches = compileTarget(target, teamsIn(this.#configuration))
    return this.#configuration.endpoints
      .map(({ endpoint }) => endpoint)
      .filter(({ id }) => matches(parseEndpointId(id)))
  }
}

function isInReserve(
  { endpointIndex: { configuration, table } }: Fleet,
  { index, weight, standby }: Endpoint,
): boolean {
  if (weight === 0) return true
  if (!standby) return false
  const { service, site } = configuration.endpoints[index]!
  const isRegular = (endpoint: Endpoint): boolean =>
    !endpoint.standby && endpoint.weight > 0 && takesLoad(healthOf(table.health, endpoint.index))
  return configuration.services[service]!.pools.some((pool) => pool.site === site && pool.endpoints.some(isRegular))
}

/** Where pools share, load explains the failures of the pool that took the clients, and those of pools that are `failing` together. */
function failsByItself(
  { endpointIndex, verdicts: { unreliable } }: Fleet,
  endpoint: Endpoint,
  failing: ReadonlySet<string>,
): boolean {
  if (!takesLoad(healthOf(endpointIndex.table.health, endpoint.index))) return true
  const own = poolOfId(endpoint.id)
  if (!failing.has(own)) return unreliable.endpoints.has(endpoint.id)
  const overload = unreliable.overloads.find(({ pools }) => pools.includes(own))
  // If a pool still fails after it has shed clients, load may not be the cause, and the deploy may be the repair.
  if (isShedding(healthOf(endpointIndex.table.health, endpoint.index)))
    return unreliable.pools.some(({ members, isFailing }) => isFailing && members.includes(endpoint))
  return (
    overload === undefined ||
    (overload.taker !== own && !overload.pools.some((pool) => pool !== own && failing.has(pool)))
  )
}

function rowsOf(endpoints: readonly Endpoint[]): ReadonlySet<number> {
  return new Set(endpoints.map(({ index }) => index))
}

function findFull(loads: SiteLoads): readonly FullSites[] {
  return loads.flatMap(({ site, after, limit, unit }) =>
    after !== null && after > limit * (1 + ROUNDING) ? { sites: [site], load: after, limit, unit } : [],
  )
}

/** Spill fills a site exactly to its limit. */
const ROUNDING = 1e-9

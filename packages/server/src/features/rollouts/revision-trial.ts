import type { Fleet } from '@windrose/fleet'
import { type IndexedEndpoint, stateOn } from '@windrose/fleet'
import { type DetailLookup, isUnready, isUpState, TargetState } from '@windrose/health'
import { maxOf } from '@windrose/system'
import type { RevisionFinding } from './step-rollouts.ts'

/**
 * Compares health under a new revision with health before it. Make it just before the revision is served.
 *
 * It reads check results, not verdicts: an endpoint whose checks change keeps its verdict until the rollout has ended.
 */
export class RevisionTrial {
  readonly #fleet: Fleet
  /** The rules of the endpoints that were healthy, by id. */
  readonly #healthy = new Map<string, string>()
  /** Those of them that this server had seen up itself. */
  readonly #seenHere = new Set<string>()
  /** The steered names that had a healthy endpoint. */
  readonly #served = new Set<string>()
  readonly #names: SteeredNames
  readonly #isRollback: boolean
  #needed: Needed | undefined
  /** Since when each present fault has been seen, in milliseconds of LivedClock. */
  #faultsSince: ReadonlyMap<string, number> = new Map()

  /** Whether health is known well enough to compare with. */
  static canBegin(fleet: Fleet): boolean {
    return !isBlind(fleet) && !awaitsProbes(fleet)
  }

  /** A rollback may undo a check that is too lenient, so only a name without any healthy endpoint aborts it. */
  constructor(fleet: Fleet, names: SteeredNames, isRollback = false) {
    this.#fleet = fleet
    this.#names = names
    this.#isRollback = isRollback
    const { endpoints } = fleet.endpointIndex
    const services = new Set<number>()
    const [states, details] = [statesOf(fleet), ownDetails(fleet)]
    for (const endpoint of endpoints) {
      // What this server cannot reach would fail here with any check. Other servers test it.
      const own = endpoint.counting.map((position) => details(position)?.isUp)
      if (!isUpState(stateOn(endpoint, states)) || (own.includes(false) && !own.includes(true))) continue
      this.#healthy.set(endpoint.id, JSON.stringify(endpoint.rule))
      if (own.includes(true)) this.#seenHere.add(endpoint.id)
      for (const service of servicesOf(fleet, endpoint)) services.add(service)
    }
    for (const { name, service } of names()) if (services.has(service)) this.#served.add(name)
  }

  /** Call it from time to time while the revision is served. */
  poll(): RevisionFinding {
    const fleet = this.#fleet
    if (isBlind(fleet)) {
      this.#faultsSince = new Map()
      return 'pending'
    }
    const { faults, isWaiting } = this.#findFaults()
    const now = fleet.clock.now()
    const since = new Map(faults.map(({ text }) => [text, this.#faultsSince.get(text) ?? now]))
    this.#faultsSince = since
    const sure = faults.find(({ text, endpoint }) => now - since.get(text)! >= confirmMs(fleet, endpoint))
    if (sure === undefined) return isWaiting || faults.length > 0 || awaitsProbes(fleet) ? 'pending' : 'agrees'
    const details = fleet.details()
    const reason = sure.endpoint?.counting
      .map((position) => details(position))
      .find((one) => one?.isUp === false)?.reason
    const more = faults.length > 1 ? ` (and ${faults.length - 1} more)` : ''
    return { fault: `${sure.text}${reason === undefined ? '' : `: ${reason}`}${more}` }
  }

  #findFaults(): { readonly faults: readonly Fault[]; readonly isWaiting: boolean } {
    const fleet = this.#fleet
    const states = statesOf(fleet)
    const ownStates = withOwnResults(fleet, states)
    const faults: Fault[] = []
    const [sound, undecided] = [new Set<number>(), new Set<number>()]
    const failing = new Map<number, IndexedEndpoint>()
    let isWaiting = false
    for (const endpoint of fleet.endpointIndex.endpoints) {
      const state = stateOn(endpoint, states)
      const ruleBefore = this.#healthy.get(endpoint.id)
      // With the same checks, or by the report of its source, it fails under the revision before, too.
      const isReported = ruleBefore !== undefined && isUnready(endpoint.rule)
      const isSame = isReported || ruleBefore === JSON.stringify(endpoint.rule)
      for (const service of servicesOf(fleet, endpoint)) {
        if (isSame || isUpState(state)) sound.add(service)
        else if (state === TargetState.none) undecided.add(service)
        else failing.set(service, endpoint)
      }
      if (isSame || ruleBefore === undefined || this.#isRollback) continue
      const found = this.#seenHere.has(endpoint.id) ? stateOn(endpoint, ownStates) : state
      if (found === TargetState.none) isWaiting = true
      else if (!isUpState(found))
        faults.push({ text: `${endpoint.id} was healthy, and fails its changed check`, endpoint })
    }
    const { names, filled } = this.#findNeeded()
    for (const [index, name] of names) {
      if (sound.has(index)) filled.add(index)
      else if (undecided.has(index)) isWaiting = true
      // If its endpoints were there under the revision, their source has taken them away.
      else if (failing.has(index) || !filled.has(index))
        faults.push({ text: `${name} has no healthy endpoint left`, endpoint: failing.get(index) })
    }
    return { faults, isWaiting }
  }

  /** There may be a hundred thousand names, so they are read once for each configuration. */
  #findNeeded(): Needed {
    const { sites, services } = this.#fleet.endpointIndex.configuration
    if (this.#needed?.of === sites) return this.#needed
    const names = new Map<number, string>()
    for (const { name, service } of this.#names())
      if (service < services.length && !names.has(service) && this.#served.has(name)) names.set(service, name)
    this.#needed = { of: sites, names, filled: new Set() }
    return this.#needed
  }
}

/** The services of one configuration that must keep a healthy endpoint. */
interface Needed {
  readonly of: unknown
  /** One steered name of each. */
  readonly names: ReadonlyMap<number, string>
  /** Those that have had one in this configuration. */
  readonly filled: Set<number>
}

/** The names that are steered now. `service` is an index. */
type SteeredNames = () => Iterable<{ readonly name: string; readonly service: number }>

/** Whether a target of the configuration has no result yet. Endpoints of sources do not count: new ones may keep coming. */
function awaitsProbes(fleet: Fleet): boolean {
  const { common, targets } = fleet.endpointIndex
  const details = fleet.details()
  return common.ids.some(
    (_, i) =>
      targets[i]!.check.type !== 'push' && fleet.votes.global[i] === TargetState.none && details(i) === undefined,
  )
}

interface Fault {
  readonly text: string
  readonly endpoint: IndexedEndpoint | undefined
}

function isBlind({ prober, votes }: Fleet): boolean {
  return prober.isCut && votes.basis === 'nobody'
}

/** A server that is cut off goes by the results of the others. */
function ownDetails(fleet: Fleet): DetailLookup {
  return fleet.prober.isCut ? () => undefined : fleet.details()
}

/** The common results. A target without a vote counts as down if its probe here has failed. */
function statesOf(fleet: Fleet): Uint8Array {
  const { endpointIndex, votes, pushes, verdicts, clock } = fleet
  const details = ownDetails(fleet)
  return pushes
    .overlay(endpointIndex, votes.global, clock.now(), verdicts)
    .map((state, i) => (state === TargetState.none && details(i)?.isUp === false ? TargetState.down : state))
}

/** A server does not vote on a target that it has never seen up, so the vote of the first server alone would pass a new check. */
function withOwnResults(fleet: Fleet, states: Uint8Array): Uint8Array {
  const [{ targets }, details] = [fleet.endpointIndex, fleet.details()]
  return states.map((state, i) => {
    if (fleet.prober.isCut || targets[i]!.check.type === 'push') return state
    const isUp = details(i)?.isUp
    return isUp === undefined ? TargetState.none : isUp ? state : TargetState.down
  })
}

function servicesOf({ endpointIndex }: Fleet, { index }: IndexedEndpoint): readonly number[] {
  const { endpoint, servedBy } = endpointIndex.configuration.endpoints[index]!
  return endpoint.weight === 0 ? [] : servedBy
}

/** Time for a second probe, because one lost packet must not abort a rollout; but not for a third, which takes the endpoint down. */
function confirmMs({ endpointIndex: { targets } }: Fleet, endpoint: IndexedEndpoint | undefined): number {
  const checks = endpoint?.counting.map((position) => targets[position]!.check) ?? []
  const probeMs = checks.map(({ type, intervalMs, fastIntervalMs = intervalMs, timeoutMs }) =>
    type === 'push' ? SETTLE_MS : fastIntervalMs + Math.min(timeoutMs, fastIntervalMs / 2),
  )
  return probeMs.length === 0 ? SETTLE_MS : Math.min(maxOf([CONFIRM_MIN_MS, ...probeMs]), CONFIRM_MAX_MS)
}

/** Aliases and sources of a new revision take a moment to bring their addresses. */
const SETTLE_MS = 3000
const CONFIRM_MIN_MS = 1500
const CONFIRM_MAX_MS = 60_000

import { aliveStateOn, type Fleet, type IndexedEndpoint, isPassiveOn, stateOn } from '@windrose/fleet'
import { findPredecessors, isUnready, isUpState, type ProbeTarget, TargetState } from '@windrose/health'
import { healthOf, isForcedDown } from '@windrose/steering'
import { maxOf } from '@windrose/system'
import { ClientTrial, type SteeredNames, type TrialResult } from './client-trial.ts'
import type { Rollout } from './ledger.ts'
import { PoolTrial } from './pool-trial.ts'
import type { RevisionFinding } from './step-rollouts.ts'
import { suspectOutage } from './suspect-outage.ts'
import { awaitsAgents, findReason, ownDetails, trialStates, withOwnResults } from './trial-states.ts'

/**
 * Compares health under a new revision with health before it. Make it just before the revision is served.
 *
 * It reads check results, not verdicts: an endpoint whose checks change keeps its verdict until the rollout has ended.
 */
export class RevisionTrial {
  readonly #fleet: Fleet
  /** By the id of the endpoint. */
  readonly #before = new Map<string, EndpointBefore>()
  readonly #targetsBefore: readonly ProbeTarget[]
  #predecessors: { readonly of: unknown; readonly ids: ReadonlyMap<string, string> } | undefined
  /** Undefined if the rollout accepts that clients lose their addresses. */
  readonly #clients: ClientTrial | undefined
  readonly #pools: PoolTrial | undefined
  readonly #isRollback: boolean
  /** By the id of the endpoint. The failures of an overruled team abort nothing. */
  readonly #isOverruled: (endpoint: string) => boolean
  /** Since when each present fault has been seen, in milliseconds of LivedClock. */
  #faultsSince: ReadonlyMap<string, number> = new Map()

  /** Whether health is known well enough to compare with. */
  static canBegin(fleet: Fleet): boolean {
    return fleet.contact.phase !== 'blind' && !awaitsProbes(fleet)
  }

  /** A rollback may undo a check that is too lenient, so only a name without any healthy endpoint aborts it. */
  constructor(
    fleet: Fleet,
    names: SteeredNames,
    { kind, allowUnserved }: Pick<Rollout, 'kind' | 'allowUnserved'>,
    isOverruled: (endpoint: string) => boolean,
  ) {
    this.#fleet = fleet
    this.#isOverruled = isOverruled
    this.#isRollback = kind === 'rollback'
    const { endpoints, targets } = fleet.endpointIndex
    this.#targetsBefore = targets
    const states = trialStates(fleet, false)
    const details = ownDetails(fleet)
    for (const endpoint of endpoints) {
      // What this server cannot reach would fail here with any check. Other servers test it.
      const own = endpoint.counting.map((position) => details(position)?.isUp)
      const wasSeenHere = own.includes(true)
      const wasHealthy = isUpState(stateOn(endpoint, states)) && (wasSeenHere || !own.includes(false))
      const wasUsable = wasHealthy && !this.#isForcedDown(endpoint)
      this.#before.set(endpoint.id, { rule: JSON.stringify(endpoint.rule), wasHealthy, wasSeenHere, wasUsable })
    }
    const wasUsable = (row: number): boolean => this.#before.get(endpoints[row]!.id)!.wasUsable
    this.#clients = allowUnserved ? undefined : new ClientTrial(fleet.endpointIndex, names, wasUsable, this.#isRollback)
    this.#pools = allowUnserved || this.#isRollback ? undefined : new PoolTrial(fleet, wasUsable)
  }

  /**
   * Judges the revision by the results so far. Call it from time to time while the revision is served. The first server of the rollout
   * `isAhead` of the others.
   */
  poll(isAhead = false): RevisionFinding {
    const fleet = this.#fleet
    if (fleet.contact.phase === 'blind') {
      this.#faultsSince = new Map()
      return 'pending'
    }
    const { faults, fallen, passing, isWaiting } = this.#findFaults(isAhead)
    // No abort would end the hold on an endpoint that dies under a more patient check.
    fleet.verdicts.release(fleet.endpointIndex, fallen)
    const now = fleet.clock.now()
    const since = new Map(faults.map(({ text }) => [text, this.#faultsSince.get(text) ?? now]))
    this.#faultsSince = since
    const isHeld = ({ id }: IndexedEndpoint): boolean => this.#before.get(id)?.wasHealthy === true
    const sure = faults.find(
      ({ text, endpoints }) => now - since.get(text)! >= confirmMs(fleet, endpoints, endpoints.some(isHeld)),
    )
    if (sure === undefined) return isWaiting || faults.length > 0 || awaitsProbes(fleet) ? 'pending' : 'agrees'
    const reason = findReason(fleet, sure.endpoints[0]?.counting ?? [])
    const more = faults.length > 1 ? ` (and ${faults.length - 1} more)` : ''
    const outage = suspectOutage(fleet, sure.endpoints, fallen, passing)
    return {
      fault: `${outage === undefined ? '' : `${outage}: `}${sure.text}${reason === undefined ? '' : `: ${reason}`}${more}`,
    }
  }

  /** `fallen` are the endpoints that have gone down for another reason than the revision. `passing` pass a changed check. */
  #findFaults(isAhead: boolean): {
    readonly faults: readonly Fault[]
    readonly fallen: readonly IndexedEndpoint[]
    readonly passing: readonly IndexedEndpoint[]
    readonly isWaiting: boolean
  } {
    const fleet = this.#fleet
    const states = trialStates(fleet, isAhead)
    const ownStates = withOwnResults(fleet, states)
    const faults: Fault[] = []
    const fallen: IndexedEndpoint[] = []
    const passing: IndexedEndpoint[] = []
    const results: TrialResult[] = []
    const onTrial = new Set<number>()
    const passive = new Set<number>()
    const { endpoints, configuration } = fleet.endpointIndex
    let isWaiting = false
    for (const endpoint of endpoints) {
      const before = this.#before.get(endpoint.id)
      const isSame =
        before !== undefined && (this.#failsOnlyAsBefore(endpoint, before) || this.#isOverruled(endpoint.id))
      // The votes of other servers may be for the timing before, so this server's own probes must show that a rollback works.
      const state = stateOn(endpoint, this.#isRollback && !isSame && before?.wasSeenHere ? ownStates : states)
      results.push(this.#resultOf(endpoint, state, isSame))
      // A passive endpoint is not broken. If no active one is left, the trial of the clients finds that.
      if (isPassiveOn(endpoint, states, fleet.votes.passive)) passive.add(endpoint.index)
      // A source may add an endpoint at any time.
      const isListed = before === undefined && configuration.endpoints[endpoint.index]!.endpoint.source !== undefined
      if (!isSame && !isListed) onTrial.add(endpoint.index)
      if (isSame && before.wasHealthy && stateOn(endpoint, fleet.votes.global) === TargetState.down)
        fallen.push(endpoint)
      if (isSame || !before?.wasHealthy || this.#isRollback) continue
      const found = aliveStateOn(endpoint, before.wasSeenHere ? ownStates : states, fleet.votes.passive)
      if (found === TargetState.none || (!before.wasSeenHere && awaitsAgents(fleet, endpoint))) isWaiting = true
      else if (isUpState(found)) passing.push(endpoint)
      else faults.push({ text: `${endpoint.id} was healthy, and fails its changed check`, endpoints: [endpoint] })
    }
    const polled = [this.#clients?.poll(fleet.endpointIndex, results), this.#pools?.poll(results, onTrial, passive)]
    for (const { text, rows } of polled.flatMap((trial) => trial?.losses ?? []))
      faults.push({ text, endpoints: rows.map((row) => endpoints[row]!) })
    return { faults, fallen, passing, isWaiting: isWaiting || polled.some((trial) => trial?.isWaiting) }
  }

  /** Whether it would fail under the revision before, too: its source reports that, or its checks are the same or more patient. */
  #failsOnlyAsBefore({ rule }: IndexedEndpoint, before: EndpointBefore): boolean {
    if (isUnready(rule) || JSON.stringify(rule) === before.rule) return true
    const { targets } = this.#fleet.endpointIndex
    if (this.#predecessors?.of !== targets)
      this.#predecessors = { of: targets, ids: findPredecessors(this.#targetsBefore, targets) }
    const { ids } = this.#predecessors
    return JSON.stringify(rule, (key, value) => (key === 'target' && ids.get(value)) || value) === before.rule
  }

  /**
   * The result of an endpoint for the trial. An endpoint stays healthy for the trial if something else than the revision takes it away
   * meanwhile.
   */
  #resultOf(endpoint: IndexedEndpoint, state: TargetState, isSame: boolean): TrialResult {
    const wasUsable = this.#before.get(endpoint.id)?.wasUsable
    if (!wasUsable && this.#isForcedDown(endpoint)) return 'unusable'
    if (isUpState(state) || (wasUsable && isSame)) return 'healthy'
    if (state === TargetState.none) return 'unprobed'
    return isSame ? 'unusable' : 'failing'
  }

  /**
   * Whether an endpoint counts as forced down. No override stands in the way of a rollback. A drain never counts, because a drained
   * endpoint is still a last resort.
   */
  #isForcedDown({ index }: IndexedEndpoint): boolean {
    return !this.#isRollback && isForcedDown(healthOf(this.#fleet.endpointIndex.table.health, index))
  }
}

/** An endpoint just before the revision was served. */
interface EndpointBefore {
  /** As JSON. */
  readonly rule: string
  readonly wasHealthy: boolean
  /** Whether this server had seen it up itself. */
  readonly wasSeenHere: boolean
  /** Whether it was healthy, and not forced down. */
  readonly wasUsable: boolean
}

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
  /** The failing endpoints whose success would end the fault. */
  readonly endpoints: readonly IndexedEndpoint[]
}

/**
 * For how long a fault must last before it aborts a rollout. One lost packet must not abort a rollout, and the last probe gets its whole
 * timeout. If the endpoints were healthy, they keep their verdicts, so `down_after` can run too. New ones get no such patience, because
 * clients are already sent to them.
 */
function confirmMs(
  { endpointIndex: { targets } }: Fleet,
  endpoints: readonly IndexedEndpoint[],
  wereHealthy: boolean,
): number {
  const checks = endpoints.flatMap(({ counting }) => counting.map((position) => targets[position]!.check))
  const probeMs = checks.map(({ type, intervalMs, fastIntervalMs = intervalMs, timeoutMs, downAfterMs = 0 }) =>
    type === 'push'
      ? SETTLE_MS
      : Math.max(Math.min(fastIntervalMs, INTERVAL_MAX_MS), wereHealthy ? downAfterMs : 0) + timeoutMs,
  )
  return probeMs.length === 0 ? SETTLE_MS : maxOf([CONFIRM_MIN_MS, ...probeMs])
}

/** Aliases and sources of a new revision take a moment to bring their addresses. */
const SETTLE_MS = 3000
const CONFIRM_MIN_MS = 1500
const INTERVAL_MAX_MS = 60_000

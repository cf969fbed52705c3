import {
  type CheckLeaf,
  type DetailLookup,
  evaluateRule,
  findLenientChecks,
  reachesFamily,
  TargetState,
  unmarked,
} from '@windrose/health'
import { BEAT_MS, SILENCE_MS } from '@windrose/system'
import { parseEndpointId } from '@windrose/text'
import { type EndpointIndex, endpointFamily, type IndexedEndpoint } from '../table/endpoint-index.ts'
import type { KnownVerdicts } from '../table/known-verdicts.ts'
import { type Contact, lacksContact } from './contact.ts'
import { stanceOf } from './named-tally.ts'
import type { VoteEvidence } from './named-vantages.ts'

interface ReachInputs {
  readonly endpointIndex: EndpointIndex
  readonly verdicts: KnownVerdicts
  readonly contact: Contact
}

interface Process {
  readonly key: string | undefined
  readonly vantage: string
  readonly states: Uint8Array
}

/** The vantages outside a target's site that have reached it, and those that have not, if any vantages disagree. */
export interface TargetReach {
  readonly reached: readonly string[]
  /** Every probe from there has failed. Sorted. */
  readonly failing: readonly string[]
  /** The number of those whose first result has not arrived. */
  readonly awaited: number
  /** Since when vantages disagree, in milliseconds of LivedClock. */
  readonly since: number
}

/** Whether most of the outside vantages with a result have never reached a target. A tie is not enough. */
export function isMostlyUnreached({ reached, failing }: TargetReach): boolean {
  return failing.length > reached.length
}

/** A vantage that restarts or loses its link keeps its say for this long, so that no clients move because of that. */
const KEPT_MS = 600_000

/** The number of targets or endpoints above which each one delays the next pass by REST_MS. That keeps the main thread free. */
const FEW = 200
const REST_MS = 0.2

/**
 * Finds the addresses that most outside vantages have never reached, by checks without `vantages` (C9). Those vantages have no vote, so
 * such an address is up. But a firewall probably keeps the clients out too, so it ranks below those that are reached from outside. If
 * its service has none of those, as when all addresses are private, nothing changes.
 *
 * The vantage at an address's own site does not count either way: its probes do not take the way of the clients.
 */
export class UnreachedTargets {
  #targets: ReadonlyMap<string, TargetReach> = new Map()
  #endpoints: ReadonlyMap<string, readonly string[]> = new Map()
  #inputs: readonly unknown[] = []
  #restsUntil = 0
  #hasRecalled = false
  readonly #heardAt = new Map<string, number>()

  /** By id. Targets that all or no vantages have reached are left out. */
  get targets(): ReadonlyMap<string, TargetReach> {
    return this.#targets
  }

  /** By id: the endpoints that rank lower, with the vantages that have never reached them. Unchanged parts keep their identity. */
  get endpoints(): ReadonlyMap<string, readonly string[]> {
    return this.#endpoints
  }

  /**
   * Finds the unreached targets again. Call it at every step. A server that is cut off learns nothing, and one that is starting raises no
   * rank that it remembers.
   */
  see(
    { endpointIndex: index, verdicts, contact }: ReachInputs,
    heard: readonly Process[],
    evidence: VoteEvidence,
  ): void {
    const { now } = evidence
    if (!this.#hasRecalled) this.#endpoints = verdicts.listUnreached()
    this.#hasRecalled = true
    if (lacksContact(contact) || now < this.#restsUntil) return
    // Nothing announces new details, so they are read again with each beat.
    const inputs = [index, Math.floor(now / BEAT_MS), ...heard.map(({ states }) => states)]
    if (inputs.length === this.#inputs.length && inputs.every((input, i) => input === this.#inputs[i])) return
    this.#inputs = inputs
    for (const { vantage } of heard) this.#heardAt.set(vantage, now)
    for (const [vantage, at] of this.#heardAt) if (now - at > KEPT_MS) this.#heardAt.delete(vantage)
    this.#targets = this.#findTargets(index, heard, evidence)
    const isUsed = this.#endpoints.size > 0 || this.#targets.values().some(isMostlyUnreached)
    const read = this.#targets.size + (isUsed ? index.endpoints.length : 0)
    if (read > FEW) this.#restsUntil = now + read * REST_MS
    if (!isUsed) return
    const endpoints = new Map([
      ...(contact.phase === 'starting' ? this.#endpoints : []),
      ...this.#findEndpoints(index, heard),
    ])
    const isSame =
      endpoints.size === this.#endpoints.size &&
      endpoints.entries().every(([id, vantages]) => this.#endpoints.get(id) === vantages)
    if (!isSame) this.#endpoints = endpoints
  }

  #findTargets(
    index: EndpointIndex,
    heard: readonly Process[],
    { detailsOf, now }: VoteEvidence,
  ): Map<string, TargetReach> {
    const { targets } = index
    const found = new Map<string, TargetReach>()
    const details = new Map<string | undefined, DetailLookup>()
    for (const i of findSplit(heard)) {
      const { id, check } = targets[i]!
      if (check.vantages !== undefined) continue
      const outside = outsideOf(index, i, heard)
      const reached = vantagesWithState(outside, i)
      const failing = new Set<string>()
      const awaited = new Set<string>()
      for (const { key, vantage, states } of outside) {
        if (reached.has(vantage) || !reachesFamily(states, targets, i)) continue
        const detail = details.getOrInsertComputed(key, detailsOf)(i)
        if (detail === undefined) awaited.add(vantage)
        else if (stanceOf(states, detail, targets, i) === 'fails') failing.add(vantage)
      }
      const before = this.#targets.get(id)
      const since = before?.since ?? now
      // A vantage has no vote for a moment when its check changes, and its last failure may be one of the former check.
      if (failing.size === 1 && now - since < SILENCE_MS) {
        for (const vantage of failing) awaited.add(vantage)
        failing.clear()
      }
      const isKept = (vantage: string): boolean => this.#heardAt.has(vantage) && !reached.has(vantage)
      for (const vantage of before?.reached.filter(isKept) ?? []) if (!failing.has(vantage)) reached.add(vantage)
      for (const vantage of before?.failing.filter(isKept) ?? []) failing.add(vantage)
      const open = [...awaited].filter((vantage) => !reached.has(vantage) && !failing.has(vantage))
      found.set(id, { reached: [...reached], failing: [...failing].sort(), awaited: open.length, since })
    }
    return found
  }

  #findEndpoints(index: EndpointIndex, heard: readonly Process[]): Map<string, readonly string[]> {
    const { endpoints, targets, configuration } = index
    const found = new Map<string, readonly string[]>()
    const lenient = findLenientChecks(configuration.checks ?? [])
    const reachAt = (i: number): TargetReach | undefined => this.#targets.get(targets[i]!.id)
    const isMinor = (i: number): boolean => reachAt(i) !== undefined && isMostlyUnreached(reachAt(i)!)
    // A changed check has new targets. An endpoint keeps its lower rank until their results are in.
    const mayBeMinor = (i: number): boolean => {
      const reach = reachAt(i)
      if (reach !== undefined) return reach.failing.length + reach.awaited > reach.reached.length
      return targets[i]!.check.vantages === undefined && vantagesWithState(heard, i).size === 0
    }
    const isReached = (i: number): boolean =>
      !mayBeMinor(i) && vantagesWithState(outsideOf(index, i, heard), i).size > 0
    const groupsOf = ({ index: row }: IndexedEndpoint): readonly string[] => {
      const { endpoint, servedBy, lastResortOf = [] } = configuration.endpoints[row]!
      return servedBy
        .filter((service) => !lastResortOf.includes(service))
        .map((service) => `${service} ${endpointFamily(endpoint)}`)
    }
    const probed = endpoints.filter(({ counting }) => counting.length > 0)
    const groupsWith = (counts: (i: number) => boolean): ReadonlySet<string> =>
      new Set(probed.filter((endpoint) => passes(endpoint, counts)).flatMap(groupsOf))
    const withReached = groupsWith(isReached)
    const withOther = groupsWith((i) => !isMinor(i))
    for (const endpoint of probed) {
      const before = this.#endpoints.get(endpoint.id)
      const [isLow, better] = before === undefined ? [isMinor, withReached] : [mayBeMinor, withOther]
      if (
        passes(endpoint, (i, check) => lenient.has(check) || !isLow(i)) ||
        !groupsOf(endpoint).some((group) => better.has(group))
      )
        continue
      const failing = [...new Set(endpoint.counting.filter(isMinor).flatMap((i) => reachAt(i)!.failing))]
      found.set(endpoint.id, before && (failing.length === 0 || before.join() === failing.join()) ? before : failing)
    }
    return found
  }
}

/** The positions at which some processes have a state, and others have none. */
function findSplit(heard: readonly Process[]): ReadonlySet<number> {
  const positions = new Set<number>()
  for (const { states } of heard.length > 1 ? heard : [])
    for (let i = states.indexOf(TargetState.none); i >= 0; i = states.indexOf(TargetState.none, i + 1))
      if (heard.some((other) => other.states[i] !== TargetState.none)) positions.add(i)
  return positions
}

/** The processes that stand at none of the sites of a target. Only the name of its vantage tells where a process stands. */
function outsideOf({ endpointsOf }: EndpointIndex, position: number, heard: readonly Process[]): readonly Process[] {
  return heard.filter(({ vantage }) => !endpointsOf[position]!.some(({ id }) => parseEndpointId(id).site === vantage))
}

function vantagesWithState(heard: readonly Process[], position: number): Set<string> {
  return new Set(heard.filter(({ states }) => states[position] !== TargetState.none).map(({ vantage }) => vantage))
}

/** Whether an endpoint would be up if only the targets at some positions were. */
function passes({ rule, positions }: IndexedEndpoint, isUp: (position: number, check: string) => boolean): boolean {
  const stateOf = ({ target, check }: CheckLeaf): TargetState =>
    isUp(positions.get(target)!, check) ? TargetState.up : TargetState.down
  return evaluateRule(unmarked(rule), stateOf) === TargetState.up
}

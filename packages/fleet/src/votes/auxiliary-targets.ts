import { type ProbeTarget, TargetState } from '@windrose/health'
import { type ForeignFields, fieldsOf } from '../replication/entries/fields-of.ts'
import type { PartSharing, SharedPart } from '../replication/entries/part-sharing.ts'
import type { FleetProber } from '../replication/fleet-prober.ts'
import { isVoting, type Peer, type Peers } from '../replication/peers.ts'
import type { TargetDistributor } from '../replication/target-distributor.ts'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import type { Contact } from './contact.ts'

interface FleetState {
  readonly parts: PartSharing
  readonly endpointIndex: EndpointIndex
  readonly contact: Contact
  readonly peers: readonly Peer[]
}

/**
 * Has all vantages probe targets that are not endpoints, such as name servers. They stay out of the endpoint index, so no verdict,
 * count or wait depends on them. Agents handle them like the targets of sources, and servers share their results in a part.
 */
export class AuxiliaryTargets {
  readonly #fleet: FleetState
  readonly #distributor: TargetDistributor
  readonly #prober: FleetProber
  readonly #peers: Peers
  /** Whether the latest probe passed, by the id of the target. */
  readonly #part: SharedPart<ForeignFields>
  #targets: readonly ProbeTarget[] = []
  #published = '{}'

  constructor(fleet: FleetState, distributor: TargetDistributor, prober: FleetProber, peers: Peers) {
    this.#fleet = fleet
    this.#distributor = distributor
    this.#prober = prober
    this.#peers = peers
    this.#part = fleet.parts.share('auxiliary', { read: fieldsOf })
    fleet.parts.beforeBeat(() => this.#publish())
  }

  /** Replaces all targets. Their checks must have `isAuxiliary`. */
  set(targets: readonly ProbeTarget[]): void {
    this.#targets = targets
    this.#distributor.setAuxiliary(targets, this.#fleet.endpointIndex)
  }

  /** For each connected vantage that has a result: whether the latest probe of any of its processes passed. */
  resultsOf(id: string, ownVantage: string): ReadonlyMap<string, boolean> {
    const results = new Map<string, boolean>()
    const add = (vantage: string, hasPassed: unknown): void => {
      if (typeof hasPassed === 'boolean') results.set(vantage, results.get(vantage) || hasPassed)
    }
    if (this.#fleet.contact.trustsOwnResults) add(ownVantage, this.#ownResult(id))
    for (const { kind, key, vantage } of this.#fleet.peers.filter(isVoting))
      add(vantage, kind === 'server' ? this.#part.of(key)?.[id] : this.#agentResult(key, id))
    return results
  }

  #ownResult(id: string): boolean | undefined {
    const detail = this.#prober.detail(id)
    return detail?.isBlind ? undefined : detail?.isUp
  }

  #agentResult(key: string, id: string): boolean | undefined {
    const state = this.#peers.keyedVotes(key)?.state(id) ?? TargetState.none
    return state === TargetState.none ? undefined : state === TargetState.up
  }

  #publish(): void {
    const results = Object.fromEntries(this.#targets.map(({ id }) => [id, this.#ownResult(id)]))
    const text = JSON.stringify(results)
    if (text !== this.#published) this.#part.publish(results)
    this.#published = text
  }
}

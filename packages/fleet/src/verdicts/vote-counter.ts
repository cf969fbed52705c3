import {
  BEAT_MS,
  countVotes,
  type DetailLookup,
  type EndpointMemory,
  isUpState,
  seenUpAnywhere,
  TargetState,
  type Vote,
  type Votes,
  vantageView,
} from '@windrose/health'
import type { Contact } from '../contact.ts'
import type { FleetOptions, FleetProber } from '../fleet-options.ts'
import type { Pushes } from '../instructions/pushes.ts'
import type { Situation } from '../table/write-table.ts'
import type { ScoreReport } from '../unreliable/score-votes.ts'
import type { EndpointIndex } from './endpoint-index.ts'
import { hearsMost, isVoting, type Peer, type Peers } from './peers.ts'
import { ReturningPeers } from './returning-peers.ts'
import type { Verdicts } from './verdicts.ts'

/** A process that votes. This server has no key. */
export interface Voter extends Vote {
  readonly key: string | undefined
  readonly name: string
}

interface FleetState {
  readonly endpointIndex: EndpointIndex
  readonly pushes: Pushes
  readonly verdicts: Verdicts
  readonly contact: Contact
}

/** Finds out who votes, and counts the votes on every target. */
export class VoteCounter {
  readonly #self: FleetOptions['self']
  readonly #prober: FleetProber
  readonly #reader: Peers
  readonly #returning = new ReturningPeers()
  #peers: readonly Peer[] = []
  #votes: Votes = countVotes([], new Uint8Array())
  #hasSeenHealth = false

  constructor(self: FleetOptions['self'], prober: FleetProber, reader: Peers) {
    this.#self = self
    this.#prober = prober
    this.#reader = reader
  }

  get peers(): readonly Peer[] {
    return this.#peers
  }

  get votes(): Votes {
    return this.#votes
  }

  get hasSeenHealth(): boolean {
    return this.#hasSeenHealth
  }

  /** `now` is in milliseconds of LivedClock. */
  count(
    { endpointIndex, pushes, verdicts, contact }: FleetState,
    peers: readonly Peer[],
    now: number,
  ): Pick<Situation, 'states' | 'seenUp' | 'hasFailed' | 'failureOf' | 'scores'> {
    const { list, table } = endpointIndex
    this.#peers = peers
    this.#returning.see(peers, endpointIndex, now, contact)
    const heard = this.voters(endpointIndex, contact)
    const isFirstAlone = contact.phase === 'starting' && heard.length === 1 && heard[0]!.key === undefined
    const voters = isFirstAlone ? [this.#withoutOutvoted(heard[0]!, endpointIndex, verdicts)] : heard
    const votes = countVotes(this.#returning.withhold(voters, endpointIndex), this.#prober.states(list))
    this.#votes = votes
    pushes.hear(endpointIndex, peers, now, contact)
    const global = pushes.overlay(endpointIndex, votes.global, now, verdicts)
    const detailOf = (position: number) => this.#prober.detail(list.ids[position]!)
    if (!this.#hasSeenHealth) {
      const { probed, unseen } = countTargets(endpointIndex, global, detailOf)
      this.#hasSeenHealth = probed === 0 || unseen < probed
    }
    return {
      states: [global, ...table.health.vantages.map((vantage) => vantageView(votes, vantage, global))],
      seenUp: seenUpAnywhere([global, ...votes.vantages.values()], global.length),
      hasFailed: (position) => contact.trustsOwnResults && detailOf(position)?.hasFailed === true,
      failureOf: this.#findFailures(voters, global, detailOf),
      scores: () => {
        // A server behind a bad link loses its peers, and finds all other sites unreliable.
        const hasEvidence = contact.phase === 'connected' && hearsMost({ ...this.#self, peers })
        return hasEvidence ? voters.map((voter) => this.#scoresOf(voter, list.ids, detailOf)) : []
      },
    }
  }

  #scoresOf({ key, vantage, states }: Voter, ids: readonly string[], own: DetailLookup): ScoreReport {
    if (key === undefined)
      return { vantage, states, details: () => own, unreliable: ids.filter((_, i) => own(i)?.failedPercent) }
    return { vantage, states, details: () => this.#reader.details(key), unreliable: this.#reader.unreliable(key) }
  }

  /**
   * The prober recalls each "down" from before the start, also one that the others had outvoted. Until they are heard again or a probe
   * fails, that is no reason to change the verdict.
   */
  #withoutOutvoted(own: Voter, { list, endpointsOf }: EndpointIndex, verdicts: Verdicts): Voter {
    const wasUp = ({ isRecalled, verdict }: EndpointMemory): boolean => isRecalled && isUpState(verdict)
    const isOutvoted = (position: number): boolean =>
      this.#prober.detail(list.ids[position]!)?.failedAt === undefined &&
      endpointsOf[position]!.some(({ id }) => wasUp(verdicts.memoryOf(id)))
    const states = own.states.map((state, i) =>
      state === TargetState.down && isOutvoted(i) ? TargetState.none : state,
    )
    return { ...own, states }
  }

  #findFailures(voters: readonly Voter[], global: Uint8Array, own: DetailLookup): DetailLookup {
    const details: DetailLookup[] = []
    return (position) => {
      const state = global[position]
      for (const [i, { key, states }] of voters.entries()) {
        if (states[position] !== state) continue
        details[i] ??= key === undefined ? own : this.#reader.details(key)
        const detail = details[i](position)
        if (state === TargetState.none ? detail?.hasFailed : detail?.isUp === false) return detail
      }
      return undefined
    }
  }

  /** All processes that vote now, this server first. */
  voters({ list }: EndpointIndex, { trustsOwnResults }: Contact): readonly Voter[] {
    const own = { ...this.#self, key: undefined, states: this.#prober.states(list) }
    return [...(trustsOwnResults ? [own] : []), ...this.#peers.filter(isVoting)]
  }

  /** An entry counts when its writer is seen to write again, which a living one does within a beat. */
  expectsDissent({ list }: EndpointIndex): boolean {
    const own = this.#prober.states(list)
    const differs = (state: number, i: number): boolean =>
      state !== TargetState.none && isUpState(state) !== isUpState(own[i]!)
    return this.#peers.some(
      ({ isAlive, knownMs, states }) => !isAlive && knownMs < 1.5 * BEAT_MS && states.some(differs),
    )
  }
}

/** The number of probed targets, and of those without any result. Targets that push are left out. */
export function countTargets({ targets }: EndpointIndex, states: Uint8Array, details: DetailLookup): TargetCounts {
  const probed = [...targets.keys()].filter((i) => targets[i]!.check.type !== 'push')
  const unseen = probed.filter((i) => states[i] === TargetState.none && details(i) === undefined)
  return { probed: probed.length, unseen: unseen.length }
}

interface TargetCounts {
  readonly probed: number
  readonly unseen: number
}

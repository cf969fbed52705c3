import {
  type CountedProbes,
  countVotes,
  type DetailLookup,
  type EarlyScores,
  type EndpointMemory,
  isAlive,
  isUpState,
  mayVote,
  type ProbeTarget,
  type SampleCounts,
  seenUpAnywhere,
  type TargetDetail,
  TargetState,
  vantageView,
} from '@windrose/health'
import type { Moment } from '@windrose/system'
import { BEAT_MS, minOf } from '@windrose/system'
import { NO_MARKS } from '../replication/entries/passive-marks.ts'
import type { FleetProber } from '../replication/fleet-prober.ts'
import { isVoting, type Peer, type Peers } from '../replication/peers.ts'
import type { Replication } from '../replication/replication.ts'
import type { ReplicationOptions } from '../replication/replication-options.ts'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import type { KnownVerdicts } from '../table/known-verdicts.ts'
import { type Contact, hearsMost, nextContact } from './contact.ts'
import { type CountedVotes, NamedVantages, type VoteEvidence } from './named-vantages.ts'
import { countMarks, type MarkedVote } from './passive-votes.ts'
import type { Pushes } from './pushes.ts'
import { ReturningPeers } from './returning-peers.ts'
import type { ScoreReport } from './samples/score-votes.ts'
import type { StepVotes } from './tally.ts'
import { UnreachedTargets } from './unreached-targets.ts'

/** A server or agent that votes, with its results. The key is undefined for this server. */
export interface Voter extends MarkedVote {
  readonly key: string | undefined
  readonly name: string
  /** Its states before the `vantages` of checks were applied. */
  readonly reported: Uint8Array
  readonly counted: CountedProbes | undefined
  readonly early: EarlyScores | undefined
  readonly sampled: SampleCounts | undefined
  /** The ids of the targets that it finds unreliable. */
  readonly unreliable: () => readonly string[]
}

/** The votes of all vantages, with the passive targets. */
export interface FleetVotes extends CountedVotes {
  /** The ids of the targets that are passive if `global` has them as down. */
  readonly passive: ReadonlySet<string>
  readonly unreached: Pick<UnreachedTargets, 'targets' | 'endpoints'>
}

type Connected = Pick<Voter, 'key' | 'vantage' | 'name' | 'states' | 'passive'> &
  Partial<Pick<Peer, 'counted' | 'body'>>

interface FleetState {
  readonly endpointIndex: EndpointIndex
  readonly pushes: Pushes
  readonly verdicts: KnownVerdicts
}

/** Finds out who votes, and counts the votes on every target. */
export class VoteCounter {
  readonly #self: ReplicationOptions['self']
  readonly #prober: FleetProber
  readonly #replication: Replication
  readonly #reader: Peers
  readonly #returning = new ReturningPeers()
  readonly #unreached = new UnreachedTargets()
  readonly #named = new NamedVantages()
  #peers: readonly Peer[] = []
  #votes: FleetVotes = {
    ...countVotes([], new Uint8Array()),
    undecided: new Set(),
    passive: NO_MARKS,
    unreached: this.#unreached,
  }
  #hasSeenHealth = false
  #contact: Contact

  constructor(self: ReplicationOptions['self'], prober: FleetProber, replication: Replication, contact: Contact) {
    this.#self = self
    this.#prober = prober
    this.#replication = replication
    this.#reader = replication.peers
    this.#contact = contact
  }

  get contact(): Contact {
    return this.#contact
  }

  get peers(): readonly Peer[] {
    return this.#peers
  }

  get votes(): FleetVotes {
    return this.#votes
  }

  get hasSeenHealth(): boolean {
    return this.#hasSeenHealth
  }

  /** Updates the contact, and counts what this server and its peers report now. */
  count({ endpointIndex, pushes, verdicts }: FleetState, at: Moment): StepVotes {
    const { list, table, targets } = endpointIndex
    const { now } = at
    const peers = this.#reader.all(now)
    const contact = nextContact(this.#contact, {
      ...at,
      vantage: this.#self.vantage,
      sites: endpointIndex.configuration.sites,
      hasStores: this.#replication.hasStores,
      hasReadStores: this.#replication.replicator.hasReadStores,
      peers,
      failsTest: this.#prober.isCut,
      ownStates: this.#prober.states(list),
      targets,
    })
    this.#contact = contact
    this.#peers = peers
    this.#returning.see(peers, endpointIndex, now, contact)
    const detailOf = this.details(endpointIndex)
    const evidence = this.#evidenceOf(endpointIndex, verdicts, detailOf, now)
    this.#named.see(this.#connected(endpointIndex), evidence)
    const heard = this.voters(endpointIndex)
    const isFirstAlone = contact.phase === 'starting' && heard.length === 1 && heard[0]!.key === undefined
    const voters = isFirstAlone ? [this.#withoutOutvoted(heard[0]!, endpointIndex, verdicts)] : heard
    const self = this.#own(endpointIndex)
    const own = this.#named.votesOf(self)
    const counting = this.#returning.withhold(voters, endpointIndex)
    const votes = this.#named.count(counting, own, evidence)
    const passive = countMarks(
      votes.basis === 'own' ? [{ ...self, states: own }] : counting,
      list,
      table.health.vantages,
    )
    this.#votes = { ...votes, passive: passive[0]!, unreached: this.#unreached }
    this.#unreached.see({ endpointIndex, verdicts, contact }, heard, evidence)
    pushes.hear(endpointIndex, peers, now, contact)
    const global = pushes.overlay(endpointIndex, votes.global, now, verdicts)
    if (!this.#hasSeenHealth) {
      const { probed, unseen } = countTargets(endpointIndex, global, detailOf)
      this.#hasSeenHealth = probed === 0 || unseen < probed
    }
    return {
      contact,
      states: [global, ...table.health.vantages.map((vantage) => vantageView(votes, vantage, global))],
      passive,
      seenUp: seenUpAnywhere([global, ...votes.vantages.values()], global.length),
      seenUpAt: (position) => {
        const seeing = voters.filter(({ states }) => isUpState(states[position]!))
        const ages = seeing.map(({ key }) => peers.find((peer) => peer.key === key)?.ageMs)
        const isPresent = ages.length === 0 || ages.includes(undefined)
        return isPresent ? Number.POSITIVE_INFINITY : Math.floor(now - minOf(ages as number[]))
      },
      hasFailed: (position) =>
        contact.trustsOwnResults &&
        !contact.keepsVerdicts &&
        detailOf(position)?.hasFailed === true &&
        mayVote(this.#self.vantage, targets[position]!.check),
      failureOf: this.#findFailures(voters, targets, global, detailOf),
      unreached: this.#unreached.endpoints,
      hasEarlyVerdicts: voters.some(({ early = {} }) => Object.values(early).some((percent) => percent > 0)),
      scores: () => {
        // A server behind a bad link loses its peers, and finds all other sites unreliable.
        const hasEvidence = contact.phase === 'connected' && hearsMost(contact)
        return hasEvidence ? voters.map((voter) => this.#scoresOf(voter, detailOf)) : []
      },
    }
  }

  /** The details of the targets that a peer has, by position; without a key those of this server. */
  details({ list }: EndpointIndex, key?: string): DetailLookup {
    return key === undefined ? (position) => this.#prober.detail(list.ids[position]!) : this.#reader.details(key)
  }

  #scoresOf({ key, vantage, states, unreliable, early, sampled, counted }: Voter, own: DetailLookup): ScoreReport {
    const details = (): DetailLookup => (key === undefined ? own : this.#reader.details(key))
    return { key, vantage, states, details, unreliable: unreliable(), early, sampled, counted }
  }

  /**
   * This server's vote without the recalled "down" that others had outvoted. The prober recalls each "down" from before the start, also one
   * that the others had outvoted. Until they are heard again or a probe fails, that is no reason to change the verdict.
   */
  #withoutOutvoted(own: Voter, { list, endpointsOf }: EndpointIndex, verdicts: KnownVerdicts): Voter {
    const wasUp = (memory: EndpointMemory): boolean => memory.isRecalled && isAlive(memory)
    const isOutvoted = (position: number): boolean =>
      !own.passive.has(list.ids[position]!) &&
      this.#prober.detail(list.ids[position]!)?.failedAt === undefined &&
      endpointsOf[position]!.some(({ id }) => wasUp(verdicts.memoryOf(id)))
    const states = own.states.map((state, i) =>
      state === TargetState.down && isOutvoted(i) ? TargetState.none : state,
    )
    return { ...own, states }
  }

  #findFailures(
    voters: readonly Voter[],
    targets: readonly ProbeTarget[],
    global: Uint8Array,
    own: DetailLookup,
  ): DetailLookup {
    const details: DetailLookup[] = []
    return (position) => {
      const state = global[position]
      let best: TargetDetail | undefined
      for (const [i, { key, vantage, states }] of voters.entries()) {
        if (states[position] !== state || !mayVote(vantage, targets[position]!.check)) continue
        details[i] ??= key === undefined ? own : this.#reader.details(key)
        const detail = details[i](position)
        if (state !== TargetState.none && detail?.isUp === false) return detail
        // The best response to any process counts, so that all servers rank the endpoints alike that have never been up.
        if (state === TargetState.none && weighFailure(detail) > weighFailure(best)) best = detail
      }
      return best
    }
  }

  /** All processes that vote now, this server first. */
  voters(endpointIndex: EndpointIndex): readonly Voter[] {
    return this.#connected(endpointIndex).map((voter) => {
      const { key, vantage, name, states: reported, passive } = voter
      const counted = key === undefined ? this.#prober.counted?.() : voter.counted
      const early = key === undefined ? this.#prober.early?.() : voter.body?.early
      const sampled = key === undefined ? this.#prober.sampled?.() : voter.body?.sampled
      const unreliable = (): readonly string[] =>
        key === undefined ? this.#prober.unreliable() : this.#reader.unreliable(key)
      return {
        key,
        vantage,
        name,
        states: this.#named.votesOf(voter),
        reported,
        passive,
        counted,
        early,
        sampled,
        unreliable,
      }
    })
  }

  #connected(endpointIndex: EndpointIndex): readonly Connected[] {
    return [...(this.#contact.trustsOwnResults ? [this.#own(endpointIndex)] : []), ...this.#peers.filter(isVoting)]
  }

  #own({ list }: EndpointIndex): Connected {
    return {
      ...this.#self,
      key: undefined,
      states: this.#prober.states(list),
      passive: this.#prober.passive?.() ?? NO_MARKS,
    }
  }

  #evidenceOf(
    { targets, endpointsOf, configuration }: EndpointIndex,
    verdicts: KnownVerdicts,
    own: DetailLookup,
    now: number,
  ): VoteEvidence {
    const differs = ({ kind, body }: Peer): boolean => kind === 'server' && body.revision !== configuration.revision
    return {
      targets,
      detailsOf: (key) => (key === undefined ? own : this.#reader.details(key)),
      hasSameTargets: (key) => !this.#peers.some((peer) => peer.key === key && differs(peer)),
      hasTrial: verdicts.hasTrial,
      verdictsOn: (position) => endpointsOf[position]!.map(({ id }) => verdicts.memoryOf(id).verdict),
      now,
    }
  }

  /**
   * Whether the first answers should wait a moment: a peer whose beat has not arrived yet disagrees with this server's checks. An entry
   * counts when its writer is seen to write again, which a living one does within a beat.
   */
  expectsDissent({ list }: EndpointIndex): boolean {
    if (!this.#contact.awaitsPeers) return false
    const own = this.#prober.states(list)
    const differs = (state: number, i: number): boolean =>
      state !== TargetState.none && isUpState(state) !== isUpState(own[i]!)
    return this.#peers.some(
      ({ isAlive, knownMs, states }) => !isAlive && knownMs < 1.5 * BEAT_MS && states.some(differs),
    )
  }
}

/**
 * Orders the details of a target without votes: a sign of life, another response, the 429 of a limit, no response. A limiter says
 * nothing of the application behind it, so each real response comes first. 0 if the detail shows none of these.
 */
function weighFailure(detail: TargetDetail | undefined): number {
  if (detail?.hasResponded) return detail.showsLife ? 4 : 3
  if (detail?.showsLife) return 2
  return detail?.hasFailed ? 1 : 0
}

/** The number of probed targets, and of those without any result. Targets that push are left out. */
export function countTargets({ targets }: EndpointIndex, states: Uint8Array, details: DetailLookup): TargetCounts {
  const probed = targets
    .keys()
    .filter((i) => targets[i]!.check.type !== 'push')
    .toArray()
  const unseen = probed.filter((i) => states[i] === TargetState.none && details(i) === undefined)
  return { probed: probed.length, unseen: unseen.length }
}

interface TargetCounts {
  readonly probed: number
  readonly unseen: number
}

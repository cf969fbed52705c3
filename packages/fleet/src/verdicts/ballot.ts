import {
  BEAT_MS,
  countVotes,
  isUpWord,
  SILENCE_MS,
  seenUpAnywhere,
  type Voice,
  type Votes,
  vantageView,
  Word,
} from '@windrose/health'
import type { Exchange } from '@windrose/store'
import type { FleetOptions, FleetProber } from '../fleet-options.ts'
import type { Pushes } from '../instructions/pushes.ts'
import type { Situation } from '../problems/situation.ts'
import { countTargets } from '../problems/unseen-targets.ts'
import { isVoting } from './is-voting.ts'
import type { Witness, Witnesses } from './peers.ts'
import { ReturningWitnesses } from './returning-peers.ts'
import type { Verdicts } from './verdicts.ts'
import type { Watched } from './watched.ts'

/** A process that votes. This server has no key. */
export interface Voter extends Voice {
  readonly key: string | undefined
  readonly name: string
}

/** Finds out who votes, and counts the votes on every target. */
export class Ballot {
  readonly #self: FleetOptions['self']
  readonly #prober: FleetProber
  readonly #reader: Witnesses
  readonly #exchange: Pick<Exchange, 'hasReadStores'>
  readonly #returning = new ReturningWitnesses()
  #witnesses: readonly Witness[] = []
  #votes: Votes = countVotes([], new Uint8Array())
  #hasSeenHealth = false

  constructor(
    self: FleetOptions['self'],
    prober: FleetProber,
    reader: Witnesses,
    exchange: Pick<Exchange, 'hasReadStores'>,
  ) {
    this.#self = self
    this.#prober = prober
    this.#reader = reader
    this.#exchange = exchange
  }

  get witnesses(): readonly Witness[] {
    return this.#witnesses
  }

  get votes(): Votes {
    return this.#votes
  }

  get hasSeenHealth(): boolean {
    return this.#hasSeenHealth
  }

  /** `now` is in milliseconds of LivedClock. */
  count(
    watched: Watched,
    pushes: Pushes,
    verdicts: Verdicts,
    now: number,
  ): Pick<Situation, 'words' | 'seenUp' | 'hasFailed' | 'isBlind' | 'isStarting'> {
    const { list, table } = watched
    this.#witnesses = this.#reader.all(now)
    this.#returning.see(this.#witnesses, watched, now)
    const votes = countVotes(this.#returning.withhold(this.voters(watched), watched, now), this.#prober.eyes(list))
    this.#votes = votes
    const global = pushes.overlay(watched, votes.global, now, verdicts)
    const detailOf = (position: number) => this.#prober.detail(list.ids[position]!)
    if (!this.#hasSeenHealth) {
      const { probed, unseen } = countTargets(watched, global, detailOf)
      this.#hasSeenHealth = probed === 0 || unseen < probed
    }
    return {
      words: [global, ...table.health.vantages.map((vantage) => vantageView(votes, vantage, global))],
      seenUp: seenUpAnywhere([global, ...votes.vantages.values()], global.length),
      hasFailed: (position) => detailOf(position)?.hasFailed === true,
      isBlind: votes.basis === 'nobody',
      isStarting:
        now < SILENCE_MS && (!this.#exchange.hasReadStores || this.#witnesses.some(({ isAlive }) => !isAlive)),
    }
  }

  /** All processes that vote now, this server first. */
  voters({ list }: Watched): readonly Voter[] {
    const own = { ...this.#self, key: undefined, words: this.#prober.eyes(list) }
    return [...(this.#prober.isCut ? [] : [own]), ...this.#witnesses.filter(isVoting)]
  }

  /** For how many milliseconds a witness has voted without a break. */
  votingMs(key: string, now: number): number {
    return this.#returning.votingMs(key, now)
  }

  /** An entry counts when its writer is seen to write again, which a living one does within a beat. */
  awaitsWitnesses({ list }: Watched): boolean {
    const own = this.#prober.eyes(list)
    const differs = (word: number, i: number): boolean => word !== Word.none && isUpWord(word) !== isUpWord(own[i]!)
    return this.#witnesses.some(
      ({ isAlive, knownMs, words }) => !isAlive && knownMs < 1.5 * BEAT_MS && words.some(differs),
    )
  }
}

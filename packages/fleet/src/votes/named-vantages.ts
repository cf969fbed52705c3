import {
  countVotes,
  type DetailLookup,
  isUpState,
  mayVote,
  type ProbeTarget,
  reachesFamily,
  secondResultMs,
  TargetState,
  type Vote,
  type VoteTally,
} from '@windrose/health'
import { BEAT_MS, Memo } from '@windrose/system'
import { stanceOf } from './named-tally.ts'

interface Process extends Vote {
  /** The writer key of the server or agent. Undefined for this server. */
  readonly key: string | undefined
}

/** The details, verdicts and time that counting the votes needs besides the reported states. */
export interface VoteEvidence {
  readonly targets: readonly ProbeTarget[]
  readonly detailsOf: (key: string | undefined) => DetailLookup
  /** False for a server with another configuration, as during a rollout. */
  readonly hasSameTargets: (key: string | undefined) => boolean
  /** The verdicts of the endpoints that depend on a target. */
  readonly verdictsOn: (position: number) => readonly TargetState[]
  /** Whether a revision is on trial. */
  readonly hasTrial: boolean
  /** Milliseconds of LivedClock. */
  readonly now: number
}

/** The votes, with the targets on which named vantages still have to vote. */
export interface CountedVotes extends VoteTally {
  /** The positions of the targets that are up only as long as some named vantages have not voted. */
  readonly undecided: ReadonlySet<number>
}

/** The targets that one process has not reached, although another one has. */
interface Unreached {
  /** Since when, by the id of the target. */
  readonly since: ReadonlyMap<string, number>
  /** The positions at which that counts as "down", and those at which it may soon. */
  readonly against: Uint32Array
  readonly awaited: Uint32Array
}

/**
 * Counts the votes on checks with `vantages` (C9). If one of those vantages reaches an address and another never has, the latter counts as
 * voting "down". A prober itself reports no state for an address that it has never reached, only that the probe has failed. So an
 * address that nobody reaches, such as that of a machine which is not installed yet, gets no verdict.
 *
 * The vantages reach a starting machine one after the other. So each gets the time for another probe, and meanwhile a new endpoint
 * has no verdict: "up" could send clients to a closed firewall, and "down" would count as an outage of its pool.
 */
export class NamedVantages {
  #targets: readonly ProbeTarget[] = []
  #isUsed = false
  #unreached: ReadonlyMap<string | undefined, Unreached> = new Map()

  /** Takes the states as the voting processes report them. Call it at every step. */
  see(heard: readonly Process[], evidence: VoteEvidence): void {
    const { targets, now } = evidence
    if (targets !== this.#targets) this.#isUsed = targets.some(({ check }) => check.vantages !== undefined)
    this.#targets = targets
    const all = this.#isUsed ? heard : []
    // Nothing announces new details, so they are read again with each beat.
    const inputs = [targets, Math.floor(now / BEAT_MS), ...all.flatMap(({ key, states }) => [key, states])]
    this.#unreached = UNREACHED.of(
      this,
      inputs,
      () =>
        new Map(all.map((voter) => [voter.key, findUnreached(voter, all, this.#unreached.get(voter.key), evidence)])),
    )
  }

  /** The states of a process as they count. Returns the same array as long as nothing changes. */
  votesOf({ key, vantage, states }: Process): Uint8Array {
    if (!this.#isUsed) return states
    const against = this.#unreached.get(key)?.against ?? NOWHERE
    return VOTES.of(states, [this.#targets, vantage, against], () => {
      const votes = withState(states, against, TargetState.down)
      for (const [i, { check }] of this.#targets.entries()) if (!mayVote(vantage, check)) votes[i] = TargetState.none
      return votes
    })
  }

  /** Like `countVotes`, but an undecided target brings no endpoint up. */
  count(voters: readonly Process[], own: Uint8Array, { verdictsOn }: VoteEvidence): CountedVotes {
    const votes = countVotes(voters, own)
    const awaited = voters.map(({ key }) => this.#unreached.get(key)?.awaited ?? NOWHERE)
    if (awaited.every(({ length }) => length === 0)) return { ...votes, undecided: new Set() }
    return COUNTED.of(this, [this.#unreached, ...voters.map(({ states }) => states)], () => {
      const against = voters.map((voter, i) => ({
        ...voter,
        states: withState(voter.states, awaited[i]!, TargetState.down),
      }))
      const atWorst = countVotes(against, own).global
      const undecided = atWorst
        .keys()
        .filter((i) => isUpState(votes.global[i]!) && !isUpState(atWorst[i]!))
        .toArray()
      const withheld = undecided.filter((i) => !verdictsOn(i).includes(TargetState.up))
      return { ...votes, global: withState(votes.global, withheld, TargetState.none), undecided: new Set(undecided) }
    })
  }
}

const UNREACHED = new Memo<ReadonlyMap<string | undefined, Unreached>>()
const VOTES = new Memo<Uint8Array>()
const COUNTED = new Memo<CountedVotes>()
const NOWHERE = new Uint32Array()

/** Finds the targets that one process fails to reach while another reaches them, and decides which of them count as "down" by now. */
function findUnreached(
  { key, vantage, states }: Process,
  all: readonly Process[],
  before: Unreached | undefined,
  { targets, detailsOf, hasSameTargets, verdictsOn, hasTrial, now }: VoteEvidence,
): Unreached {
  const since = new Map<string, number>()
  const against: number[] = []
  const awaited: number[] = []
  const willProbe = hasSameTargets(key)
  let details: DetailLookup | undefined
  for (let i = states.indexOf(TargetState.none); i >= 0; i = states.indexOf(TargetState.none, i + 1)) {
    const { id, check } = targets[i]!
    if (check.vantages === undefined || !mayVote(vantage, check)) continue
    const isReached =
      before?.since.has(id) || all.some((other) => isUpState(other.states[i]!) && mayVote(other.vantage, check))
    if (!isReached || !reachesFamily(states, targets, i)) continue
    details ??= detailsOf(key)
    const detail = details(i)
    const fails = stanceOf(states, detail, targets, i) === 'fails'
    if (detail === undefined ? !willProbe : !fails) continue
    const from = before?.since.get(id) ?? now
    const lateMs = now - from - secondResultMs(check)
    // The wait begins after the trial of a rollout. An outage before its abort would page, and would outlast it with manual failback.
    since.set(id, hasTrial && lateMs < 0 ? now : from)
    if (fails && (lateMs >= 0 || isAllDown(verdictsOn(i)))) against.push(i)
    else if (lateMs < DETAILS_MS) awaited.push(i)
  }
  return { since, against: Uint32Array.from(against), awaited: Uint32Array.from(awaited) }
}

/** A success is reported at once, but a failed first probe only with the details, which can be this late. */
const DETAILS_MS = 12_000

/** Whether all these endpoints are down. They cannot fall, so nobody needs more time. That keeps them down across a restart. */
function isAllDown(verdicts: readonly TargetState[]): boolean {
  return verdicts.length > 0 && verdicts.every((verdict) => verdict === TargetState.down)
}

function withState(states: Uint8Array, positions: Iterable<number>, state: TargetState): Uint8Array {
  const changed = states.slice()
  for (const position of positions) changed[position] = state
  return changed
}

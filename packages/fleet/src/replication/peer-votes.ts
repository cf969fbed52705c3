import { isUpState, positionsIn, StateRow, type TargetIds, type TargetList, TargetState } from '@windrose/health'
import type { PeerEntry } from '@windrose/store'
import { SILENCE_MS } from '@windrose/system'
import { fieldsOf } from './entries/fields-of.ts'
import type { FrontIndex } from './front-index.ts'
import { VotesReader } from './keyed/keyed-votes.ts'
import { type TwinsOf, withTwins } from './twins/findings.ts'
import { NO_TWINS, type TwinIds } from './twins/twin-targets.ts'

/** The check results that one heartbeat of a server or agent carries. */
export interface BeatResults {
  /** This server's common list when the beat was read. */
  readonly list: TargetList
  /** By position in `list`. */
  readonly states: Uint8Array
  /** By id, if they were sent for other lists. A server that has voted in this server's list has said all there. */
  readonly byId?: ReadonlyMap<string, number>
  readonly passive: ReadonlySet<string>
  /** Whether a "down" may be the fault of a wrong timing that a rollout will undo. */
  readonly mayBeOnTrial?: boolean
  /** Whether none of these lists is known. */
  readonly lacksList?: boolean
}

/** An entry, and the states that it gave to the targets of this server. */
interface Reading {
  readonly entry: PeerEntry
  readonly list: TargetIds
  readonly states: Uint8Array
}

/** All check results that one server or agent has reported. */
export interface ProcessVotes {
  readonly start: number
  readonly keyed: VotesReader
  readonly row: StateRow
  declared: BeatResults
  /** When its beat last had a known list, in milliseconds of LivedClock. */
  placedAt: number
  /** Only of an agent: what was last read. */
  last?: Reading
  /** Only of an agent: what was read before it restarted or took other lists, while that is recent. */
  bridge?: Reading | undefined
  twins: TwinIds
  readonly fronts: FrontIndex
  isBehind: boolean
}

/**
 * Begins the record of a process's votes. Its first heartbeat arrives before its votes by id. Until then, those of the process `before` it
 * count, if they just did.
 */
export function openVotes(
  start: number,
  declared: BeatResults,
  before: ProcessVotes | undefined,
  fronts: FrontIndex,
): ProcessVotes {
  const findState = (id: string, position?: number): TargetState => {
    const state = stateOf(votes, id, position)
    if (state !== TargetState.none) return state
    const twin = findTwin(votes, id)
    return twin === undefined ? bridgedStateOf(votes, id) : twinStateOf(votes, twin)
  }
  const row = new StateRow((id, position) => {
    const state = findState(id, position)
    const front = state === TargetState.none ? fronts.frontAt(position) : undefined
    return front === undefined ? state : findState(front)
  })
  const keyed = before?.keyed.isCurrent ? before.keyed : new VotesReader()
  const votes: ProcessVotes = {
    start,
    keyed,
    row,
    declared,
    placedAt: Number.NEGATIVE_INFINITY,
    isBehind: false,
    twins: NO_TWINS,
    fronts,
  }
  return votes
}

/**
 * Returns the store entry from which a process's votes count. An agent that was stopped is often back in a second. So its last heartbeat
 * counts for as long as that of a silent one would.
 */
export function entryThatCounts(latest: PeerEntry, votes: ProcessVotes | undefined, now: number): PeerEntry {
  const last = votes?.last?.entry
  return last !== undefined && fieldsOf(latest.body)['left'] === true && isRecent(last, now) ? last : latest
}

/**
 * Fills the gaps in an agent's votes. An agent that restarts or takes other lists has no results for a moment, and one broken path
 * elsewhere would then make a tie. So where it has no state, its last "up" counts for as long as that of a silent agent would. `known` are
 * its votes at the step before.
 */
export function bridgeGap(votes: ProcessVotes, known: ProcessVotes | undefined, entry: PeerEntry, now: number): void {
  const last = known?.last
  const before = votes.bridge
  const listsOf = ({ body }: PeerEntry): string => Object.keys(fieldsOf(fieldsOf(body)['words'])).join()
  const hasGap = last !== undefined && (last.entry.start !== entry.start || listsOf(last.entry) !== listsOf(entry))
  const bridge = before ?? (hasGap ? last : undefined)
  votes.bridge = bridge !== undefined && isRecent(bridge.entry, now) ? bridge : undefined
  if (votes.bridge !== before) votes.row.touchAll()
}

function isRecent({ receivedAt }: PeerEntry, now: number): boolean {
  return now - receivedAt < SILENCE_MS
}

function bridgedStateOf({ bridge }: ProcessVotes, id: string): TargetState {
  const state = bridge?.states[positionsIn(bridge.list).get(id) ?? -1] ?? TargetState.none
  return isUpState(state) ? (state as TargetState) : TargetState.none
}

/** The ids of the targets that a process finds passive. */
export function passiveTargetsOf(votes: ProcessVotes): ReadonlySet<string> {
  const { declared, keyed, twins } = votes
  if (keyed.passive.size === 0 && twins === NO_TWINS) return declared.passive
  return new Set(withTwins([...declared.passive, ...keyed.passive], borrowersIn(votes)))
}

/**
 * Returns a lookup from the id of a twin or a front to this server's targets for which a process's vote on it counts. A twin differs only
 * in its timing, and a front is a shared proxy.
 */
export function borrowersIn(votes: ProcessVotes): TwinsOf {
  const lacksState = (id: string): boolean => stateOf(votes, id) === TargetState.none
  return (lender) => [
    ...(votes.twins.ours.get(lender) ?? []).filter((id) => lacksState(id) && findTwin(votes, id) === lender),
    ...votes.fronts.listApplications(lender).filter((id) => lacksState(id) && findTwin(votes, id) === undefined),
  ]
}

/**
 * The vote of a process on a target. While a new configuration is rolled out, a target may be in the common list of one process and not in
 * that of another.
 */
function stateOf(
  { declared: { list, states, byId }, isBehind, keyed }: ProcessVotes,
  id: string,
  position = -1,
): TargetState {
  const placed = list.ids[position] === id ? position : positionsIn(list).get(id)
  const state = (placed === undefined ? byId?.get(id) : states[placed]) ?? TargetState.none
  return state !== TargetState.none || isBehind ? (state as TargetState) : keyed.state(id)
}

/** The twin whose state counts for a target that has none. A process with an entry for the target abstains on purpose. */
function findTwin(votes: ProcessVotes, id: string): string | undefined {
  return votes.twins.theirs
    .get(id)
    ?.find((twin) => !votes.keyed.has(id) && twinStateOf(votes, twin) !== TargetState.none)
}

function twinStateOf(votes: ProcessVotes, twin: string): TargetState {
  const state = stateOf(votes, twin)
  return state === TargetState.down && votes.declared.mayBeOnTrial ? TargetState.none : state
}

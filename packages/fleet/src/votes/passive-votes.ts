import {
  countVotes,
  evaluateRule,
  isUpState,
  positionsIn,
  type TargetIds,
  TargetState,
  type Vote,
  vantageView,
} from '@windrose/health'
import { NO_MARKS } from '../replication/entries/passive-marks.ts'
import { type IndexedEndpoint, stateOn } from '../table/endpoint-index.ts'

/** The votes of one process, with the targets that it finds passive. It votes "down" on such a target, and lists it. */
export interface MarkedVote extends Vote {
  /** The ids of the marked targets. */
  readonly passive: ReadonlySet<string>
}

/**
 * Returns the ids of the passive targets that most vantages see alive, whether as active or as passive. So a target does not seem dead
 * while the vantages learn of a switchover one by one. The global view comes first, then those of `vantages`.
 */
export function countMarks(
  voters: readonly MarkedVote[],
  list: TargetIds,
  vantages: readonly string[],
): readonly ReadonlySet<string>[] {
  const ids = [...new Set(voters.flatMap(({ passive }) => [...passive]))].filter((id) => positionsIn(list).has(id))
  if (ids.length === 0) return [NO_MARKS, ...vantages.map(() => NO_MARKS)]
  const positions = positionsIn(list)
  const alive = voters.map(({ vantage, states, passive }) => ({
    vantage,
    states: Uint8Array.from(ids, (id) => ifAlive(states[positions.get(id)!]!, passive.has(id))),
  }))
  const votes = countVotes(alive, new Uint8Array(ids.length))
  const views = [votes.global, ...vantages.map((vantage) => vantageView(votes, vantage, votes.global))]
  return views.map((states) => new Set(ids.filter((_, i) => isUpState(states[i]!))))
}

/** Returns the positions of the targets that have become passive, or ceased to be, between two results of `countMarks`. */
export function findRemarked(
  before: readonly ReadonlySet<string>[],
  after: readonly ReadonlySet<string>[],
  list: TargetIds,
): readonly number[] {
  return after.flatMap((are, view) => {
    const were = before[view]!
    return [...were, ...are].flatMap((id) => (were.has(id) === are.has(id) ? [] : (positionsIn(list).get(id) ?? [])))
  })
}

/** The state of an endpoint if passive targets counted as up. */
export function aliveStateOn(endpoint: IndexedEndpoint, states: Uint8Array, passive: ReadonlySet<string>): TargetState {
  if (passive.size === 0) return stateOn(endpoint, states)
  const { rule, positions } = endpoint
  return evaluateRule(rule, ({ target }) => ifAlive(states[positions.get(target)!]!, passive.has(target)))
}

/** Whether an endpoint is down, and only its passive targets keep it from being up. */
export function isPassiveOn(endpoint: IndexedEndpoint, states: Uint8Array, passive: ReadonlySet<string>): boolean {
  return (
    passive.size > 0 &&
    stateOn(endpoint, states) === TargetState.down &&
    isUpState(aliveStateOn(endpoint, states, passive))
  )
}

/** Like `stateOn`, but an endpoint with a passive target has no state until its other checks tell whether it is alive. */
export function settledStateOn(
  endpoint: IndexedEndpoint,
  states: Uint8Array,
  passive: ReadonlySet<string>,
): TargetState {
  const isOpen = passive.size > 0 && aliveStateOn(endpoint, states, passive) === TargetState.none
  return isOpen ? TargetState.none : stateOn(endpoint, states)
}

function ifAlive(state: number, isMarked: boolean): TargetState {
  return state === TargetState.down && isMarked ? TargetState.up : (state as TargetState)
}

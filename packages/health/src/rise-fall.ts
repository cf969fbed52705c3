import type { Check } from './checks/check.ts'
import { TargetState } from './target-state.ts'
import type { ProbeResult } from './targets/probe-result.ts'

/** The state of one target as seen by one reporter, with the counters of its hysteresis. */
export interface RiseFall {
  readonly state: TargetState
  /** Successes in a row: counted against `rise` while down, and against `tolerant` while failing. */
  readonly successes: number
  /** Failures, counted against `fall`. */
  readonly failures: number
  /** Inconclusive results in a row. */
  readonly blind: number
}

/** The state before the first result. */
export const UNSEEN: RiseFall = { state: TargetState.none, successes: 0, failures: 0, blind: 0 }

/** The part of a check that the state machine needs. */
export type RiseFallRule = Pick<Check, 'rise' | 'fall' | 'tolerant'>

/**
 * The state after one more result.
 *
 *   none   the first success brings it up; `fall` failures take it down
 *   up     `fall` failures take it down; they add up until there are `tolerant` successes in a row (1 by default)
 *   down   `rise` successes in a row bring it up
 *
 * It goes down only if it `mayFall`: the failures have lasted for `down_after`, and the endpoint was seen up before. If it never
 * was, this reporter may simply be unable to reach it.
 *
 * An inconclusive result counts as neither. After `fall` of them in a row the state is unknown: otherwise a reporter without free
 * file descriptors would report a dead endpoint as up forever.
 */
export function applyResult(
  riseFall: RiseFall,
  outcome: ProbeResult['outcome'],
  rule: RiseFallRule,
  mayFall: boolean,
): RiseFall {
  const { state, successes, failures, blind } = riseFall
  if (outcome === 'inconclusive') return blind + 1 >= rule.fall ? UNSEEN : { ...riseFall, blind: blind + 1 }
  if (outcome === 'success') {
    const needed = state === TargetState.down ? rule.rise : state === TargetState.failing ? (rule.tolerant ?? 1) : 1
    return successes + 1 >= needed ? UP : { state, successes: successes + 1, failures, blind: 0 }
  }
  if (state === TargetState.down || (failures + 1 >= rule.fall && mayFall)) return DOWN
  return {
    state: state === TargetState.none ? TargetState.none : TargetState.failing,
    successes: 0,
    failures: failures + 1,
    blind: 0,
  }
}

/** Whether the latest results contradict the verdict, so that the next ones may change it. */
export function isInTransition({ state, successes }: RiseFall): boolean {
  return state === TargetState.failing || (state === TargetState.down && successes > 0)
}

const UP: RiseFall = { ...UNSEEN, state: TargetState.up }
const DOWN: RiseFall = { ...UNSEEN, state: TargetState.down }

import { isUpState, mayVote, type ProbeTarget, reachesFamily, type TargetDetail, TargetState } from '@windrose/health'
import { countVantages } from './contact.ts'

/**
 * The stance of one server or agent on a target of a check with `vantages` (C9):
 *
 *   reaches    it sees the target up
 *   fails      it sees the target down, or has never reached it
 *   abstains   it cannot run the check, or has no route for the address family
 *   open       it has no result yet
 */
export type Stance = 'reaches' | 'fails' | 'abstains' | 'open'

/**
 * The stance of one process on a target. `states` are as the process reports them: an address that it has never reached has none, and only
 * the `detail` shows the failure.
 */
export function stanceOf(
  states: Uint8Array,
  detail: TargetDetail | undefined,
  targets: readonly ProbeTarget[],
  position: number,
): Stance {
  if (isUpState(states[position]!)) return 'reaches'
  if (detail?.isUp !== false) return 'open'
  if (states[position] === TargetState.down) return 'fails'
  return detail.hasFailed && reachesFamily(states, targets, position) ? 'fails' : 'abstains'
}

/** A voting process, and its latest probe of the target. */
export interface NamedVoter {
  readonly vantage: string
  readonly reported: Uint8Array
  readonly detail: TargetDetail | undefined
  /** Whether it still serves the revision before, so that it may not have the target. */
  readonly isBehind: boolean
}

/** Returns the number of named vantages with a process in any of some stances. `behind` is one that does not have the target. */
export function tallyNamed(
  witnesses: readonly NamedVoter[],
  targets: readonly ProbeTarget[],
  position: number,
): (...stances: readonly (Stance | 'behind')[]) => number {
  const named = witnesses
    .filter(({ vantage }) => mayVote(vantage, targets[position]!.check))
    .map(({ vantage, reported, detail, isBehind }) => ({
      vantage,
      stance: isBehind && detail === undefined ? ('behind' as const) : stanceOf(reported, detail, targets, position),
    }))
  return (...stances) => countVantages(named.filter(({ stance }) => stances.includes(stance)))
}

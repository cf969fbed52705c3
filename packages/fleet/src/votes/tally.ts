import type { DetailLookup } from '@windrose/health'
import type { Contact } from './contact.ts'
import type { ScoreReport } from './samples/score-votes.ts'

/** The votes of one step, as the verdicts need them. */
export interface StepVotes {
  /** The results by position of the target: first the common ones, then those of each vantage with a view. */
  readonly states: readonly Uint8Array[]
  /** By view: the ids of the targets that are passive if `states` has them as down. */
  readonly passive: readonly ReadonlySet<string>[]
  /** By position: "up" if any place sees the target up. */
  readonly seenUp: Uint8Array
  /** When the latest "up" for a target has arrived, in milliseconds of LivedClock. Infinity if this server votes so, or a push. */
  readonly seenUpAt: (position: number) => number
  /** Whether this server's latest probe of a target has failed, although it has no vote on it yet. False while it is cut off. */
  readonly hasFailed: (position: number) => boolean
  /** Why a target fails, from the first process that votes it down. Without a vote, from one whose latest probe has failed. */
  readonly failureOf: DetailLookup
  /** By id: the endpoints that rank lower, with the vantages that have never reached them. The same map while nothing changes. */
  readonly unreached?: ReadonlyMap<string, readonly string[]>
  /** The failure scores of all who vote; empty if they are no evidence. Undefined between two counts of the votes. */
  readonly scores?: (() => readonly ScoreReport[]) | undefined
  /** Whether quick samples have found a target unreliable, so that the scores are urgent. */
  readonly hasEarlyVerdicts?: boolean
  readonly contact: Contact
}

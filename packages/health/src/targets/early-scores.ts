import { type FailureScore, isSuspect } from '../failure-score.ts'

/**
 * What quick samples have found, by the id of the target: the percentage of an early verdict, or 0 if the target is only suspect.
 * Beats carry these, because the details of a target take up to ten seconds.
 */
export type EarlyScores = Readonly<Record<string, number>>

/** The most early scores that a heartbeat carries. Further targets count by their details. */
export const EARLY_MAX = 1000

/** The entry of a target in `EarlyScores`. It stays after a confirmation, so that no server sees a gap until the details arrive. */
export function earlyScoreOf(score: FailureScore | undefined): number | undefined {
  return score?.earlyPercent ?? (score?.isQuick && isSuspect(score) ? 0 : undefined)
}

/** The prefix of a target's id by which a prober asks the others only for quick samples. */
export const SUSPICION = '?'

/**
 * The prefix of a target's id by which a prober asks the others for more samples, because it has failed more than once, with successes in
 * between.
 */
export const PATTERN = '??'

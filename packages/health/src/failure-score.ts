/**
 * One prober's evidence that a steady share of a target's probes fails (C8). It is a cumulative sum (CUSUM), which grows if more
 * than 7 % of the probes fail. A target without a score is clean. See docs/decisions/a-steady-share-of-failures.md.
 */
export interface FailureScore {
  readonly points: number
  /** The points have reached UNRELIABLE. This lasts until they are used up. */
  readonly isUnreliable: boolean
  /** The counts since the target was clean. Old probes weigh less. */
  readonly probes: number
  readonly failures: number
  /** The percentage that had failed at the latest failure. So it still describes the trouble after a repair. */
  readonly percent: number
}

const FAILURE = 100
const SUCCESS = 8
const UNRELIABLE = 300
const POINTS_MAX = 350
/** The counts reach back about fifty probes. */
const KEPT = 0.98

/** After this many successes in a row, any target is clean. */
export const PROBES_TO_CLEAN: number = Math.ceil(POINTS_MAX / SUCCESS)

export function addToScore(score: FailureScore | undefined, hasFailed: boolean): FailureScore | undefined {
  // Every score begins with a failure, so counting that one would overstate the share.
  if (score === undefined)
    return hasFailed ? { points: FAILURE, isUnreliable: false, probes: 0, failures: 0, percent: 0 } : undefined
  const points = Math.min(POINTS_MAX, score.points + (hasFailed ? FAILURE : -SUCCESS))
  if (points <= 0) return undefined
  const [probes, failures] = [score.probes * KEPT + 1, score.failures * KEPT + Number(hasFailed)]
  const percent = hasFailed ? Math.ceil((100 * failures) / probes) : score.percent
  return { points, isUnreliable: score.isUnreliable || points >= UNRELIABLE, probes, failures, percent }
}

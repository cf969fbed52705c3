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
  /** The percentage that had failed when the points last rose, and at least 1. So it still describes the trouble after a repair. */
  readonly percent: number
}

/**
 * `stalled`: the probe has passed, but its first attempt to connect has timed out. TCP hides most packet loss from one small request,
 * so this is the better sign of it.
 */
export type Sample = 'passed' | 'stalled' | 'failed'

const POINTS: Readonly<Record<Sample, number>> = { passed: -8, stalled: 60, failed: 100 }
const UNRELIABLE = 300
const POINTS_MAX = 350
/** The counts reach back about fifty probes. */
const KEPT = 0.98

/** After this many successes in a row, any target is clean. */
export const PROBES_TO_CLEAN: number = Math.ceil(POINTS_MAX / -POINTS.passed)

export function addToScore(score: FailureScore | undefined, sample: Sample): FailureScore | undefined {
  const points = Math.min(POINTS_MAX, (score?.points ?? 0) + POINTS[sample])
  if (points <= 0) return undefined
  // No score begins with a success, so counting its first probe would overstate the share.
  if (score === undefined) return { points, isUnreliable: false, probes: 0, failures: 0, percent: 1 }
  const [probes, failures] = [score.probes * KEPT + 1, score.failures * KEPT + Number(sample === 'failed')]
  const percent = sample === 'passed' ? score.percent : Math.max(1, Math.ceil((100 * failures) / probes))
  return { points, isUnreliable: score.isUnreliable || points >= UNRELIABLE, probes, failures, percent }
}

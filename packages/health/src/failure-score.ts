/**
 * One prober's evidence that a steady share of a target's probes fails (C8). It is a cumulative sum (CUSUM), which grows if more
 * than 7 % of the probes fail. A target without a score is clean. See docs/decisions/a-steady-share-of-failures.md.
 */
export interface FailureScore {
  readonly points: number
  /** Whether the points have reached UNRELIABLE by regular samples. This lasts until they are used up. */
  readonly isUnreliable: boolean
  /** The counts since the target was clean. Old probes weigh less. */
  readonly probes: number
  readonly failures: number
  /** The percentage that had failed when the points last rose, and at least 1. So it still describes the trouble after a repair. */
  readonly percent: number
  /** Whether quick samples have had a part in the points. */
  readonly isQuick?: true | undefined
  /**
   * Present from an early verdict on: the percentage at which quick samples reached UNRELIABLE. A burst does that too, and so does a
   * rate limit. So the points go back to UNCONFIRMED, and regular samples then either confirm the verdict or use them up.
   */
  readonly earlyPercent?: number | undefined
}

/**
 * How one sample has ended. `stalled`: the probe has passed, but its first attempt to connect has timed out. TCP hides most packet loss
 * from one small request, so this is the better sign of it.
 */
export type SampleOutcome = 'passed' | 'stalled' | 'failed'

/** Whether a sample is one of the schedule, or an extra one while its target is in doubt. */
export type SamplePace = 'regular' | 'quick'

/** The points that a sample adds. Quick samples are many, so chance and one short trouble must spoil more of them. */
const POINTS: Readonly<Record<SamplePace, Readonly<Record<SampleOutcome, number>>>> = {
  regular: { passed: -8, stalled: 60, failed: 100 },
  quick: { passed: -8, stalled: 48, failed: 80 },
}
const UNRELIABLE = 300
const UNCONFIRMED = 120
const POINTS_MAX = 350
/** The factor by which the counts decay with each probe. They then reach back about fifty probes. */
const KEPT = 0.98

/** How many successes make up for one failure. */
export const PASSES_FOR_A_FAILURE: number = POINTS.regular.failed / -POINTS.regular.passed

/** How many successes in a row make any target clean. */
export const PROBES_TO_CLEAN: number = Math.ceil(POINTS_MAX / -POINTS.regular.passed)

/**
 * Adds a sample to a score. Returns undefined if the target is clean. After a verdict, quick samples that were still running change
 * nothing. While the failures may be a burst, they give no verdict. Only a bad sample gives one, so a burst that is over moves nobody.
 */
export function addToScore(
  score: FailureScore | undefined,
  sample: SampleOutcome,
  pace: SamplePace = 'regular',
  mayBeBurst = false,
): FailureScore | undefined {
  if (pace === 'quick' && hasVerdict(score)) return score
  const points = Math.min(POINTS_MAX, (score?.points ?? 0) + POINTS[pace][sample])
  if (points <= 0) return undefined
  const quick = pace === 'quick' && ({ isQuick: true } as const)
  // No score begins with a success, so counting its first probe would overstate the share.
  if (score === undefined) return { points, isUnreliable: false, probes: 0, failures: 0, percent: 1, ...quick }
  const probes = score.probes * KEPT + 1
  const failures = score.failures * KEPT + Number(sample === 'failed')
  const percent = sample === 'passed' ? score.percent : Math.max(1, Math.ceil((100 * failures) / probes))
  const added = { ...score, points, probes, failures, percent, ...quick }
  if (points < UNRELIABLE || (!hasVerdict(score) && (mayBeBurst || sample === 'passed'))) return added
  const isEarly = added.isQuick === true && !hasVerdict(score)
  return isEarly ? { ...added, points: UNCONFIRMED, earlyPercent: percent } : { ...added, isUnreliable: true }
}

/** How much of a failure a sample is. */
export function failureIn(sample: SampleOutcome): number {
  return Math.max(0, POINTS.regular[sample] / POINTS.regular.failed)
}

/** Whether the prober finds the target unreliable, early or for certain. */
export function hasVerdict(score: FailureScore | undefined): boolean {
  return score !== undefined && (score.isUnreliable || score.earlyPercent !== undefined)
}

/** Whether the score is more than one stray failure explains. */
export function isSuspect(score: FailureScore | undefined): boolean {
  return score !== undefined && score.points > POINTS.regular.failed
}

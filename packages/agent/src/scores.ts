import {
  addToScore,
  type FailureScore,
  failureIn,
  hasVerdict,
  type SampleCount,
  type SampleOutcome,
  type SamplePace,
} from '@windrose/health'
import type { Timing } from '@windrose/system'

/** What `Scores` keeps across a restart. */
export interface ScoresMemory {
  /** The scores by the id of the target. Clean targets have none. */
  readonly scores?: Readonly<Record<string, FailureScore>> | undefined
  /** The ids of the targets whose quick samples are paused. After a restart, the pause begins again. */
  readonly paused?: readonly string[] | undefined
}

/** The failure scores of a prober's targets, and the targets that quick samples may have harmed. */
export class Scores {
  readonly #clock: Timing
  readonly #scores: Map<string, FailureScore>
  readonly #pausedAt: Map<string, number>
  readonly #counts = new Map<string, SampleCount>()
  /** When each score began. One from before a restart is missing, and counts as old. */
  readonly #beganAt = new Map<string, number>()
  /** For the targets whose latest probes have failed: the points that these have added. */
  readonly #runPoints = new Map<string, number>()

  constructor(clock: Timing, { scores = {}, paused = [] }: ScoresMemory = {}) {
    this.#clock = clock
    this.#scores = new Map(Object.entries(scores))
    this.#pausedAt = new Map(paused.map((id) => [id, clock.monotonicMs()]))
  }

  get(id: string): FailureScore | undefined {
    return this.#scores.get(id)
  }

  countOf(id: string): SampleCount | undefined {
    return this.#counts.get(id)
  }

  /**
   * Returns whether the score or the count has changed. While a target `isCompared`, all its samples count as quick ones: their load may
   * be what fails the regular probes, so these confirm nothing. A score gives no verdict in its first `burstMs`.
   */
  add(id: string, sample: SampleOutcome, pace: SamplePace, isCompared = false, burstMs = 0): boolean {
    const before = this.#scores.get(id)
    const now = this.#clock.monotonicMs()
    if (before === undefined && sample !== 'passed') this.#beganAt.set(id, now)
    const mayBeBurst = now - (this.#beganAt.get(id) ?? Number.NEGATIVE_INFINITY) < burstMs
    const score = addToScore(before, sample, isCompared ? 'quick' : pace, mayBeBurst)
    if (sample === 'failed' && score !== undefined)
      this.#runPoints.set(id, (this.#runPoints.get(id) ?? 0) + score.points - (before?.points ?? 0))
    if (score !== undefined) this.#scores.set(id, score)
    else if (this.#scores.delete(id) && before!.earlyPercent !== undefined && !before!.isUnreliable) this.pause(id)
    if (score === undefined && !isCompared) return this.#counts.delete(id) || before !== undefined
    const [samples, failures] = this.#counts.get(id) ?? [0, 0]
    this.#counts.set(id, [samples + 1, Math.round(10 * (failures + failureIn(sample))) / 10])
    return true
  }

  /**
   * Ends a run of failures. One that `isRestart` has taken the target down, which is a verdict already. So its points are taken back, or a
   * few deploys in a row would make the target unreliable.
   */
  endRun(id: string, isRestart: boolean): void {
    const score = this.#scores.get(id)
    const points = (score?.points ?? 0) - (this.#runPoints.get(id) ?? 0)
    if (!this.#runPoints.delete(id) || !isRestart || hasVerdict(score)) return
    if (points > 0) this.#scores.set(id, { ...score!, points })
    else this.dropSuspicion(id)
  }

  /** Drops a score that has given no verdict. Returns whether there was one. */
  dropSuspicion(id: string): boolean {
    if (hasVerdict(this.#scores.get(id))) return false
    this.#counts.delete(id)
    return this.#scores.delete(id)
  }

  /** Pauses the quick samples of a target that may limit its rate: regular samples have not confirmed what quick ones found. */
  pause(id: string): void {
    this.#pausedAt.set(id, this.#clock.monotonicMs())
  }

  isPaused(id: string): boolean {
    return this.#clock.monotonicMs() - (this.#pausedAt.get(id) ?? Number.NEGATIVE_INFINITY) < PAUSE_MS
  }

  /** Copies the score to a target whose check has got another timing. */
  inherit(id: string, earlier: string): void {
    if (this.#scores.has(earlier)) this.#scores.set(id, this.#scores.get(earlier)!)
    if (this.#beganAt.has(earlier)) this.#beganAt.set(id, this.#beganAt.get(earlier)!)
    if (this.#pausedAt.has(earlier)) this.#pausedAt.set(id, this.#pausedAt.get(earlier)!)
  }

  forget(id: string): void {
    this.#scores.delete(id)
    this.#pausedAt.delete(id)
    this.#counts.delete(id)
    this.#beganAt.delete(id)
    this.#runPoints.delete(id)
  }

  memory(targets: ReadonlyMap<string, unknown>): ScoresMemory {
    const scored = [...this.#scores].filter(([id]) => targets.has(id))
    const paused = this.#pausedAt
      .keys()
      .filter((id) => targets.has(id) && this.isPaused(id))
      .toArray()
    return { ...(scored.length > 0 && { scores: Object.fromEntries(scored) }), ...(paused.length > 0 && { paused }) }
  }
}

/** For how long the quick samples of a target are paused. */
export const PAUSE_MS = 3_600_000

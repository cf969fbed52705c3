import { asksApplication, type Check, type ProbeResult, type ProbeTarget, type SampleOutcome } from '@windrose/health'
import { type OriginLimits, SLOWDOWN_MAX } from '../origin-limits.ts'
import { PAUSE_MS } from '../scores.ts'
import { BURST, type LoadedProbe, OriginLoad } from './origin-load.ts'
import type { ProbeTurns } from './turns.ts'

/**
 * The load up to which extra probes may begin, by their evidence.
 *
 *   hint         one failure, or the doubt of another target or place. A strict limit bears this, and the next regular probe
 *   pattern      samples after failures with successes in between, and those that a deploy asks for
 *   verdict      follow-ups, which must find a dead target whatever the others have used
 *   comparison   the samples after a move. The servers limit their time
 */
const LOAD_MAX: Readonly<Record<ProbeEvidence, number>> = {
  hint: BURST - 1,
  pattern: 40,
  verdict: 54,
  comparison: Number.POSITIVE_INFINITY,
}

/** The reason for an extra probe. `LOAD_MAX` explains each. */
export type ProbeEvidence = 'hint' | 'pattern' | 'verdict' | 'comparison'

/** What `OriginPace` needs to know of a probe that has ended. */
export interface EndedProbe extends LoadedProbe {
  readonly isOnKept: boolean
  /** Whether more failures could take the target down. */
  readonly mayFall: boolean
}

/**
 * The pace of one origin, from which each of its probes gets its turn. Probes are load, and an origin that refuses them for that must
 * not look dead. Times are milliseconds of one monotonic clock. See docs/decisions/one-pace-for-each-origin.md.
 */
export class OriginPace {
  readonly #limits: OriginLimits
  readonly #turns: Pick<ProbeTurns, 'turn'>
  readonly load: OriginLoad
  #limitedAt = Number.NEGATIVE_INFINITY
  /** When the last request timed out that had a connection. */
  #unansweredAt = Number.NEGATIVE_INFINITY
  /** No probe begins before this. */
  #quietUntil = Number.NEGATIVE_INFINITY
  /** The results in a row that were a limit, and the failures since the last success. */
  #limited = 0
  #failures = 0
  #failure: ProbeResult | undefined
  /** The loads at which samples have failed that a limiter may have refused. */
  #withheld: readonly number[] = []
  /** Whether a run of failures is going on. */
  #isInTrouble = false
  /** A run began with a withheld failure, so it is not among the troubles yet. */
  #isRunWithheld = false
  #recoversSlowly = false
  #hasPassed = false

  /** An application shares the load of its `front`. */
  constructor(limits: OriginLimits, turns: Pick<ProbeTurns, 'turn'>, front?: OriginPace) {
    this.load = front?.load ?? new OriginLoad()
    this.load.isShared = front !== undefined
    this.#turns = turns
    this.#limits = limits
  }

  /** Whether a regular probe may begin, if the last probe began at `startedAt`. */
  isDue({ id, check }: ProbeTarget, startedAt: number, now: number): boolean {
    // The front has had its probe, so that of an application comes on top.
    if (asksApplication(check) && this.load.borne <= BURST && this.load.sent(check, now) > LOAD_MAX.hint) return false
    const slowdown = this.#limits.slowdown(id) ?? (this.#isResting ? 2 : 1)
    return now >= this.#quietUntil && (slowdown === 1 || now - startedAt >= (slowdown - 1 / 2) * check.intervalMs)
  }

  /** Whether an extra probe may begin. Only follow-ups go to an origin that has limited this prober lately, or recovers slowly. */
  allows({ id, check }: ProbeTarget, evidence: ProbeEvidence, now: number): boolean {
    if (now < this.#quietUntil || this.isStrained(check, now)) return false
    if (evidence !== 'verdict' && (this.#recoversSlowly || this.isLimited(id, now))) return false
    const isRefused = evidence === 'pattern' && this.#withheld.length >= WITHHELD_MAX
    const max = LOAD_MAX[isRefused ? 'hint' : evidence]
    // Samples leave room for the regular probes of applications.
    return this.load.sent(check, now) <= (max < BURST && this.load.isShared ? max - 2 : max)
  }

  /** Whether the probes of an application must wait. Several that fail together could use up a limit that the healthy ones need. */
  isStrained(check: Check, now: number): boolean {
    return asksApplication(check) && this.load.borne <= BURST && this.load.sent(check, now) > STRAINED
  }

  isLimited(id: string, now: number): boolean {
    return now - this.#limitedAt < PAUSE_MS || this.#limits.slowdown(id) !== undefined
  }

  /** Whether the target may be probed at its fast interval. */
  mayHurry(id: string): boolean {
    return !this.#recoversSlowly && this.#limits.slowdown(id) === undefined
  }

  /** Whether the target has failed more than once, with successes in between. No restart, pause or limiter explains that. */
  get hasPattern(): boolean {
    return this.load.troubles > 1
  }

  /** Call it when the target comes into doubt. That is its first run of failures, whichever place has seen it. */
  beginDoubt(): void {
    if (this.load.doubted++ === 0) Object.assign(this.load, { troubles: 1, borne: Math.min(this.load.borne, BURST) })
    this.#withheld = []
    this.#isRunWithheld = false
    this.#isInTrouble = true
  }

  endDoubt(): void {
    this.load.doubted--
  }

  /** Takes over a pattern that another place has found. */
  hearPattern(): void {
    this.load.troubles = 2
  }

  /** What counts of a sample. A failure that a limiter may have caused is withheld until the origin has borne that load, and is then in `released`. */
  weigh(
    sample: SampleOutcome,
    unborneLoad: number | undefined,
  ): { readonly counts: boolean; readonly released: number } {
    const counts = sample !== 'failed' || unborneLoad === undefined
    const withheld = counts ? this.#withheld : [...this.#withheld, unborneLoad]
    this.#withheld = withheld.filter((load) => load > this.load.borne)
    const released = Math.min(WITHHELD_MAX - 1, withheld.length - this.#withheld.length)
    if (sample === 'stalled' || (released > 0 && this.#isRunWithheld)) this.load.troubles++
    if (released > 0) this.#isRunWithheld = false
    if (sample === 'failed' && counts) this.#withheld = []
    return { counts, released }
  }

  /** Takes the result of any probe, and returns what counts of it. */
  review(target: ProbeTarget, result: ProbeResult, probe: EndedProbe, now: number): ProbeResult {
    const { id, check } = target
    const { outcome, kind, isRateLimited, durationMs } = result
    if (isRateLimited && !result.isPassive) this.#limitedAt = now
    // Origins close idle connections, so the retry on a new one decides.
    if (outcome === 'inconclusive' || (probe.isOnKept && kind === 'closed')) return result
    const isRefusal = outcome === 'failure' && isRateLimited && !('isStatusWritten' in check)
    // The follow-ups of a real failure can use a limit up before `down_after` has passed.
    if (isRefusal && probe.mayFall && this.#failures >= check.fall) return { ...this.#failure!, durationMs }
    const isRejection = (kind === 'closed' || kind === 'silent') && !probe.isOnKept && this.#limits.isOnTrial(target)
    if (isRefusal || isRejection) {
      if (this.#limited === 0) this.#limits.hit(id, isRefusal ? 'requests' : 'connections', probe.load > 0)
      // A limit on connections counts the rejected ones too, so it lapses only in a long pause.
      const intervals = isRefusal ? Math.min(SLOWDOWN_MAX, 2 ** (this.#limited - 1)) : SLOWDOWN_MAX
      this.#quietUntil = probe.startedAt + 0.9 * intervals * check.intervalMs
      this.#limited++
      const status = isRefusal && { isRateLimited }
      return { outcome: 'inconclusive', reason: result.reason, degraded: false, durationMs, isLimit: true, ...status }
    }
    if (outcome === 'failure' && kind === undefined && durationMs >= check.timeoutMs) {
      const isRepeat = probe.startedAt < this.#unansweredAt
      this.#unansweredAt = now
      if (isRepeat) return { ...result, isRepeat }
    }
    const isRested = this.load.isRested(check, probe)
    const reviewed = this.load.end(
      check,
      result,
      probe,
      this.#failure !== undefined && !('unborneLoad' in this.#failure),
    )
    this.#count(target, reviewed, probe.mayFall, isRested)
    return reviewed
  }

  #count({ id, check }: ProbeTarget, result: ProbeResult, mayFall: boolean, isRested: boolean): void {
    const hasPassed = result.outcome === 'success'
    if (hasPassed && this.#isResting && this.#limits.slowdown(id) === undefined) this.#limits.suspect(id)
    // A hurried probe may bring a recovery forward, but must not keep the target down.
    if (mayFall || !hasPassed) this.#recoversSlowly = !mayFall && !isRested && this.#hasPassed
    this.#hasPassed = hasPassed
    const isNewRun = !hasPassed && !this.#isInTrouble && mayFall
    if (isNewRun && result.unborneLoad === undefined) this.load.troubles++
    else if (isNewRun) this.#isRunWithheld = true
    this.#isInTrouble = !hasPassed
    if (!mayFall && !asksApplication(check)) this.load.troubles = 0
    this.#failures = hasPassed ? 0 : this.#failures + 1
    this.#failure = hasPassed ? undefined : result
    this.#limited = 0
  }

  /**
   * A target that takes no connections gets a few slower probes from time to time, so that a block which they renew can lapse. The
   * places rest one after the other, so most of them see a repair as soon as ever.
   */
  get #isResting(): boolean {
    const failures = this.#failures - (this.#turns.turn.index % 3) * (REST_PROBES + 2)
    const isRejected = this.#failure?.kind === 'closed' || this.#failure?.kind === 'silent'
    let restAt = FIRST_REST
    while (restAt + REST_PROBES <= failures) restAt *= 3
    return isRejected && failures >= restAt
  }
}

/** The failed probes, with follow-ups, after which a place first rests: about two minutes by default. */
const FIRST_REST = 30
const REST_PROBES = 3
/** So many withheld failures stop the samples of a pattern. Fewer stay below a verdict. */
const WITHHELD_MAX = 3
/** The load of a turn, its witness, and the follow-ups of one dead application. */
const STRAINED = BURST + 2

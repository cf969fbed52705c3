import { type Check, hasVerdict, isSuspect, mayUseTls, PATTERN, type SampleOutcome, SUSPICION } from '@windrose/health'
import type { Cancel, Timing } from '@windrose/system'
import type { Scores } from '../scores.ts'
import { TokenBucket } from '../token-bucket.ts'
import type { ScheduleEntry } from './entry.ts'
import { OwnerCounts, type TargetOwner } from './owner-counts.ts'

/** The options of `QuickSamples`. */
export interface QuickSamplesOptions {
  readonly clock: Timing
  readonly scores: Pick<Scores, 'get' | 'isPaused'>
  /** Whether more failures could take the target down. */
  readonly mayFall: (id: string) => boolean
  /** Whether a probe would only take room that no other one needs. */
  readonly hasSpareRoom: (entry: ScheduleEntry) => boolean
  readonly start: (entry: ScheduleEntry) => void
  /** Called with the marked id of a target that the other places should sample too. */
  readonly onDoubt: (id: string) => void
}

/**
 * Takes extra samples of a target that is in doubt: it has a score but no verdict, or another place suspects it. They come at the fast
 * interval and on new connections. They change only the score, so they can neither take a target down nor keep it up.
 *
 * After a move, servers ask for samples of both places, to compare them (C13). These go on after a verdict, and beyond the credit of the
 * target, because the servers limit their time. Only a known limit stops them.
 *
 * Each sample needs a turn of its `OriginPace`, and the owners share the budget of the prober evenly. Stray failures get only the upper half of an owner's
 * budget, so noise cannot use up what a sick target needs.
 */
export class QuickSamples {
  readonly #options: QuickSamplesOptions
  readonly #doubted = new Map<ScheduleEntry, Doubted>()
  readonly #owners = new OwnerCounts()
  readonly #ofOwners = new Map<TargetOwner, TokenBucket>()
  readonly #sampledAt = new WeakMap<ScheduleEntry, number>()
  readonly #reports = new TokenBucket(REPORTS_BURST, 1000 / REPORTS_PER_SECOND)

  constructor(options: QuickSamplesOptions) {
    this.#options = options
  }

  /** Begins to sample a target that comes into doubt. Call it with each regular sample, before that is added to the score. */
  see(entry: ScheduleEntry, sample: SampleOutcome): void {
    const isClean = this.#options.scores.get(entry.target.id) === undefined
    if ((isClean && sample === 'passed') || !this.#maySample(entry)) return
    if (isClean) this.#report(SUSPICION, entry)
    this.#begin(entry)
  }

  #report(mark: string, { target }: ScheduleEntry): void {
    if (this.#reports.tryTake(this.#options.clock.monotonicMs())) this.#options.onDoubt(`${mark}${target.id}`)
  }

  hasPattern(entry: ScheduleEntry): boolean {
    return this.#doubted.has(entry) && entry.pace.hasPattern
  }

  /** Samples a target that another place suspects. */
  hear(entry: ScheduleEntry, isPattern: boolean): void {
    if (!this.#maySample(entry)) return
    const doubted = Object.assign(this.#begin(entry), { asked: ASKED })
    doubted.isPatternKnown ||= isPattern
    if (isPattern) entry.pace.hearPattern()
  }

  /** Samples a target for the next seconds, because a server compares it with another. */
  compare(entry: ScheduleEntry): void {
    const now = this.#options.clock.monotonicMs()
    if (samplesQuickly(entry.target.check)) this.#begin(entry).comparedUntil = now + COMPARED_MS
  }

  isCompared(entry: ScheduleEntry): boolean {
    const until = this.#doubted.get(entry)?.comparedUntil
    return until !== undefined && this.#options.clock.monotonicMs() < until
  }

  /** Takes one sample whatever the score is, if the check and the budgets allow it. */
  takeOne(entry: ScheduleEntry): void {
    const { clock, scores, hasSpareRoom, start } = this.#options
    const { id, check, owner } = entry.target
    if (!samplesQuickly(check) || scores.isPaused(id) || !entry.sampler.isPassing) return
    const agoMs = clock.monotonicMs() - (this.#sampledAt.get(entry) ?? Number.NEGATIVE_INFINITY)
    if (agoMs >= paceMs(entry) - LATE_MS && hasSpareRoom(entry) && this.#takeBudget(entry, owner, true)) start(entry)
  }

  end(entry: ScheduleEntry): void {
    const doubted = this.#doubted.get(entry)
    if (doubted === undefined) return
    doubted.cancel()
    entry.pace.endDoubt()
    this.#doubted.delete(entry)
    this.#owners.add(doubted.owner, -1)
  }

  #begin(entry: ScheduleEntry): Doubted {
    const known = this.#doubted.get(entry)
    if (known !== undefined) return known
    const { owner } = entry.target
    const doubted = { owner, asked: 0, turns: 0, cancel: this.#sampleAfter(entry, FIRST_MS) }
    entry.pace.beginDoubt()
    this.#doubted.set(entry, doubted)
    this.#owners.add(owner, 1)
    return doubted
  }

  /** With heavy loss a target can be down for this prober alone, and its score must keep up with those of the others. */
  #maySample({ target: { id, check }, sampler }: ScheduleEntry): boolean {
    const { scores, mayFall } = this.#options
    if (!samplesQuickly(check) || hasVerdict(scores.get(id)) || scores.isPaused(id)) return false
    return sampler.isPassing || mayFall(id)
  }

  /** A timer that comes late shows that this thread is short of time, which the other probes need. */
  #sampleAfter(entry: ScheduleEntry, ms: number): Cancel {
    const { clock } = this.#options
    const dueAt = clock.monotonicMs() + ms
    return clock.after(ms, () => this.#sample(entry, clock.monotonicMs() - dueAt > LATE_MS))
  }

  #sample(entry: ScheduleEntry, isLate: boolean): void {
    const { scores, hasSpareRoom, start } = this.#options
    const { id } = entry.target
    const doubted = this.#doubted.get(entry)!
    const isAsked = doubted.asked-- > 0
    const isInDoubt = this.#maySample(entry) && (isAsked || scores.get(id) !== undefined)
    if (!isInDoubt && !this.isCompared(entry)) return void this.end(entry)
    // The first samples come close together. So they show soon whether the failure repeats, and whether the origin bears a burst.
    const isKnown = entry.pace.load.borne > 0 && (this.hasPattern(entry) || this.isCompared(entry))
    const isFirst = ++doubted.turns < FIRST_SAMPLES && !isKnown
    doubted.cancel = this.#sampleAfter(entry, paceMs(entry, isFirst ? 1 / 4 : 1))
    if (entry.pace.hasPattern && !doubted.isPatternKnown) this.#report(PATTERN, entry)
    doubted.isPatternKnown ||= entry.pace.hasPattern
    if (
      !isLate &&
      entry.sampler.isPassing &&
      hasSpareRoom(entry) &&
      this.#takeBudget(entry, doubted.owner, this.hasPattern(entry))
    )
      start(entry)
  }

  #takeBudget(entry: ScheduleEntry, owner: TargetOwner, isStrong: boolean): boolean {
    const { id, check } = entry.target
    const now = this.#options.clock.monotonicMs()
    const ofOwner = this.#ofOwners.getOrInsertComputed(
      owner,
      () => new TokenBucket(PROBER_BURST, 1000 / PROBER_PER_SECOND),
    )
    const isCompared = this.isCompared(entry)
    if (!ofOwner.has(now, isCompared || isSuspect(this.#options.scores.get(id)) ? 0 : 1 / 2)) return false
    const evidence = isCompared ? 'comparison' : isStrong ? 'pattern' : 'hint'
    if (!entry.pace.allows(entry.target, evidence, now)) return false
    this.#sampledAt.set(entry, now)
    ofOwner.take(now, Math.max(1, this.#owners.size) * (mayUseTls(check) || check.type === 'command' ? 1 : CHEAP))
    return true
  }
}

interface Doubted {
  readonly owner: TargetOwner
  /** The samples that the suspicion of another place still asks for. */
  asked: number
  turns: number
  /** Whether the other places know of its pattern. */
  isPatternKnown?: boolean
  comparedUntil?: number
  /** Ends the timer of the next sample. */
  cancel: Cancel
}

/** The time between two quick samples. An origin that serves one request at a time must not get them faster than it can answer. */
function paceMs({ target, sampler }: ScheduleEntry, share = 1): number {
  return Math.max(share * target.check.fastIntervalMs!, sampler.fastestMs)
}

function samplesQuickly({ whenUnreliable, fastIntervalMs, quickSamples }: Check): boolean {
  return whenUnreliable === 'avoid' && fastIntervalMs !== undefined && quickSamples !== 'off'
}

/** The wait before the first quick sample. After a failure, its follow-ups have found a success by then. */
const FIRST_MS = 300
/** The quick samples that are taken at that first pace. More would take a burst of a few seconds for a steady share. */
const FIRST_SAMPLES = 3
const LATE_MS = 100
/** The samples that a suspicion of another place asks for: as many as clear one failure. */
const ASKED = 12
/** For how long a request to compare a target holds. A server repeats its request in each beat, and one beat may be lost. */
const COMPARED_MS = 5000
/**
 * The budget of a prober for quick samples, in TLS handshakes or started programs a second. Forty handshakes a second take about a fifth of
 * a core.
 */
const PROBER_PER_SECOND = 40
const PROBER_BURST = 400
/** The cost of any other probe. */
const CHEAP = 1 / 5
/** The most doubts that are reported at once. Each report makes every other process read a store. */
const REPORTS_BURST = 16
const REPORTS_PER_SECOND = 2

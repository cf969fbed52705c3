import { PASSES_FOR_A_FAILURE } from '@windrose/health'
import { addMs, elapsedMs, type LivedTime } from '@windrose/system'
import type { SampleSummary } from '../../votes/samples/recent-samples.ts'
import { type Backoff, backoffAt, type ClientMove, Shed } from '../records/move.ts'

/**
 * Outlier ejection for a place, which is a pool or one machine of a pool (C13). A place can pass enough probes to stay up, and still
 * fail a share of its requests. Moving its clients helps only if their substitute does better, and that may be too small, or have the
 * same fault. Probes cannot tell beforehand. So the place is compared with its substitute before a move, and again afterwards.
 *
 *   state      its clients                      it changes when
 *   serving    stay                             most vantages score it as unreliable: suspect
 *   suspect    stay                             it fails now, and clearly more than its substitute: shedding or ejected
 *   shedding   a quarter or half of them left   the same: one step further. The substitute fails more: one step back
 *   ejected    all left                         the substitute fails more: one step back
 *
 * From any state, a place whose score has recovered is serving again. Only pools that may serve beside their substitute shed.
 *
 * Each vantage keeps two cumulative sums of failed probes, one for leaving and one for returning. Clients move when most vantages have
 * a full one. A move that is soon taken back starts a backoff: that state is not tried again for a time that grows to an hour, unless the
 * present one fails more than it did. See docs/decisions/a-move-must-help.md.
 */
export class OutlierComparison {
  readonly #leaving = new Map<string, number>()
  readonly #returning = new Map<string, number>()
  #serial = 0
  /** Where to go if the substitute, which fails under the clients, collapses. It then gives no more samples. */
  #fallback: Shed | undefined
  #suspicion: Suspicion = Suspicion.none
  /** What has failed since the clients arrived where they are. */
  #stay = { lostMs: 0, ms: 0 }
  #at: LivedTime | undefined

  /** Takes the samples since the last call. Returns the next move, or the last one if the clients stay. */
  step(last: ClientMove, evidence: ComparisonEvidence): ClientMove {
    const { taker, steps, lost, now } = evidence
    if (last.serial !== this.#serial) this.#restart(last)
    const nearer = steps.findLast((step) => step < last.to) ?? Shed.none
    const fallback = this.#fallback
    this.#fallback = taker.share > MARGIN && last.to > last.from && isMoveWatched(last, evidence) ? nearer : undefined
    if (taker.isEmpty && lost !== last.lost && fallback !== undefined) return moveTo(fallback, last, 1, now)
    // The shed clients now get a pool that must not serve beside this one.
    if (!taker.isEmpty && !steps.includes(last.to)) return returnClients(last, now)
    return this.#compare(last, nearer, evidence)
  }

  #compare(last: ClientMove, nearer: Shed, evidence: ComparisonEvidence): ClientMove {
    const { own, lost, now } = evidence
    const move = last.lost === lost ? last : { ...last, backoffs: [], lost }
    const further = stepFurther(move, evidence)
    const isSettled = elapsedMs(move.at, now) >= evidence.settleMs
    const cost = this.#measure(move, isSettled, evidence)
    this.#addSamples(move, { further, nearer }, evidence)

    const isWorse = evidence.suspicion > Suspicion.none && own.isFailing && isMostlyFull(this.#leaving, own)
    if (isWorse && move.to < Shed.all && evidence.mayLeave()) return moveTo(further, move, cost, now)
    if (move.to === Shed.none) return last
    if (isMostlyFull(this.#returning, evidence.taker)) return moveTo(nearer, move, cost, now)
    if (backoffAt(move, Shed.none, now) === undefined)
      return isSettled && evidence.hasRecovered ? { ...returnClients(move, now), isRecovery: true } : last
    // A fault that shows without clients is no overload. Probes will show its end, so the return needs no backoff.
    const backoffs = move.backoffs.filter(({ shed }) => shed !== Shed.none)
    return isWorse && move.to === Shed.all ? { ...move, serial: move.serial + 1, backoffs } : last
  }

  /**
   * Adds the new samples to the cumulative sums. Either side goes on failing for a while after clients were told to leave it. That is no
   * reason for a second step.
   */
  #addSamples(
    move: ClientMove,
    { further, nearer }: Record<'further' | 'nearer', Shed>,
    evidence: ComparisonEvidence,
  ): void {
    const { settleMs, now } = evidence
    const ageMs = elapsedMs(move.at, now)
    const hasLeft = move.to > move.from
    const away = backoffAt(move, further, now)
    const home = backoffAt(move, nearer, now)
    if (hasLeft || ageMs >= settleMs) this.#addReturning(costOfReturn(home, ageMs), evidence)
    if (hasLeft && ageMs < (move.to === Shed.all ? settleMs : STEP_MS)) return
    const hasVerdict = this.#takeVerdict(evidence)
    if (move.to === Shed.all) this.#addLeaving(0, false, evidence)
    else this.#addLeaving((away?.cost ?? 0) / (1 - move.to), hasVerdict, evidence)
  }

  #restart({ serial }: ClientMove): void {
    this.#serial = serial
    this.#fallback = undefined
    this.#stay = { lostMs: 0, ms: 0 }
    this.#leaving.clear()
    this.#returning.clear()
  }

  /** Returns what the present state costs. Loads are unknown, so a busy substitute is taken to have as many clients as this place. */
  #measure({ to }: ClientMove, isSettled: boolean, { own, taker, isTakerBusy, now }: ComparisonEvidence): number {
    const share = (1 - to) * own.share + (to === Shed.none ? 0 : (to + Number(isTakerBusy)) * taker.share)
    const ms = isSettled ? elapsedMs(this.#at ?? now, now) : 0
    this.#at = now
    this.#stay = { lostMs: this.#stay.lostMs + share * ms, ms: this.#stay.ms + ms }
    return (this.#stay.lostMs + share * PRESENT_MS) / (this.#stay.ms + PRESENT_MS)
  }

  /**
   * Whether a new verdict of the scores is reason to move. A score is a cumulative sum too, without the substitute. So each new verdict is
   * proof enough once, while the place fails.
   */
  #takeVerdict({ own, suspicion }: ComparisonEvidence): boolean {
    const isNew = suspicion > this.#suspicion && own.isFailing && own.share > MARGIN
    if (isNew || suspicion < this.#suspicion) this.#suspicion = suspicion
    return isNew
  }

  #addLeaving(cost: number, hasVerdict: boolean, { own, substitute, isSubstituteSuspect }: ComparisonEvidence): void {
    for (const [vantage, { count, failures }] of own.byVantage) {
      const theirs = CLEARLY * shareAt(substitute, vantage)
      const isProven = hasVerdict && cost < MARGIN && !isSubstituteSuspect && theirs <= own.share
      add(this.#leaving, vantage, isProven ? SUM_MAX : failures - count * (MARGIN + theirs + cost))
    }
  }

  #addReturning(cost: number, { own, taker, isTakerBusy }: ComparisonEvidence): void {
    for (const [vantage, { count, failures }] of taker.byVantage) {
      const atHome = Math.max(cost + MARGIN / 2, shareAt(own, vantage))
      add(this.#returning, vantage, (isTakerBusy ? 2 : 1) * failures - count * atHome)
    }
  }
}

/** How much the failure scores speak against a pool or machine: not at all, by quick samples, or by regular probes. */
export const Suspicion = { none: 0, early: 1, confirmed: 2 } as const
/** One of the values of `Suspicion`. */
export type Suspicion = (typeof Suspicion)[keyof typeof Suspicion]

/** The evidence about a pool or machine and its substitute, at one step of an `OutlierComparison`. */
export interface ComparisonEvidence extends Pick<ClientMove, 'lost'> {
  readonly suspicion: Suspicion
  readonly hasRecovered: boolean
  readonly own: SampleSummary
  /** Where its clients would end up, and where those are that have left. These differ while a neighbour fails too. */
  readonly substitute: SampleSummary
  readonly taker: SampleSummary
  readonly isSubstituteSuspect: boolean
  /** Whether the taker has clients of its own, which its overload harms too. */
  readonly isTakerBusy: boolean
  readonly mayLeave: () => boolean
  /** The states that the place can have, in order. */
  readonly steps: readonly Shed[]
  /** After this time, most clients have followed a move. */
  readonly settleMs: number
  readonly now: LivedTime
}

/** Whether the last move of clients is so recent that the opposite one would count as taking it back. */
export function isRecentMove({ at }: ClientMove, now: LivedTime): boolean {
  return elapsedMs(at, now) < RECENT_MS
}

/** Whether a move is so fresh that it is the likely cause of new failures. */
export function isMoveWatched(
  { at }: ClientMove,
  { settleMs, now }: Pick<ComparisonEvidence, 'settleMs' | 'now'>,
): boolean {
  return elapsedMs(at, now) < settleMs + WATCH_MS
}

/** Gives a pool or machine all its clients back, without judging whether the last move has helped. */
export function returnClients(move: ClientMove, now: LivedTime): ClientMove {
  return { ...move, serial: move.serial + 1, from: move.to, to: Shed.none, at: now, isRecovery: false }
}

/**
 * The next state in which more clients leave. Half of the clients go first. All go if regular probes have confirmed the fault, and a
 * relapse goes back to what has worked.
 */
function stepFurther(move: ClientMove, { steps, suspicion, now }: ComparisonEvidence): Shed {
  const isRelapse = move.isRecovery && isRecentMove(move, now)
  const aim = isRelapse ? move.from : suspicion === Suspicion.confirmed ? Shed.all : Shed.half
  const further = steps.filter((step) => step > move.to)
  const barred = further.findIndex((step) => step > aim || (rememberedBackoff(move, step, now)?.cost ?? 0) > MARGIN)
  return barred < 0 ? Shed.all : further[Math.max(0, barred - 1)]!
}

function moveTo(to: Shed, last: ClientMove, cost: number, now: LivedTime): ClientMove {
  const move = { ...returnClients(last, now), to }
  const leaves = to > last.to
  const hadLeft = last.to > last.from
  if (!isRecentMove(last, now) || leaves === hadLeft) return move
  const strikes = 1 + (rememberedBackoff(last, last.to, now)?.strikes ?? 0)
  // A substitute that has failed once may only have restarted, so it soon gets a second chance.
  const round = strikes - (to < last.to ? 2 : 1)
  const until = addMs(now, round < 0 ? RETRY_MS : Math.min(BACKOFF_MAX_MS, BACKOFF_MS * 3 ** round))
  const others = last.backoffs.filter(({ shed }) => shed !== last.to)
  return { ...move, backoffs: [...others, { shed: last.to, cost, strikes, until }] }
}

/**
 * The expected cost of sending the clients back. A relapse may be only another burst, which must not keep the clients at a failing
 * substitute. So its cost counts from the second one, and fades. The worse the substitute does, the sooner the clients try their own place
 * again.
 */
function costOfReturn(backoff: Backoff | undefined, awayMs: number): number {
  return backoff !== undefined && backoff.strikes > 1 ? backoff.cost / (1 + awayMs / HALVED_MS) : 0
}

/** The backoff of a state, also one that has ended. A backoff is remembered for an hour after its end, so that the next one is longer. */
function rememberedBackoff(move: ClientMove, shed: Shed, now: LivedTime): Backoff | undefined {
  return backoffAt(move, shed, addMs(now, -BACKOFF_MAX_MS))
}

/** The share of failed samples at a vantage. The two sides may have different vantages, as private addresses do. */
function shareAt({ byVantage, share, isEmpty }: SampleSummary, vantage: string): number {
  return isEmpty ? 1 : (byVantage.get(vantage)?.share ?? share)
}

function add(sums: Map<string, number>, vantage: string, points: number): void {
  sums.set(vantage, Math.max(0, Math.min(SUM_MAX, (sums.get(vantage) ?? 0) + points)))
}

function isMostlyFull(sums: ReadonlyMap<string, number>, { byVantage }: SampleSummary): boolean {
  return (
    2 *
      byVantage
        .keys()
        .filter((vantage) => (sums.get(vantage) ?? 0) >= FULL)
        .toArray().length >
    byVantage.size
  )
}

/** The share of failures below which a score decays. Each probe counts this much in favour of staying. */
export const MARGIN: number = 1 / PASSES_FOR_A_FAILURE
/** A place must fail so many times as often as its substitute, which may get worse with more clients. */
const CLEARLY = 3
/**
 * The cumulative sum at which a vantage is for a move, in failed probes. The little room above it is used up soon after a fault has ended.
 */
const FULL = 2.5
const SUM_MAX = 3.5
/** In the cost of a state, the present share weighs as much as a stay of this length. */
const PRESENT_MS = 10_000
/**
 * The time after which the cost of a relapse has halved. It is six times as long as a failed try takes, so that such tries add little to
 * the loss.
 */
const HALVED_MS = 180_000
const STEP_MS = 8000
const WATCH_MS = 45_000
const RECENT_MS = 600_000
const RETRY_MS = 20_000
const BACKOFF_MS = 300_000
const BACKOFF_MAX_MS = 3_600_000

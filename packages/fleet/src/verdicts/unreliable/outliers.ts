import type { Endpoint } from '@windrose/steering'
import { addMs } from '@windrose/system'
import { rampLengthMs } from '../endpoint-cell.ts'
import { episodeOf } from '../records/endpoint-record.ts'
import { ejectedUntil, Shed } from '../records/move.ts'
import { isOpen } from '../records/pool-record.ts'
import { Comparison, type Evidence, isRecent, isWatched, MARGIN, recall, Suspicion } from './comparison.ts'
import { suspicionOf } from './episodes.ts'
import type { Look } from './look.ts'
import { mayShare } from './overloads.ts'
import { isMost, keyOf, type Members } from './pool-grades.ts'
import { isSpared } from './spared-pools.ts'

/** Compares the suspect machines and pools of one evaluation with their substitutes, and writes the moves into their records. */
export class Outliers {
  /** The endpoints that need quick samples from all vantages. */
  readonly sampled: Set<Members> = new Set()
  readonly #look: Look
  readonly #comparisons = new Map<string, Comparison>()
  readonly #before: ReadonlyMap<string, Comparison> | undefined

  /** The comparisons of the look `before` go on. */
  constructor(look: Look, before: Outliers | undefined) {
    this.#look = look
    this.#before = before === undefined ? undefined : before.#comparisons
  }

  /**
   * Compares the suspect machines of a pool. A machine's substitute is the rest of its pool. Returns the endpoints by which the pool is
   * judged.
   */
  compareMachines(members: Members): Members {
    const { index, records, grades, early, avoids, now } = this.#look
    const serving = grades.serving(members)
    const isBad = (one: Endpoint): boolean => avoids(one) && early(one, 'avoiding') === 'unreliable'
    const isAway = (one: Endpoint): boolean =>
      now < addMs(ejectedUntil(records.of(one).move), rampLengthMs(index.configuration.health.rampMs))
    const compared = serving.filter((one) => isBad(one) || isAway(one) || isRecent(records.of(one).move, now))
    if (compared.length > 0 && (members.length > 1 || compared.some(isAway)))
      this.#compareWithPool(compared, members, isBad, isAway)
    const away = serving.filter(isAway)
    const out = new Set(away.length > 0 && grades.canSpare(away) ? away : [])
    // One that is down or drained keeps its place, so that it does not return for a moment when it is up again.
    for (const one of serving) records.of(one).isLeftOut = out.has(one)
    // If most are bad, the pool is. Leaving some of them out would hide that.
    return isMost(serving, isBad) ? serving : serving.filter((one) => !out.has(one))
  }

  #compareWithPool(compared: Members, members: Members, isBad: Test, isAway: Test): void {
    const { records, grades, early, confirmed, read } = this.#look
    const serving = grades.serving(members)
    const away = serving.filter(isAway)
    const rest = serving.filter((one) => !isAway(one))
    // Several machines may be bad at once, and must not keep each other in the answers.
    const shares = new Map(rest.map((one) => [one, read([one]).share]))
    const better = rest.toSorted((a, b) => shares.get(a)! - shares.get(b)!).slice(0, Math.ceil(serving.length / 2))
    const common = { substitute: read(better), taker: read(rest), isSubstituteSuspect: better.some(isBad) }
    for (const one of compared) {
      const isConfirmed = confirmed(one, 'avoiding') === 'unreliable'
      this.#compare(one.id, [one], rest, {
        ...common,
        suspicion: isBad(one) ? (isConfirmed ? Suspicion.confirmed : Suspicion.early) : Suspicion.none,
        hasRecovered: ['clean', 'reliable'].includes(early(one, 'avoiding')),
        lost: `${members.length - serving.length}`,
        isTakerBusy: true,
        mayLeave: () => !isMost(serving, isBad) && grades.canSpare([...away.filter((other) => other !== one), one]),
        steps: WHOLE,
      })
      if (records.of(one).move.to === Shed.all && !away.includes(one)) away.push(one)
    }
  }

  /** Compares a pool with its substitutes, to which steering sends its clients. Returns them. */
  comparePool(members: Members, judged: Members, isSharing: boolean): readonly Members[] {
    const { index, records, grades, moves, early, avoids, read } = this.#look
    const suspicionAt = ([first]: Members): Suspicion => suspicionOf(episodeOf(records.of(first!)))
    const answeredBy = (pools: readonly Members[]): Members =>
      pools.flatMap((one) => grades.serving(one)).filter((one) => !records.of(one).isLeftOut)
    const others = grades.alternatives(members).flat()
    const takers = moves.findRefuges([members], others)
    // Two bad pools may be each other's substitute, and must not keep each other from leaving for a third.
    const doubtful = others.filter((one) => one.some(avoids) && !grades.isClean(answeredBy([one])))
    const beyond = doubtful.length === 0 ? [] : moves.findRefuges([members, ...doubtful], others)
    const substitutes = beyond.length > 0 ? beyond : takers
    const suspicion = suspicionAt(members)
    const isTakerBusy = takers.length > 0 && takers.every((one) => moves.canShare(members, one))
    // Nothing takes a manual failover back, so it needs more proof.
    const { manualFailback } = index.configuration.endpoints[members[0]!.index]!
    const isCertain = suspicion === Suspicion.confirmed && substitutes.every((one) => grades.isClean(answeredBy([one])))
    // The pool itself counts too, so that a deploy or a manual failback ends its backoff.
    const isEjected = (one: Members): boolean => one !== members && records.moveOf(keyOf(one[0]!))!.to === Shed.all
    const lost = [members, ...grades.siblings(members)].filter(
      (one) => grades.isLost(one) || grades.isHeld(one) || isEjected(one),
    )
    const taking = grades.isHeld(members) ? [] : answeredBy(takers)
    this.#compare(keyOf(members[0]!), judged.length > 0 ? judged : members, taking, {
      suspicion,
      hasRecovered:
        suspicion === Suspicion.none && grades.hasRecovered(members, judged, (one) => early(one, 'avoiding')),
      substitute: read(answeredBy(substitutes)),
      taker: read(taking),
      // One whose check only notes failures counts too. It has no quick samples, so its present share is often 0 by chance.
      isSubstituteSuspect: substitutes.some(([first]) => isOpen(episodeOf(records.of(first!)))),
      lost: lost.map(([first]) => records.of(first!).pool.site).join(),
      isTakerBusy,
      mayLeave: () =>
        substitutes.length > 0 && (isCertain || !manualFailback) && !isSpared(members, takers, this.#look),
      steps: isTakerBusy && !isSharing && mayShare(members, this.#look) ? Object.values(Shed) : WHOLE,
    })
    return takers
  }

  #compare(key: string, place: Members, taking: Members, known: Omit<Evidence, 'own' | 'settleMs' | 'now'>): void {
    const { records, grades, avoids, read, now } = this.#look
    const last = records.moveOf(key)!
    if (!place.some(avoids) || grades.isPinned(place)) {
      if (last.to !== Shed.none) records.setMove(key, recall(last, now))
      return
    }
    const comparison = this.#before?.get(key) ?? new Comparison()
    this.#comparisons.set(key, comparison)
    const own = read(place)
    const settleMs = Math.max(SETTLE_MIN_MS, grades.ttlMs(place) / 2)
    const move = comparison.step(last, { ...known, own, settleMs, now })
    if (move !== last) records.setMove(key, move)
    // Quick samples can trip a rate limit. So they last only a short time, and a substitute gets none unless it fails by itself.
    if (!isWatched(move, { settleMs, now })) return
    if (move.to < Shed.all && own.share > MARGIN / 2) this.sampled.add(place)
    if (move.to > Shed.none && known.taker.share > MARGIN / 2) this.sampled.add(place).add(taking)
  }
}

type Test = (endpoint: Endpoint) => boolean

const WHOLE = [Shed.none, Shed.all]
/** The scores that have made another server move take this long to arrive. */
const SETTLE_MIN_MS = 15_000

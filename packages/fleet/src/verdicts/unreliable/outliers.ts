import type { Endpoint } from '@windrose/steering'
import { addMs } from '@windrose/system'
import { rampLengthMs } from '../endpoint-cell.ts'
import { episodeOf } from '../records/endpoint-record.ts'
import { ejectedUntil, Shed } from '../records/move.ts'
import { isEpisodeOpen } from '../records/pool-record.ts'
import {
  type ComparisonEvidence,
  isMoveWatched,
  isRecentMove,
  MARGIN,
  OutlierComparison,
  returnClients,
  Suspicion,
} from './comparison.ts'
import { suspicionOf } from './episodes.ts'
import { mayShare } from './overloads.ts'
import { isMostWeight, type PoolEndpoints, poolFamilyKey } from './pool-grades.ts'
import type { ScoringContext } from './scoring-context.ts'
import { isSpared } from './spared-pools.ts'

/** Compares the suspect machines and pools of one evaluation with their substitutes, and writes the moves into their records. */
export class Outliers {
  /** The endpoints that need quick samples from all vantages. */
  readonly sampled: Set<PoolEndpoints> = new Set()
  readonly #context: ScoringContext
  readonly #comparisons = new Map<string, OutlierComparison>()
  readonly #before: ReadonlyMap<string, OutlierComparison> | undefined

  /** The comparisons of the look `before` go on. */
  constructor(context: ScoringContext, before: Outliers | undefined) {
    this.#context = context
    this.#before = before === undefined ? undefined : before.#comparisons
  }

  /**
   * Compares the suspect machines of a pool. A machine's substitute is the rest of its pool. Returns the endpoints by which the pool is
   * judged.
   */
  compareMachines(members: PoolEndpoints): PoolEndpoints {
    const { index, records, grades, early, avoids, now } = this.#context
    const serving = grades.serving(members)
    const isBad = (endpoint: Endpoint): boolean => avoids(endpoint) && early(endpoint, 'avoiding') === 'unreliable'
    const isAway = (endpoint: Endpoint): boolean =>
      now < addMs(ejectedUntil(records.of(endpoint).move), rampLengthMs(index.configuration.health.rampMs))
    const compared = serving.filter(
      (endpoint) => isBad(endpoint) || isAway(endpoint) || isRecentMove(records.of(endpoint).move, now),
    )
    if (compared.length > 0 && (members.length > 1 || compared.some(isAway)))
      this.#compareWithPool(compared, members, isBad, isAway)
    const away = serving.filter(isAway)
    const out = new Set(away.length > 0 && grades.canSpare(away) ? away : [])
    // One that is down or drained keeps its place, so that it does not return for a moment when it is up again.
    for (const endpoint of serving) records.of(endpoint).isLeftOut = out.has(endpoint)
    // If most are bad, the pool is. Leaving some of them out would hide that.
    return isMostWeight(serving, isBad) ? serving : serving.filter((endpoint) => !out.has(endpoint))
  }

  #compareWithPool(compared: PoolEndpoints, members: PoolEndpoints, isBad: Test, isAway: Test): void {
    const { records, grades, early, confirmed, read } = this.#context
    const serving = grades.serving(members)
    const away = serving.filter(isAway)
    const rest = serving.filter((endpoint) => !isAway(endpoint))
    // Several machines may be bad at once, and must not keep each other in the answers.
    const shares = new Map(rest.map((endpoint) => [endpoint, read([endpoint]).share]))
    const better = rest.toSorted((a, b) => shares.get(a)! - shares.get(b)!).slice(0, Math.ceil(serving.length / 2))
    const common = { substitute: read(better), taker: read(rest), isSubstituteSuspect: better.some(isBad) }
    for (const endpoint of compared) {
      const isConfirmed = confirmed(endpoint, 'avoiding') === 'unreliable'
      this.#compare(endpoint.id, [endpoint], rest, {
        ...common,
        suspicion: isBad(endpoint) ? (isConfirmed ? Suspicion.confirmed : Suspicion.early) : Suspicion.none,
        hasRecovered: ['clean', 'reliable'].includes(early(endpoint, 'avoiding')),
        lost: `${members.length - serving.length}`,
        isTakerBusy: true,
        mayLeave: () =>
          !isMostWeight(serving, isBad) && grades.canSpare([...away.filter((other) => other !== endpoint), endpoint]),
        steps: WHOLE,
      })
      if (records.of(endpoint).move.to === Shed.all && !away.includes(endpoint)) away.push(endpoint)
    }
  }

  /** Compares a pool with its substitutes, to which steering sends its clients. Returns them. */
  comparePool(members: PoolEndpoints, judged: PoolEndpoints, isSharing: boolean): readonly PoolEndpoints[] {
    const { index, records, grades, moves, early, avoids, read } = this.#context
    const suspicionAt = ([first]: PoolEndpoints): Suspicion => suspicionOf(episodeOf(records.of(first!)))
    const answeredBy = (pools: readonly PoolEndpoints[]): PoolEndpoints =>
      pools.flatMap((pool) => grades.serving(pool)).filter((endpoint) => !records.of(endpoint).isLeftOut)
    const others = grades.alternatives(members).flat()
    const takers = moves.findRefuges([members], others)
    // Two bad pools may be each other's substitute, and must not keep each other from leaving for a third.
    const doubtful = others.filter((pool) => pool.some(avoids) && !grades.isClean(answeredBy([pool])))
    const beyond = doubtful.length === 0 ? [] : moves.findRefuges([members, ...doubtful], others)
    const substitutes = beyond.length > 0 ? beyond : takers
    const suspicion = suspicionAt(members)
    const isTakerBusy = takers.length > 0 && takers.every((pool) => moves.canShare(members, pool))
    // Nothing takes a manual failover back, so it needs more proof.
    const { manualFailback } = index.configuration.endpoints[members[0]!.index]!
    const isCertain =
      suspicion === Suspicion.confirmed && substitutes.every((pool) => grades.isClean(answeredBy([pool])))
    // The pool itself counts too, so that a deploy or a manual failback ends its backoff.
    const isEjected = (pool: PoolEndpoints): boolean =>
      pool !== members && records.moveOf(poolFamilyKey(pool[0]!))!.to === Shed.all
    const lost = [members, ...grades.siblings(members)].filter(
      (pool) => grades.isLost(pool) || grades.isHeld(pool) || isEjected(pool),
    )
    const taking = grades.isHeld(members) ? [] : answeredBy(takers)
    this.#compare(poolFamilyKey(members[0]!), judged.length > 0 ? judged : members, taking, {
      suspicion,
      hasRecovered:
        suspicion === Suspicion.none && grades.hasRecovered(members, judged, (endpoint) => early(endpoint, 'avoiding')),
      substitute: read(answeredBy(substitutes)),
      taker: read(taking),
      // One whose check only notes failures counts too. It has no quick samples, so its present share is often 0 by chance.
      isSubstituteSuspect: substitutes.some(([first]) => isEpisodeOpen(episodeOf(records.of(first!)))),
      lost: lost.map(([first]) => records.of(first!).pool.site).join(),
      isTakerBusy,
      mayLeave: () =>
        substitutes.length > 0 && (isCertain || !manualFailback) && !isSpared(members, takers, this.#context),
      steps: isTakerBusy && !isSharing && mayShare(members, this.#context) ? Object.values(Shed) : WHOLE,
    })
    return takers
  }

  #compare(
    key: string,
    place: PoolEndpoints,
    taking: PoolEndpoints,
    known: Omit<ComparisonEvidence, 'own' | 'settleMs' | 'now'>,
  ): void {
    const { records, grades, avoids, read, now } = this.#context
    const last = records.moveOf(key)!
    if (!place.some(avoids) || grades.isPinned(place)) {
      if (last.to !== Shed.none) records.setMove(key, returnClients(last, now))
      return
    }
    const comparison = this.#before?.get(key) ?? new OutlierComparison()
    this.#comparisons.set(key, comparison)
    const own = read(place)
    const settleMs = Math.max(SETTLE_MIN_MS, grades.ttlMs(place) / 2)
    const move = comparison.step(last, { ...known, own, settleMs, now })
    if (move !== last) records.setMove(key, move)
    // Quick samples can trip a rate limit. So they last only a short time, and a substitute gets none unless it fails by itself.
    if (!isMoveWatched(move, { settleMs, now })) return
    if (move.to < Shed.all && own.share > MARGIN / 2) this.sampled.add(place)
    if (move.to > Shed.none && known.taker.share > MARGIN / 2) this.sampled.add(place).add(taking)
  }
}

type Test = (endpoint: Endpoint) => boolean

const WHOLE = [Shed.none, Shed.all]
/** The scores that have made another server move take this long to arrive. */
const SETTLE_MIN_MS = 15_000

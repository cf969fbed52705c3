import type { AddressFailure, Excuses } from './address-meter.ts'
import { CachedAnswers } from './cached-answers.ts'
import { type AnswerParts, EMPTY_ANSWER, type MeteredClient } from './client-answers.ts'
import { MINUTE_MS, type ShareTimer, smooth, stepShareTimer } from './share-timer.ts'

/** The addresses of a service that do not simply pass, by the ids of their endpoints. */
export interface DoubtfulAddresses {
  readonly failing: ReadonlyMap<string, AddressFailure>
  readonly unknown: readonly string[]
  /** They are dead, and `all_while_any_up` keeps them in the answers. */
  readonly kept: ReadonlySet<string>
}

/** The time of one step, on the clock of `FailedShares`. */
export interface MeterMoment {
  readonly now: number
  readonly elapsedMs: number
}

/** The time within which an address that leaves the answers again is in a crash loop. */
export const RELAPSE_MS: number = 10 * MINUTE_MS

/** Measures the share of failed requests of one group of clients, and times its page. */
export class ClientMeter {
  client: MeteredClient
  readonly caches: CachedAnswers
  timer: ShareTimer | undefined
  /** By endpoint: its part in the share of the last minutes. */
  readonly causes: Map<string, number> = new Map()
  /** The endpoints that have failed and left the answers. */
  readonly #falls = new Map<string, { readonly isFirst: boolean; readonly at: number; isOver: boolean }>()

  constructor(client: MeteredClient, answer: AnswerParts, timer: ShareTimer | undefined) {
    this.client = client
    this.caches = new CachedAnswers(answer)
    this.timer = timer
  }

  /** Returns the share that fails at each endpoint, or by EMPTY answers. Undefined if most requests go to unknown addresses. */
  step(
    { failing, unknown, kept }: DoubtfulAddresses,
    { now, elapsedMs }: MeterMoment,
  ): ReadonlyMap<string, number> | undefined {
    const lost = new Map<string, number>()
    const known = unknown.reduce((rest, id) => rest - this.caches.weightOf(id, now), 1)
    // An empty answer is either on purpose (EA7), or pages through A5.
    const empty = this.caches.weightOf(EMPTY_ANSWER, now)
    if (empty > 0) lost.set(EMPTY_ANSWER, empty)
    const paging = { share: 0, proof: 0, chanceMs: 0 }
    this.#age(failing, { now, elapsedMs })
    for (const [id, { failed, excuses }] of failing) {
      const weight = this.caches.weightOf(id, now)
      const share = failed * weight
      if (share === 0) continue
      lost.set(id, share / known)
      if (this.#isFailover(id, now, excuses) || kept.has(id)) continue
      paging.share += share
      // Four addresses get four times the probes of one, which halves the effect of chance.
      const chanceMs = excuses.chanceMs * Math.sqrt(weight)
      paging.proof += (share * elapsedMs) / Math.max(excuses.restartMs, chanceMs)
      paging.chanceMs = Math.max(paging.chanceMs, chanceMs)
      this.causes.set(id, (this.causes.get(id) ?? 0) + smooth(0, share, elapsedMs, CAUSES_MS))
    }
    // A lack of results is no repair.
    const isBlind = unknown.some((id) => this.causes.has(id) && this.caches.isAnswered(id))
    if (!this.timer?.isFiring || (known >= 0.5 && !isBlind)) this.timer = stepShareTimer(this.timer, paging, elapsedMs)
    return known >= 0.5 ? lost : undefined
  }

  /**
   * Whether the failures at an address are only the cost of a failover. Steering has done its part, and nobody can empty the caches. With a
   * long TTL, each failover would otherwise page.
   */
  #isFailover(id: string, now: number, { restartMs }: Excuses): boolean {
    if (this.caches.isAnswered(id)) return false
    const last = this.#falls.get(id)
    if (last !== undefined && !last.isOver) return last.isFirst
    // It has left for another reason, as under the drain of a deploy.
    if (!this.caches.hasLeftSince(id, now - restartMs)) return true
    this.#falls.set(id, { isFirst: last === undefined, at: now, isOver: false })
    return last === undefined
  }

  #age(failing: DoubtfulAddresses['failing'], { now, elapsedMs }: MeterMoment): void {
    for (const [id, fall] of this.#falls) {
      fall.isOver ||= this.caches.isAnswered(id) && !failing.has(id)
      if (now - fall.at > RELAPSE_MS) this.#falls.delete(id)
    }
    if (this.timer === undefined) this.causes.clear()
    const left = smooth(1, 0, elapsedMs, CAUSES_MS)
    for (const [id, share] of this.causes) {
      if (share * left < FADED) this.causes.delete(id)
      else this.causes.set(id, share * left)
    }
  }
}

const CAUSES_MS = 5 * MINUTE_MS
const FADED = 1e-7

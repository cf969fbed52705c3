import type { Override } from '@windrose/overrides'
import { elapsedMs, type LivedTime } from '@windrose/system'
import { type Alert, harmsIn, readTopic } from '../alert.ts'
import type { Harm } from '../harms.ts'
import type { OpenAlert, SharedPage } from '../sent-notices.ts'
import { AGREE_MS, FLAPPING_MS, type ToldHarms } from '../told-harms.ts'
import { claimsOf, neededClaims } from './claims.ts'
import { readPoolTests } from './weigh-news.ts'

/** A page that a receiver with `page_after` has got, from any server. */
export interface RecentPage {
  /** The name of its topic. */
  readonly topic: string
  readonly update: number
  /** The keys of its own news. It is open while one of them lasts, or a harm of its topic that shares it. */
  readonly own: readonly string[]
  readonly claims: ReadonlySet<string>
  /** When it was sent, in epoch milliseconds. */
  readonly at: number
  /** When this process learnt of it, and when it was last open. */
  readonly knownAt: LivedTime
  openAt: LivedTime
  isOpen: boolean
}

/** The facts that `ClaimedHarms` reads at one moment. */
export interface SharingMoment {
  readonly now: LivedTime
  /** The same in epoch milliseconds. */
  readonly timeMs: number
  /** Those of all topics of a receiver with `page_after`, if this kind of alert shares pages. */
  readonly pages: readonly RecentPage[]
  readonly overrides: readonly Override[]
}

/** Tracks the pages of one topic, and those of its failures that need no page, because an open one already covers them. */
export class ClaimedHarms {
  readonly #harms: ToldHarms
  #recorded: readonly RecentPage[] = []
  #resolved: readonly RecentPage[] = []
  /** By the key of a harm. */
  readonly #pageOf = new Map<string, RecentPage>()
  /** The keys of the harms that have lasted longer than the page of another site. They have not returned. */
  readonly #outlasting = new Set<string>()

  constructor(harms: ToldHarms) {
    this.#harms = harms
  }

  has(key: string): boolean {
    return this.#pageOf.has(key)
  }

  pageOf(key: string): RecentPage | undefined {
    return this.#pageOf.get(key)
  }

  /** The alerts of this topic, each also with the harms that share it. */
  extend(alerts: readonly OpenAlert[]): readonly OpenAlert[] {
    const shared = this.#keysByPage()
    return alerts.map((alert) => {
      const keys = shared.get(this.#recorded.find(({ update }) => update === alert.update))
      return keys === undefined ? alert : { ...alert, harms: [alert.harms, ...keys].join(' ') }
    })
  }

  /** `recorded` are the pages that the ledger has for this topic. Returns them, and those that were resolved lately. */
  readPages(topic: string, recorded: readonly SharedPage[], now: LivedTime): readonly RecentPage[] {
    const present = recorded.map(
      (page) => this.#recorded.find(({ at }) => at === page.at) ?? readPage(topic, page, now),
    )
    // A harm may change its key, as when an unreliable pool dies.
    const shared = this.#keysByPage()
    const lasts = (key: string): boolean => this.#harms.lasts(key)
    for (const page of [...this.#recorded, ...present]) {
      page.isOpen = present.includes(page) && (page.own.some(lasts) || shared.get(page)?.some(lasts) === true)
      if (page.isOpen) page.openAt = now
    }
    this.#resolved = [...this.#resolved, ...this.#recorded].filter(
      (page) => !present.includes(page) && elapsedMs(page.openAt, now) < FLAPPING_MS,
    )
    this.#recorded = present
    return [...present, ...this.#resolved]
  }

  /** Call it after the harms have seen the alert. */
  see(alert: Alert, moment: SharingMoment): void {
    const { pages, now, overrides } = moment
    if (pages.length + this.#pageOf.size + this.#outlasting.size === 0) return
    const present = Map.groupBy(
      harmsIn(alert).filter(({ isOver }) => !isOver),
      ({ key }) => key,
    )
    const { isHeld } = readPoolTests(alert, overrides)
    const fits = (key: string, page: RecentPage): boolean =>
      present
        .get(key)
        ?.every(
          (harm) =>
            neededClaims(alert, harm).every((claim) => page.claims.has(claim)) &&
            this.#isInTime(harm, page, moment) &&
            !isHeld(harm),
        ) === true

    for (const [key, page] of this.#pageOf) {
      // The harms of one fault end a little apart.
      const hasEnded = elapsedMs(page.openAt, now) > AGREE_MS
      if (!hasEnded && fits(key, page)) continue
      if (hasEnded && readTopic(page.topic)?.kind === 'site_down') this.#outlasting.add(key)
      this.#pageOf.delete(key)
      this.#harms.unshare(key)
    }
    for (const key of this.#outlasting) if (!present.has(key)) this.#outlasting.delete(key)
    // A site's page that is open only because one service flaps does not stand for the others, which have recovered.
    const stale = new Set(
      this.#recorded.filter(
        ({ own }) => own.some((key) => this.#harms.lasts(key)) && !own.some((key) => this.#harms.isKnown(key)),
      ),
    )
    const flapping = new Set(harmsIn(alert).flatMap(({ key, service }) => (this.#harms.lasts(key) ? service : [])))
    const isStale = (page: RecentPage, { service }: Harm): boolean => stale.has(page) && !flapping.has(service)
    for (const [key, same] of Map.groupBy(this.#harms.news, (harm) => harm.key)) {
      const page = pages.find((recent) => recent.isOpen && fits(key, recent) && !isStale(recent, same[0]!))
      if (page !== undefined) this.#pageOf.set(key, page)
      else if (!this.#outlasting.has(key) && same.some((harm) => hasReturned(alert, harm, moment)))
        this.#harms.markReturned(key)
    }
    this.#harms.share(this.#pageOf)
  }

  /** These harms have got a notice of their own. */
  release(keys: readonly string[]): void {
    for (const key of keys) this.#pageOf.delete(key)
  }

  /**
   * A page has named the harm that was there when it was sent. For harm that begins later it stands only for a while, or it could hide
   * an outage for as long as it is open. Of the two clocks, one survives a restart, and the other a wrong time.
   */
  #isInTime(harm: Harm, { at, knownAt }: RecentPage, { now, timeMs }: SharingMoment): boolean {
    const since = this.#harms.presentSince(harm.key)
    const lastedMs = elapsedMs(since, now)
    const afterPageMs = Math.max(elapsedMs(knownAt, since), (harm.seenAt ?? timeMs - lastedMs) - at)
    if (afterPageMs < TOGETHER_MS) return true
    return afterPageMs + lastedMs < FLAPPING_MS && (harm.kind !== 'no_address' || lastedMs < OUTAGE_MS)
  }

  #keysByPage(): ReadonlyMap<RecentPage | undefined, readonly string[]> {
    return Map.groupBy(this.#pageOf.keys(), (key) => this.#pageOf.get(key))
  }
}

function readPage(topic: string, { update, at, own, claims }: SharedPage, now: LivedTime): RecentPage {
  return {
    topic,
    update,
    at,
    own: own.split(' '),
    claims: new Set(claims.split(' ')),
    knownAt: now,
    openAt: now,
    isOpen: true,
  }
}

/** Whether harm has begun again after a page about it was over. Its next page then stays open, so that there is no third. */
function hasReturned(about: Alert, harm: Harm, { pages, now }: SharingMoment): boolean {
  return pages.some(({ isOpen, openAt, claims }) => {
    const overMs = elapsedMs(openAt, now)
    if (isOpen || overMs >= FLAPPING_MS) return false
    // A pool that half works may lose its last address now and then.
    const own = overMs < 2 * AGREE_MS ? claimsOf({ about, harm, isFlapping: false }) : neededClaims(about, harm)
    return own.some((claim) => claims.has(claim))
  })
}

/** Another server may see a harm so much later than the sender of the page. */
const TOGETHER_MS = 5000
/** Clients without an address for so long at a stretch have an outage, and no wobble. */
const OUTAGE_MS = 120_000

import { elapsedMs, type LivedTime } from '@windrose/health'
import { groupBy } from '@windrose/system'
import { type Alert, readTopic } from '../alert.ts'
import type { Harm } from '../harms.ts'
import type { OpenAlert, SharedPage } from '../sent-notices.ts'
import { AGREE_MS, FLAPPING_MS, type ToldHarms } from '../told-harms.ts'
import { claimOf, claimsOf } from './claims.ts'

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

/** The pages of one topic, and those of its harms that need no page, because an open one has claimed them. */
export class SharedHarms {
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
    return alerts.map((one) => {
      const page = this.#recorded.find(({ update }) => update === one.update)
      const keys = [...this.#pageOf].flatMap(([key, shared]) => (shared === page ? key : []))
      return keys.length === 0 ? one : { ...one, harms: [one.harms, ...keys].join(' ') }
    })
  }

  /** `recorded` are the pages that the ledger has for this topic. Returns them, and those that were resolved lately. */
  readPages(topic: string, recorded: readonly SharedPage[], now: LivedTime): readonly RecentPage[] {
    const present = recorded.map(({ update, at, own, claims }): RecentPage => {
      const known = this.#recorded.find((one) => one.update === update)
      return (
        known ?? {
          topic,
          update,
          at,
          own: own.split(' '),
          claims: new Set(claims.split(' ')),
          knownAt: now,
          openAt: now,
          isOpen: true,
        }
      )
    })
    // A harm may change its key, as when an unreliable pool dies.
    const shared = groupBy(this.#pageOf.keys(), (key) => this.#pageOf.get(key))
    for (const page of [...this.#recorded, ...present]) {
      page.isOpen =
        present.includes(page) && [...page.own, ...(shared.get(page) ?? [])].some((key) => this.#harms.lasts(key))
      if (page.isOpen) page.openAt = now
    }
    this.#resolved = [...this.#resolved, ...this.#recorded].filter(
      (page) => !present.includes(page) && elapsedMs(page.openAt, now) < FLAPPING_MS,
    )
    this.#recorded = present
    return [...present, ...this.#resolved]
  }

  /** Call it after the harms have seen the alert. `pages` are those of all topics. */
  see(alert: Alert, { pages, now, timeMs }: { pages: readonly RecentPage[]; now: LivedTime; timeMs: number }): void {
    for (const [key, { openAt, topic }] of this.#pageOf) {
      // The harms of one fault end a little apart.
      if (this.#harms.lasts(key) && elapsedMs(openAt, now) <= AGREE_MS) continue
      if (this.#harms.isKnown(key) && readTopic(topic)?.kind === 'site_down') this.#outlasting.add(key)
      this.#pageOf.delete(key)
      this.#harms.unshare(key)
    }
    for (const key of this.#outlasting) if (!this.#harms.isPresent(key)) this.#outlasting.delete(key)
    const recent = pages.filter(({ openAt }) => elapsedMs(openAt, now) < FLAPPING_MS)
    if (recent.length === 0) return
    // Harm that begins long after a page has a cause of its own. One test survives a wrong clock, and the other a restart.
    const open = recent.filter(({ isOpen, knownAt }) => isOpen && elapsedMs(knownAt, now) < FLAPPING_MS)
    const claimed: string[] = []
    for (const [key, same] of groupBy(this.#harms.news, (harm) => harm.key)) {
      const page = open.find(({ at, claims }) =>
        same.every((harm) => (harm.seenAt ?? timeMs) - at < FLAPPING_MS && claims.has(claimOf(alert, harm))),
      )
      if (page !== undefined) {
        this.#pageOf.set(key, page)
        claimed.push(key)
      } else if (!this.#outlasting.has(key) && this.#hasReturned(alert, same, recent)) this.#harms.markReturned(key)
    }
    this.#harms.share(claimed, now)
  }

  /** Whether harm has begun again after a page about it was over. Its next page then stays open, so that there is no third. */
  #hasReturned(about: Alert, harms: readonly Harm[], pages: readonly RecentPage[]): boolean {
    const over = pages.filter(({ isOpen }) => !isOpen)
    const isClaimed = (claim: string): boolean => over.some(({ claims }) => claims.has(claim))
    return over.length > 0 && harms.some((harm) => claimsOf({ about, harm, isFlapping: false }).some(isClaimed))
  }

  /** These harms have got a notice of their own. */
  release(keys: readonly string[]): void {
    for (const key of keys) this.#pageOf.delete(key)
  }
}

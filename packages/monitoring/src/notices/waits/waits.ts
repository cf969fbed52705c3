import type { AlertKind } from '@windrose/api'
import { type NotifyTarget, receivesService } from '@windrose/config'
import type { Server } from '@windrose/core'
import type { LivedTime } from '@windrose/system'
import { serviceOfId } from '@windrose/text'
import { type Alert, harmsIn } from '../alert.ts'
import type { AlertWatch } from '../alert-watch.ts'
import { type Harm, hasNoAddress } from '../harms.ts'
import { type NewHarm, type NoticeSender, whenSure } from '../send-now.ts'
import type { SentNotice } from '../sent-notices.ts'
import type { Topic } from '../topic.ts'
import type { RecentPage } from './claimed-harms.ts'
import type { Mention, PageSharing } from './compose-shared.ts'
import { listHeld, type WeighedNews, weighNews } from './weigh-news.ts'

/** One topic at one receiver. */
interface Channel {
  readonly target: NotifyTarget
  readonly name: string
  readonly about: Pick<Alert, 'kind'>
  readonly topic: Topic
  readonly siblings: ReadonlyMap<string, Topic>
  readonly sent: SentNotice | undefined
  readonly sender: NoticeSender
}

/**
 * Holds back the pages to a receiver until a failure has lasted for its `page_after`, and merges those with one cause (A13). Receivers
 * without that key get theirs at once.
 */
export class Waits {
  readonly #server: Pick<Server, 'served' | 'fleet'>
  readonly #alerts: AlertWatch

  constructor(server: Pick<Server, 'served' | 'fleet'>, alerts: AlertWatch) {
    this.#server = server
    this.#alerts = alerts
  }

  /** Adds the time from which the news of a channel may be sent. */
  delay(channel: Channel, harm: NewHarm): NewHarm {
    const weighed = this.#weigh(channel)
    if (weighed === undefined) return harm
    if (weighed.held.length === 0)
      return { ...harm, dueAt: channel.sender.now - weighed.lastedMs + pageAfterOf(channel.target, channel.about.kind) }
    // The wait for failback is the evidence, also if the verdict has changed since.
    const { grounds, since } = harm
    return { ...harm, dueAt: since, grounds: grounds.kind === 'outdated' ? { ...grounds, kind: 'agreed' } : grounds }
  }

  /** A pool may recover just after its clients have left for good. Its topic then keeps the last view until the page is sent. */
  keepsView(channel: Channel, next: Alert | undefined): boolean {
    const { held = [] } = this.#weigh(channel) ?? {}
    if (next === undefined || held.length === 0) return false
    const present = new Set(harmsIn(next).flatMap(({ service, isOver }) => (isOver ? [] : service)))
    // A server that was away may return to an outage that another has paged and resolved.
    const resolvedAt = channel.sent?.status === 'up' ? channel.sent.at : 0
    return held.some(({ service, seenAt = 0 }) => !present.has(service) && seenAt > resolvedAt)
  }

  /** Whether the page of another topic may name the news of a channel: one that is on its way, or one about worse harm. */
  givesWay(channel: Channel): boolean {
    const weighed = this.#weigh(channel)
    if (weighed === undefined) return false
    if (channel.siblings.values().some(({ isSharing }) => isSharing)) return true
    if (weighed.held.length > 0 || hasNoAddress(channel.topic.harms.news)) return false
    return (
      this.#findMentions(channel, ({ harms, failures }) =>
        failures === 0 && hasNoAddress(harms.news) ? harms.news : [],
      ).length > 0
    )
  }

  /** Undefined if the channel shares no pages. */
  findSharing(channel: Channel, isNews: boolean): PageSharing | undefined {
    const { target, name, about } = channel
    if (!sharesPages(target, about.kind)) return undefined
    const shared = this.#findMentions(channel, ({ shared }, alert) =>
      harmsIn(alert).filter(({ key, isOver }) => !isOver && shared.pageOf(key)?.topic === name),
    )
    if (!isNews) return { weighed: undefined, held: [], waiting: [], shared, suspects: [] }
    const { configuration } = this.#server.served.current.compiled
    const isWorst = hasNoAddress(channel.topic.harms.news)
    return {
      weighed: this.#weigh(channel),
      held: listHeld(channel.topic.alert, this.#server.fleet.overrides.inForce),
      // A page begins with its worst harm, so it stands for none that is worse (A2).
      waiting: this.#findMentions(channel, ({ harms: { news } }) => (isWorst || !hasNoAddress(news) ? news : [])),
      shared,
      suspects: this.#alerts.listSuspects().filter((pool) => receivesService(target, serviceOfId(pool), configuration)),
    }
  }

  /** A page names the harms of another topic only if this server could send them now, but for the wait. */
  #findMentions(
    { target, topic: own, siblings, sender }: Channel,
    choose: (topic: Topic, alert: Alert) => readonly Harm[],
  ): readonly Mention[] {
    return [...siblings.values()].flatMap((topic) => {
      const { alert } = topic
      if (topic === own || alert === undefined || pageAfterOf(target, alert.kind) === 0) return []
      const harms = choose(topic, alert)
      if (harms.length === 0 || (sender.isInMinority && alert.kind === 'site_down')) return []
      const grounds = this.#alerts.groundsOf(alert, harms)
      return sender.now < whenSure(grounds, sender) ? [] : { topic, alert, harms, seenFrom: grounds.seenFrom }
    })
  }

  /** Undefined unless the channel waits, and has news. */
  #weigh({ target, about, topic, sent }: Channel): WeighedNews | undefined {
    const { alert, harms } = topic
    if (alert === undefined || harms.news.length === 0 || pageAfterOf(target, about.kind) === 0) return undefined
    return weighNews(
      alert,
      harms,
      this.#server.fleet.overrides.inForce,
      topic.isOpen(sent) ? sent.pages?.at(-1)?.at : undefined,
    )
  }
}

/** For how many milliseconds a harm of this kind must have lasted. */
function pageAfterOf({ pageAfterMs = 0 }: NotifyTarget, kind: AlertKind): number {
  return kind === 'site_down' || kind === 'pool_unreliable' ? pageAfterMs : 0
}

/** Whether alerts of this kind share pages. The alarms do, although they have timers of their own. */
export function sharesPages(target: NotifyTarget, kind: AlertKind): boolean {
  const isAlarm = kind === 'answers_failing' || kind === 'requests_failing'
  return pageAfterOf(target, isAlarm ? 'site_down' : kind) > 0
}

/** The pages of a receiver that are open, or were lately. `sentOf` gives the last notice of a topic. */
export function findRecentPages(
  topics: ReadonlyMap<string, Topic>,
  sentOf: (name: string) => SentNotice | undefined,
  now: LivedTime,
): readonly RecentPage[] {
  return [...topics].flatMap(([name, topic]) => {
    const sent = sentOf(name)
    const recorded = (topic.isOpen(sent) && sent.pages) || []
    if (recorded.length > 0) topic.read(sent, now)
    return topic.shared.readPages(name, recorded, now)
  })
}

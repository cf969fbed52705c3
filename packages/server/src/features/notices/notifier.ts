import type { NotifyTarget } from '@windrose/config'
import { type Fleet, lacksContact, type SharedPart } from '@windrose/fleet'
import { Value } from '@windrose/system'
import { NoticeRefused } from '../../core/host.ts'
import type { Server } from '../../core/server.ts'
import type { Incident } from '../incidents/incident.ts'
import { joinIncidents } from '../incidents/join-incidents.ts'
import type { Page } from '../incidents/records/record.ts'
import { dashboardUrl } from '../status/dashboard-url.ts'
import { type Alert, type AlertWatch, topicOf } from './alert-watch.ts'
import { composeNotice, type NoticeContext } from './compose-notice.ts'
import { harmsOf } from './harms.ts'
import { viewOf } from './receiver-view.ts'
import {
  isAlertmanager,
  NAME_LENGTH,
  nameOf,
  printReceiver,
  printTarget,
  type Receivers,
} from './receivers/receivers.ts'
import { type Draft, sendNow } from './send-now.ts'
import { readSentNotices, type SentNotice, type SentNotices } from './sent-notices.ts'
import { statusOf, Topic } from './topic.ts'

/** A notice on its way to one receiver. */
interface Delivery {
  readonly target: NotifyTarget
  readonly key: string
  readonly topic: Topic
  readonly alert: Alert
  readonly seenFrom: readonly string[]
  readonly hasOldServer: boolean
  /** False for a repetition. */
  readonly isNews: boolean
}

/** What a notifier takes from other features, and gives to them. */
export interface Reporting {
  /** With a team, it speaks only of that team's services. */
  readonly headline: (team: string | undefined) => ReturnType<NoticeContext['headline']>
  /** The record of an incident, by the id that any server gave it. */
  readonly findIncident: (id: string) => Incident | undefined
  /** Gets each attempt to deliver news, with this server's id of the incident. */
  readonly onPage: (id: string, page: Page) => void
}

/**
 * Notifies people of incidents and problems. All servers watch. The first one by name sends a message; if none was sent within
 * half a minute, the next server does. So no message is lost with a site.
 *
 * Alertmanager merges what it gets and forgets it at a restart, so every server sends to it at once, and repeats.
 */
export class Notifier {
  /** The last notice of each topic at each receiver, from any server. */
  readonly sent: Value<SentNotices> = new Value({})
  readonly counts: { sent: number; failed: number } = { sent: 0, failed: 0 }
  readonly #server: Pick<Server, 'host' | 'served' | 'fleet' | 'log'>
  readonly #alerts: AlertWatch
  readonly #reporting: Reporting
  readonly #part: SharedPart<SentNotices>
  /** All waiting uses its `now`, which is monotonic. */
  readonly #clock: Fleet['clock']
  /** By the keys of `sent`. */
  readonly #topics = new Map<string, Topic>()
  readonly #receivers: Pick<Receivers, 'send'>
  readonly #sending = new Set<Promise<void>>()
  #isRecalling = false

  constructor(
    server: Pick<Server, 'host' | 'served' | 'fleet' | 'log'>,
    alerts: AlertWatch,
    reporting: Reporting,
    receivers: Pick<Receivers, 'send'>,
  ) {
    this.#receivers = receivers
    this.#server = server
    this.#alerts = alerts
    this.#reporting = reporting
    this.#part = server.fleet.parts.share('told', { read: readSentNotices })
    this.#clock = server.fleet.clock
  }

  /** Sends nothing until the notices of the previous process are known. */
  async recall(sent: Promise<SentNotices>): Promise<void> {
    this.#isRecalling = true
    this.learn(await sent)
    this.#isRecalling = false
  }

  /** Adds notices that were sent, also before a restart or by another server, and passes the list on to the other servers. */
  learn(sent: SentNotices, isFromPeer = false): void {
    const known = this.sent.current
    const newer = Object.entries(sent).filter(([key, { at }]) => at > (known[key]?.at ?? 0))
    if (newer.length === 0) return
    const taken = isFromPeer ? newer.map(([key, { isOwn: _, ...notice }]) => [key, notice] as const) : newer
    this.sent.set({ ...known, ...Object.fromEntries(taken) })
    this.#part.publish(this.sent.current, true)
  }

  /** Call it at every beat. The newest incident of each site must come first. */
  poll(incidents: readonly Incident[]): void {
    const clock = this.#clock
    const { configuration } = this.#server.served.current.compiled
    const { notify: targets } = configuration
    if (targets.length === 0 || this.#isRecalling) return
    const open = Object.entries(this.sent.current).filter(([, { status }]) => status === 'down')
    const topicsOf = (notices: typeof open): string[] => [
      ...new Set(notices.map(([key]) => key.slice(NAME_LENGTH + 1))),
    ]
    const [openTopics, ownTopics] = [topicsOf(open), topicsOf(open.filter(([, { isOwn }]) => isOwn))]
    const { alerts, sender, isSettled, hasOldServer } = this.#alerts.poll(incidents, openTopics, ownTopics)
    for (const { body } of this.#part.all()) this.learn(body, true)
    const byTopic = new Map(alerts.map((alert) => [topicOf(alert), alert]))
    const { now } = sender
    const moment = { now, isSettled, canSend: !lacksContact(sender.contact) }
    for (const target of targets) {
      for (const name of new Set([...byTopic.keys(), ...openTopics])) {
        const key = `${nameOf(target)}/${name}`
        const topic = this.#topics.get(key) ?? new Topic()
        this.#topics.set(key, topic)
        if (topic.isSending) continue
        const sent = this.sent.current[key]
        const seen = viewOf(target, byTopic.get(name), configuration, { followed: topic.alert?.incident, sent })
        const upAt = seen?.incident.upAt
        topic.see(seen, sent, { ...moment, isOld: upAt !== undefined && clock.timeMs() - upAt > RECENT_MS })
        if (topic.alert === undefined || now < topic.nextAt) continue
        const alert = topic.isHeldOpen
          ? { ...topic.alert, incident: { ...topic.alert.incident, upAt: undefined } }
          : topic.alert
        const sending = sendNow(this.#draft(target, topic, alert, sent, now), sender)
        if (sending === undefined) continue
        const { isNews, seenFrom = this.#alerts.seenFrom(alert) } = sending
        this.#track(this.#deliver({ target, key, topic, alert, seenFrom, hasOldServer, isNews }))
      }
    }
  }

  /** Resolves when the notices that are on their way have been accepted or refused. */
  async settled(): Promise<void> {
    await Promise.all(this.#sending)
  }

  #track(sending: Promise<void>): void {
    this.#sending.add(sending)
    void sending.finally(() => this.#sending.delete(sending))
  }

  #draft(target: NotifyTarget, topic: Topic, alert: Alert, sent: SentNotice | undefined, now: number): Draft {
    const { incident } = alert
    const [isMerged, isOver] = [isAlertmanager(target), incident.upAt !== undefined]
    // A server repeats only what it agrees with: otherwise one would fire the alert that another has just ended.
    const repeats = isMerged && sent?.status === statusOf(incident) && (!isOver || now - topic.endedAt < REPEAT_END_MS)
    const draft = {
      isAboutSender: alert.kind === 'cut_off',
      isMerged,
      needsRepetition: repeats && now >= topic.repeatsAt,
    }
    if (!topic.isPending) return { ...draft, change: undefined }
    if (isOver) return { ...draft, change: { kind: 'end', since: topic.endedAt } }
    const harm = {
      since: now - topic.harms.waitedMs,
      toldAt: topic.isOpen(sent) ? topic.toldAt : Number.NEGATIVE_INFINITY,
      hasMoves: incident.services.every((one) => one.moved !== undefined || one.now === 'over'),
      grounds: this.#alerts.groundsOf(alert, topic.harms.news),
    }
    return { ...draft, change: { kind: 'harm', ...harm } }
  }

  /**
   * An end must describe the incident whose id it has. That one may have begun before the incident that this server sees: the
   * server was away, or the site failed again before the end was sent.
   */
  #findEarlier(target: NotifyTarget, alert: Alert, sent: SentNotice | undefined): Incident | undefined {
    const { id, upAt, downAt } = alert.incident
    const incident =
      upAt === undefined || !sent?.id || sent.id === id ? undefined : this.#reporting.findIncident(sent.id)
    const { configuration } = this.#server.served.current.compiled
    const earlier = viewOf(target, incident && { ...alert, incident }, configuration, {
      followed: undefined,
      sent,
    })?.incident
    if (earlier === undefined || earlier.downAt >= downAt) return undefined
    // A record without an end does not show that all its services are up again.
    return { ...earlier, services: earlier.services.filter(({ now }) => earlier.upAt !== undefined || now === 'over') }
  }

  async #deliver(delivery: Delivery): Promise<void> {
    const { target, key, topic, alert, seenFrom, hasOldServer, isNews } = delivery
    const { served, log } = this.#server
    const clock = this.#clock
    const sent = this.sent.current[key]
    // An incident keeps the id of its first notice, whichever server sends the next.
    const first =
      sent !== undefined && (!isNews || alert.incident.upAt !== undefined || topic.isOpen(sent)) ? sent : undefined
    const earlier = this.#findEarlier(target, alert, first)
    const incident = earlier
      ? joinIncidents(earlier, alert.incident)
      : { ...alert.incident, id: first?.id ?? alert.incident.id }
    const hasReturned = earlier?.upAt !== undefined && earlier.upAt <= alert.incident.downAt
    // Other labels would make a second alert of the same incident.
    const hasOldLabels =
      isAlertmanager(target) &&
      alert.kind === 'site_down' &&
      (first === undefined ? hasOldServer : first.id === undefined)
    const { control, sites, notify } = served.current.compiled.configuration
    const present = harmsOf(alert.incident).filter(({ isOver }) => !isOver)
    const news = new Set(isNews ? topic.harms.news.map((harm) => harm.key) : [])
    const flapping = present.flatMap((harm) => (topic.harms.isFlapping(harm) ? harm.key : [])).join(' ')
    const context = {
      update: first === undefined ? 0 : (first.update ?? 0) + Number(news.size > 0),
      harms: present.map((harm) => {
        const { kind, service, clients } = harm
        return { kind, service, clients, isNew: news.has(harm.key), isFlapping: topic.harms.isFlapping(harm) }
      }),
      ...(hasReturned && { series: { first: earlier, last: alert.incident } }),
      seenFrom,
      link: `${dashboardUrl(control)}/#now`,
      titleOf: (site: string) => sites.find(({ name }) => name === site)?.title ?? site,
      headline: () => this.#reporting.headline(target.team),
    }
    const notice = composeNotice({ ...alert, incident }, context)
    const { status, text, update } = notice
    const fields = { target: printTarget(target), incident: incident.id, status }
    const receiver = printReceiver(target, notify)
    const record = (error: string | null): void =>
      this.#reporting.onPage(alert.incident.id, { at: clock.timeMs(), receiver, status, text, error })
    topic.isSending = true
    try {
      await this.#receivers.send(target, notice, hasOldLabels)
      topic.repeatsAt = clock.now() + REPEAT_MS
      topic.failures = 0
      if (!isNews) return
      record(null)
      // `at` is also the version of the entry: it must grow even if the clock of another server is ahead.
      const at = Math.max(clock.timeMs(), (this.sent.current[key]?.at ?? 0) + 1)
      const harms = present.map((harm) => harm.key).join(' ')
      this.learn({
        [key]: {
          status,
          at,
          harms,
          ...(flapping !== '' && { flapping }),
          update,
          isOwn: true,
          services: incident.services.length,
          ...(hasOldLabels ? {} : { id: incident.id }),
        },
      })
      this.counts.sent++
      log.info({ event: 'notification_sent', ...fields }, `notification sent to ${fields.target}: ${text}`)
    } catch (error) {
      const delayMs = retryDelay(delivery)
      // Every reader gets the report, and the words of a receiver may have a secret.
      if (isNews) record(error instanceof NoticeRefused ? error.summary : (error as Error).message)
      topic.failures++
      topic.nextAt = clock.now() + delayMs
      this.counts.failed++
      const isLast = delayMs === Number.POSITIVE_INFINITY
      const next = isLast ? 'giving up' : `retrying in ${delayMs / 1000} s`
      const message = `notification to ${fields.target} failed, ${next}: ${(error as Error).message}`
      log[isLast || topic.failures >= FAILURES_MAX ? 'error' : 'warn'](
        { event: 'notification_failed', ...fields },
        message,
      )
    } finally {
      topic.isSending = false
    }
  }
}

/** Milliseconds until the next attempt; Infinity to give up. */
function retryDelay({ target, topic, alert, isNews }: Delivery): number {
  // A later attempt would get through just when the network is repaired.
  if (isNews && alert.kind === 'cut_off' && alert.incident.upAt === undefined) return Number.POSITIVE_INFINITY
  const delayMs = FIRST_DELAY_MS * 2 ** topic.failures
  if (isAlertmanager(target) && (!isNews || alert.incident.upAt === undefined)) return Math.min(delayMs, REPEAT_MS)
  return Math.min(delayMs, LAST_DELAY_MS)
}

/** A server that was away reports an end that is older only if it has reported the start. */
const RECENT_MS = 600_000
const FIRST_DELAY_MS = 5000
const LAST_DELAY_MS = 160_000
/** From then on, a failure is logged as an error. */
const FAILURES_MAX = 7
const REPEAT_MS = 15_000
/** As Alertmanager asks of its clients. */
const REPEAT_END_MS = 300_000

import { KINDS } from '@windrose/api'
import type { Configuration, NotifyTarget } from '@windrose/config'
import type { Server } from '@windrose/core'
import { lacksContact } from '@windrose/fleet'
import type { Incident } from '../incidents/incident.ts'
import { type Alert, emptyIncident, type Finding, harmsIn, readTopic } from './alert.ts'
import type { AlertWatch } from './alert-watch.ts'
import { Courier, type Reporting } from './courier.ts'
import { ABANDONED_MS, Firing } from './firing.ts'
import { receiverFormatOf } from './formats/formats.ts'
import { NoticeLedger } from './ledger.ts'
import { harmKeysOf } from './open-alerts.ts'
import { followFindings, receiverViewOf, receivesFinding } from './receiver-view.ts'
import { type Receivers, receiverName } from './receivers/receivers.ts'
import { type NoticeDraft, type NoticeSender, sendNow } from './send-now.ts'
import type { OpenAlert, SentNotice, SentNotices } from './sent-notices.ts'
import { noticeStatusOf, Topic } from './topic.ts'
import type { RecentPage } from './waits/claimed-harms.ts'
import { findRecentPages, sharesPages, Waits } from './waits/waits.ts'

/** One topic at one receiver, at one moment. */
interface Channel {
  readonly target: NotifyTarget
  /** The name of the topic, and its key in the ledger. */
  readonly name: string
  readonly key: string
  readonly about: Pick<Alert, 'kind' | 'subject'>
  readonly topic: Topic
  /** All topics of the receiver. */
  readonly siblings: Map<string, Topic>
  readonly sent: SentNotice | undefined
  readonly pages: readonly RecentPage[]
  readonly sender: NoticeSender
}

/**
 * Notifies people of incidents and problems. All servers watch. The first one by name sends a message; if none was sent within
 * half a minute, the next server does. So no message is lost with a site. A mail may take longer, so its sender tells the others to wait.
 *
 * Alertmanager merges what it gets and forgets it at a restart, so every server sends to it at once, and repeats. With
 * `page_after`, they take turns for new harm there too.
 */
export class Notifier {
  readonly sent: NoticeLedger
  /** When `pollFindings` last ran to its end, in milliseconds of LivedClock. */
  polledAt: number = Number.NEGATIVE_INFINITY
  readonly #server: Pick<Server, 'id' | 'served' | 'fleet' | 'log'>
  readonly #alerts: AlertWatch
  readonly #courier: Courier
  readonly #firing: Firing
  readonly #waits: Waits
  /** By the names of the receiver and the topic. */
  #topics: ReadonlyMap<string, Map<string, Topic>> = new Map()
  readonly #sending = new Set<Promise<void>>()
  #isRecalling = false

  constructor(
    server: Pick<Server, 'id' | 'served' | 'fleet' | 'log'>,
    alerts: AlertWatch,
    reporting: Reporting,
    receivers: Pick<Receivers, 'send'>,
  ) {
    this.#server = server
    this.#alerts = alerts
    this.sent = new NoticeLedger(server.fleet)
    this.#courier = new Courier(server, this.sent, reporting, receivers)
    this.#firing = new Firing(server.fleet)
    this.#waits = new Waits(server, alerts)
  }

  get counts(): Courier['counts'] {
    return this.#courier.counts
  }

  /** Sends nothing until the notices of the previous process are known. */
  async recall(sent: Promise<SentNotices>): Promise<void> {
    this.#isRecalling = true
    this.sent.learn(await sent)
    this.#isRecalling = false
  }

  /** Call it at every beat. The newest incident of each site must come first. */
  poll(incidents: readonly Incident[]): void {
    if (this.#isRecalling || this.#configuration.notify.length === 0) return
    const alerts = this.#alerts.poll(incidents)
    for (const channel of this.#channels(() => alerts.keys(), true)) {
      const told = { followed: channel.topic.alert?.incident, sent: channel.sent }
      const view = receiverViewOf(channel.target, alerts.get(channel.name), this.#configuration, told)
      this.#step(channel, this.#waits.keepsView(channel, view) ? undefined : view)
    }
    this.#publishFiring()
  }

  /** Call it at every beat, with the findings by topic. It works even if `poll` is never called. */
  pollFindings(findings: ReadonlyMap<string, readonly Finding[]>): void {
    if (this.#isRecalling) return
    const { clock } = this.#server.fleet
    const due = [...findings].flatMap(([name, all]) => (all.some(({ isDue }) => isDue) ? name : []))
    const paged = due.filter((name) => KINDS[readTopic(name)!.kind].sentTo === 'all')
    for (const channel of this.#channels(({ problems }) => (problems === 'ticket' ? due : paged), false)) {
      const own = this.#choose(channel, findings.get(channel.name) ?? [])
      this.#step(channel, followFindings(channel.about, channel.topic.alert, own, clock.timeMs()))
      this.#dropEnded(channel)
      if (channel.topic.isSpent && this.sent.unresolved(channel.key) === undefined)
        channel.siblings.delete(channel.name)
    }
    this.#publishFiring()
    this.polledAt = clock.now()
  }

  /** Whether a receiver has refused a notice of this server, which no other server has delivered since. */
  isRetrying(target: NotifyTarget): boolean {
    const topics = [...(this.#topics.get(receiverName(target))?.values() ?? [])]
    return topics.some(({ failures, isPending, nextAt }) => failures > 0 && isPending && Number.isFinite(nextAt))
  }

  /** Resolves when the notices that are on their way have been accepted or refused. */
  async settled(): Promise<void> {
    await Promise.all(this.#sending)
  }

  get #configuration(): Configuration {
    return this.#server.served.current.compiled.configuration
  }

  /** The topics about sites, or all others: the `present` ones, the open ones, and those that this server still follows. */
  *#channels(present: (target: NotifyTarget) => Iterable<string>, isAboutSites: boolean): Generator<Channel> {
    this.sent.hear()
    const receivers = new Map(this.#configuration.notify.map((target) => [receiverName(target), target]))
    this.#topics = new Map(receivers.keys().map((receiver) => [receiver, this.#topics.get(receiver) ?? new Map()]))
    const { openTopics } = this.sent
    let sender: NoticeSender | undefined
    for (const [receiver, target] of receivers) {
      const siblings = this.#topics.get(receiver)!
      const sentOf = (name: string): SentNotice | undefined => this.sent.current[`${receiver}/${name}`]
      const pages =
        target.pageAfterMs === undefined ? [] : findRecentPages(siblings, sentOf, this.#server.fleet.clock.now())
      for (const name of new Set([...present(target), ...(openTopics.get(receiver) ?? []), ...siblings.keys()])) {
        const about = readTopic(name)
        if (about === undefined || (about.kind === 'site_down') !== isAboutSites) continue
        sender ??= this.#alerts.describeSender()
        if (!siblings.has(name)) siblings.set(name, new Topic())
        const key = `${receiver}/${name}`
        const topic = siblings.get(name)!
        if (!topic.isSending) yield { target, name, key, about, topic, siblings, sent: sentOf(name), pages, sender }
      }
    }
  }

  /** The findings in a receiver's alert: those that it was told, and those that are due and in none of its open pages. */
  #choose(channel: Channel, findings: readonly Finding[]): readonly Finding[] {
    const { target, about, topic, siblings, sent, sender } = channel
    topic.read(sent, sender.now)
    const isCovered = ({ sameAs, isAverage, site }: Finding): boolean =>
      sameAs !== undefined &&
      (site === undefined ? [...siblings.values()] : [siblings.get(site)]).some(
        (other) => other !== topic && sameAs.some((key) => other?.harms.covers(key, sender.now, isAverage)),
      )
    const isTold = (key: string): boolean => topic.isOpen(sent) && topic.harms.isKnown(key)
    const own = findings.filter((finding) => receivesFinding(target, about.kind, finding, this.#configuration))
    const chosen = new Set(own.filter((finding) => isTold(finding.key) || (finding.isDue && !isCovered(finding))))
    const keys = new Set(chosen.values().map(({ key }) => key))
    // Another page has these clients, so they are no news. But the end of this one would say that they are served.
    const parts = own.flatMap((finding) => {
      const key = finding.partOf
      return key !== undefined && !chosen.has(finding) && !keys.has(key) && isTold(key) ? { ...finding, key } : []
    })
    return [...chosen, ...parts]
  }

  /** No notice reports that one of several findings has ended. The next process would take its return for old news. */
  #dropEnded({ key, topic, sent }: Channel): void {
    if (!topic.isOpen(sent) || !sent.isOwn || topic.isSending) return
    const harms = sent.harms
      ?.split(' ')
      .filter((harmKey) => topic.harms.isKnown(harmKey))
      .join(' ')
    if (harms && harms !== sent.harms) this.sent.learn({ [key]: { ...sent, harms, at: sent.at + 1 } })
  }

  #step(channel: Channel, seen: Alert | undefined): void {
    const { target, key, about, topic, sent, sender } = channel
    const { now, contact, isInMinority } = sender
    const upAt = seen?.incident.upAt
    const timeMs = this.#server.fleet.clock.timeMs()
    topic.see(seen, sent, {
      now,
      timeMs,
      overrides: this.#server.fleet.overrides.inForce,
      isSettled: isSettled(sender, about.kind),
      canSend: !lacksContact(contact) && !(isInMinority && about.kind === 'site_down'),
      pages: sharesPages(target, about.kind) ? channel.pages : [],
      isOld: upAt !== undefined && timeMs - upAt > RECENT_MS,
      unresolved: this.sent.unresolved(key),
      firesElsewhere: this.#firing.isElsewhere(key) || mayLookDown(sender, about),
    })
    const { keepsAlerts, mergesAlerts, forgetsAlerts, isMail } = receiverFormatOf(target)
    if (keepsAlerts) this.#review(channel)
    if (isMail) topic.awaitOther(this.#firing.isSentElsewhere(key), sender)
    if (now < topic.nextAt) return
    const { alert, change } = this.#findAbandoned(channel) ?? this.#findChange(channel) ?? {}
    if (alert === undefined) return
    // News and the end of the whole incident come first.
    const ending = change === undefined && alert.incident.upAt === undefined ? topic.review.ending : []
    const draft = {
      change,
      isAboutSender: about.kind === 'cut_off' && about.subject === this.#server.id,
      isAboutSite: about.kind === 'site_down',
      isMerged: mergesAlerts,
      needsRepetition: ending.length > 0 || this.#needsRepetition(channel, alert),
    }
    const sending = sendNow(draft, sender)
    if (sending === undefined || (sending.isNews && this.#waits.givesWay(channel))) return
    const { isNews, seenFrom = this.#alerts.seenFrom(alert) } = sending
    const isRepetition = !isNews && ending.length === 0
    const repeated = forgetsAlerts ? topic.review.lasting : isRepetition ? this.#pagesOf(channel, alert) : []
    const sharing = this.#waits.findSharing(channel, isNews)
    const delivered = this.#courier.deliver({ target, key, topic, alert, seenFrom, isNews, repeated, ending, sharing })
    this.#sending.add(delivered)
    void delivered.finally(() => this.#sending.delete(delivered))
  }

  #review({ target, key, about, topic, sent, sender }: Channel): void {
    const knowsEnd = (keys: readonly string[]): boolean => {
      const witnessed = new Set(topic.alert && harmsIn(topic.alert).map((harm) => harm.key))
      const harms = keys.filter((harmKey) => !witnessed.has(harmKey)).join(' ')
      return harms === '' || this.#alerts.knowsEnd(about, { ...sent!, harms })
    }
    const sight = {
      here: topic.harms.lasting,
      shared: topic.shared,
      elsewhere: this.#firing.harmsElsewhere(key, [...this.#topics.keys()]),
      attempts: this.sent.attemptsOf(key),
      isSettled: isSettled(sender, about.kind),
      knowsEnd,
    }
    topic.review.see(
      topic.isOpen(sent) ? sent : undefined,
      sight,
      receiverFormatOf(target).mergesAlerts ? { ...sender, rank: 0 } : sender,
    )
  }

  #findChange(channel: Channel): Changed | undefined {
    const { topic, sent, sender } = channel
    if (topic.alert === undefined) return undefined
    const incident = topic.isHeldOpen ? { ...topic.alert.incident, upAt: undefined } : topic.alert.incident
    const alert = { ...topic.alert, incident }
    if (!topic.isPending) return { alert, change: undefined }
    if (incident.upAt !== undefined) return { alert, change: { kind: 'end', since: topic.endedAt } }
    const harm = {
      since: sender.now - topic.harms.waitedMsOf(topic.harms.news),
      toldAt: topic.isOpen(sent) ? topic.toldAt : Number.NEGATIVE_INFINITY,
      hasMoves: incident.services.every((hurt) => hurt.moved !== undefined || hurt.now === 'over'),
      grounds: this.#alerts.groundsOf(alert, topic.harms.news),
    }
    return { alert, change: this.#waits.delay(channel, { kind: 'harm', ...harm }) }
  }

  /** The end of an alert that no server follows any more: a restart has repaired it, or its only witness is gone. */
  #findAbandoned({ key, about, topic, sender }: Channel): Changed | undefined {
    const last = this.sent.unresolved(key)
    if (last === undefined || !isSettled(sender, about.kind) || (sender.isInMinority && !last.isOwn)) return undefined
    const since = topic.abandonedAt + (last.isOwn ? 0 : ABANDONED_MS)
    if (sender.now < since || topic.harms.hasFlapping || !this.#alerts.knowsEnd(about, last)) return undefined
    const upAt = this.#server.fleet.clock.timeMs()
    const incident = { ...emptyIncident(about, Math.min(last.at, upAt)), upAt }
    return { alert: { ...about, incident, findings: [] }, change: { kind: 'end', since } }
  }

  /** A server repeats only what it agrees with: otherwise one would fire the alert that another has just ended. */
  #needsRepetition(channel: Channel, alert: Alert): boolean {
    const { target, topic, sent } = channel
    const { now } = channel.sender
    if (sent?.status !== noticeStatusOf(alert.incident)) return false
    const { forgetsAlerts, repeatMs } = receiverFormatOf(target)
    // A repetition at once would replace the text of a shared page before this server has found what shares it.
    const sentAt = sent.pages === undefined ? topic.sentAt : Math.max(topic.sentAt, topic.toldAt)
    if (forgetsAlerts)
      return now >= sentAt + repeatMs && (sent.status === 'down' || now - topic.endedAt < REPEAT_END_MS)
    return (
      Number.isFinite(repeatMs) &&
      now >= Math.max(topic.sentAt, topic.toldAt) + repeatMs &&
      this.#pagesOf(channel, alert).length > 0
    )
  }

  /** The pages whose harm this server sees. */
  #pagesOf({ key, topic, sent }: Channel, alert: Alert): readonly OpenAlert[] {
    if (KINDS[alert.kind].severity !== 'page') return []
    const present = new Set(harmsIn(alert).flatMap((harm) => (harm.isOver ? [] : harm.key)))
    return (
      topic.review.lasting
        .filter(
          (lasting) =>
            !sent?.tickets?.includes(lasting.update) && harmKeysOf(lasting).some((harm) => present.has(harm)),
        )
        // `alertsOf` has only inferred an alert without a text. Unless it was attempted, the receiver may not have it open.
        .filter(({ update, text }) => text !== undefined || this.sent.attemptsOf(key).includes(update))
    )
  }

  #publishFiring(): void {
    const isSearching = (name: string, key: string): boolean =>
      isNotFoundYet(readTopic(name)!.kind, this.#server.fleet.clock.now()) && this.sent.unresolved(key)?.isOwn === true
    const keys = [...this.#topics].flatMap(([receiver, topics]) =>
      [...topics].flatMap(([name, { seesHarm, alert }]) => {
        const key = `${receiver}/${name}`
        return seesHarm || (alert === undefined && isSearching(name, key)) ? key : []
      }),
    )
    const harms = [...this.#topics].flatMap(([receiver, topics]) =>
      [...topics].flatMap(([name, { review }]) =>
        review.held.length > 0 ? [[`${receiver}/${name}`, review.held.join(' ')]] : [],
      ),
    )
    const sending = this.#configuration.notify.flatMap((target) => {
      const receiver = receiverName(target)
      return listMailed(target, this.#topics.get(receiver)).map((name) => `${receiver}/${name}`)
    })
    this.#firing.publish(lacksContact(this.#server.fleet.contact) ? [] : keys, Object.fromEntries(harms), sending)
  }
}

/** The topics of a receiver whose mail is on its way, and those whose news such a mail may name. */
function listMailed(target: NotifyTarget, topics: ReadonlyMap<string, Topic> = new Map()): readonly string[] {
  if (!receiverFormatOf(target).isMail) return []
  const mailed = new Set(topics.values().filter(({ isSending, hasStalled }) => isSending && !hasStalled))
  const isShared = mailed.values().some(({ isSharing }) => isSharing)
  const mayBeNamed = ({ alert, harms }: Topic): boolean =>
    isShared && harms.news.length > 0 && sharesPages(target, alert!.kind)
  return [...topics].flatMap(([name, topic]) => (mailed.has(topic) || mayBeNamed(topic) ? name : []))
}

interface Changed extends Pick<NoticeDraft, 'change'> {
  readonly alert: Alert
}

/** The majority that a server does not hear may not reach its site either. It then relies on the page of that site. */
function mayLookDown(
  { isInMinority, isOnlyServer, vantage }: NoticeSender,
  { kind, subject }: Channel['about'],
): boolean {
  return isInMinority && !isOnlyServer && kind === 'site_down' && subject === vantage
}

/** Whether the checks of a server have caught up with its start, and with the end of a cut. */
function isSettled({ now, contact, recoveryMs }: NoticeSender, kind: Alert['kind']): boolean {
  return !isNotFoundYet(kind, now) && now >= Math.max(0, contact.lastCut.to) + recoveryMs
}

/** Some problems are reported only after three minutes. Until then, a server that has started cannot say that they are over. */
function isNotFoundYet(kind: Alert['kind'], now: number): boolean {
  return now < FOUND_MS && KINDS[kind].isFoundLate
}

/** A server that was away reports an end that is older only if it has reported the start. */
const RECENT_MS = 600_000
const FOUND_MS = 200_000
/** As Alertmanager asks of its clients. */
const REPEAT_END_MS = 300_000

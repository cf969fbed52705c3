import { KINDS } from '@windrose/api'
import type { NotifyTarget } from '@windrose/config'
import { NoticeRefused, type Server } from '@windrose/core'
import type { Incident } from '../incidents/incident.ts'
import { joinIncidents } from '../incidents/join-incidents.ts'
import type { RecordedPage } from '../incidents/records/record.ts'
import { dashboardUrl } from '../status/dashboard-url.ts'
import { type Alert, harmsIn, topicOf } from './alert.ts'
import { composeAlerts } from './compose-alerts.ts'
import { composeNotice, describePart, type Notice, type NoticeContext } from './compose-notice.ts'
import type { AlertChanges } from './formats/format.ts'
import { receiverFormatOf } from './formats/formats.ts'
import { hasNoAddress } from './harms.ts'
import type { NoticeLedger } from './ledger.ts'
import { alertsOf } from './open-alerts.ts'
import { receiverViewOf } from './receiver-view.ts'
import { formatNotifyTarget, formatReceiver, type Receivers } from './receivers/receivers.ts'
import type { OpenAlert, SentNotice } from './sent-notices.ts'
import type { Topic } from './topic.ts'
import { composeShared, type PageSharing } from './waits/compose-shared.ts'

/** A notice on its way to one receiver. */
export interface Delivery {
  readonly target: NotifyTarget
  readonly key: string
  readonly topic: Topic
  readonly alert: Alert
  readonly seenFrom: readonly string[]
  /** False for a repetition, and for the end of some alerts. */
  readonly isNews: boolean
  /** The open alerts that it repeats, and those that it resolves while others stay. */
  readonly repeated: readonly OpenAlert[]
  readonly ending: readonly OpenAlert[]
  /** Only for a receiver with `page_after`. */
  readonly sharing: PageSharing | undefined
}

/** The functions through which the notifier reads other features, and reports to them. */
export interface Reporting {
  /** With a team, it speaks only of that team's services. */
  readonly headline: (team: string | undefined) => ReturnType<NoticeContext['headline']>
  readonly respondsWithErrors: NoticeContext['respondsWithErrors']
  /** The record of an incident, by the id that any server gave it. */
  readonly findIncident: (id: string) => Incident | undefined
  /** Gets each attempt to deliver news, with this server's id of the incident. */
  readonly onPage: (id: string, page: RecordedPage) => void
}

/** Composes the notices that are due, sends them, and records what came of that. */
export class Courier {
  readonly counts: { sent: number; failed: number } = { sent: 0, failed: 0 }
  readonly #server: Pick<Server, 'served' | 'fleet' | 'log'>
  readonly #ledger: NoticeLedger
  readonly #reporting: Reporting
  readonly #receivers: Pick<Receivers, 'send'>

  constructor(
    server: Pick<Server, 'served' | 'fleet' | 'log'>,
    ledger: NoticeLedger,
    reporting: Reporting,
    receivers: Pick<Receivers, 'send'>,
  ) {
    this.#server = server
    this.#ledger = ledger
    this.#reporting = reporting
    this.#receivers = receivers
  }

  async deliver(delivery: Delivery): Promise<void> {
    const { target, key, topic, alert, isNews, ending } = delivery
    const { served, fleet, log } = this.#server
    const ledger = this.#ledger
    const { notice, entry, alerts, others } = this.#compose(delivery)
    const ended = alerts?.ended.map((resolved) => resolved.update) ?? []
    const { status, text, update, incident } = notice
    const fields = { target: formatNotifyTarget(target), incident: incident.id, status }
    const receiver = formatReceiver(target, served.current.compiled.configuration.notify)
    const record = (error: string | null): void => {
      for (const named of [alert, ...others])
        this.#reporting.onPage(named.incident.id, { at: fleet.clock.timeMs(), receiver, status, text, error })
    }
    // Not even a crash may lose the attempt.
    if (receiverFormatOf(target).needsEnd)
      for (const { update } of alerts!.firing) ledger.addAttempt(key, { ...entry, update })
    const event = receiverFormatOf(target).isMail ? this.#identifyMail(delivery, entry, others) : undefined
    const attempts = ledger.attemptsOf(key)
    const startedAt = fleet.clock.now()
    topic.isSending = true
    topic.isSharing = entry.pages !== undefined && isNews && notice.severity === 'page'
    try {
      await this.#receivers.send(
        target,
        { ...notice, ...(alerts && { alerts }) },
        { attempts, tickets: entry.tickets ?? [], event },
      )
      topic.failures = 0
      if (ending.length > 0) {
        ledger.addResolved(key, ended)
        this.counts.sent++
        for (const { update, text } of alerts!.ended)
          log.info(
            { event: 'notification_update_resolved', target: fields.target, incident: incident.id, update },
            `end of update ${update} sent to ${fields.target}: ${text}`,
          )
        return
      }
      topic.sentAt = fleet.clock.now()
      if (!isNews) return
      record(null)
      // At a receiver without alerts, the one end covers every attempt, so the old ones need not be kept.
      const isDone = (number: number): boolean => (alerts ? ended.includes(number) : number > 0 && number < update)
      ledger.addSent(key, entry, status === 'up' ? attempts : attempts.filter(isDone))
      this.counts.sent++
      log.info({ event: 'notification_sent', ...fields }, `notification sent to ${fields.target}: ${text}`)
    } catch (error) {
      const isRefused = error instanceof NoticeRefused
      // Only the response may have been lost, unless this server has no network.
      if (isNews && status === 'down' && !attempts.includes(update) && (isRefused || !fleet.prober.isCut))
        ledger.addAttempt(key, entry)
      // Every reader gets the report, and the words of a receiver may have a secret.
      if (isNews) record(isRefused ? error.summary : (error as Error).message)
      const delayMs = retryDelay(delivery)
      topic.failures++
      topic.hasStalled ||= fleet.clock.now() - startedAt >= STALLED_MS
      topic.nextAt = fleet.clock.now() + delayMs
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
      topic.isSharing = false
    }
  }

  /**
   * Returns what all attempts of a mail have in common, at any server, and no other mail has. Each server has its own id for an
   * incident, so the first attempt records one for all. A mailbox drops a known id, so more harm than before makes another mail.
   */
  #identifyMail({ key, topic }: Delivery, entry: Omit<SentNotice, 'at'>, others: readonly Alert[]): readonly unknown[] {
    const ledger = this.#ledger
    const isDown = entry.status === 'down'
    const attempt = isDown ? ledger.attemptOf(key, entry.update ?? 0) : undefined
    const isRetry = attempt !== undefined && attempt.id !== topic.endedId
    if (isDown && !isRetry && !this.#server.fleet.prober.isCut) ledger.addAttempt(key, entry)
    const news = [...topic.harms.news.map((harm) => harm.key), ...others.map(topicOf)].sort()
    // An incident may be paged again after its end, so the version of the last notice counts too.
    return [isRetry ? attempt.id : entry.id, ledger.current[key]?.at, news]
  }

  #compose({ target, key, topic, alert, seenFrom, isNews, repeated, ending, sharing }: Delivery): {
    /** The alerts that share this page. */
    readonly others: readonly Alert[]
    readonly alerts: AlertChanges | undefined
    readonly notice: Notice
    readonly entry: Omit<SentNotice, 'at'>
  } {
    const { served, fleet } = this.#server
    const { keepsAlerts } = receiverFormatOf(target)
    const sent = this.#ledger.current[key]
    // An incident keeps the id of its first notice, whichever server sends the next.
    const isEnd = isNews && alert.incident.upAt !== undefined
    const first = isEnd ? this.#ledger.unresolved(key) : !isNews || topic.isOpen(sent) ? sent : undefined
    const earlier = alert.findings ? undefined : this.#findEarlier(target, alert, first)
    const incident = earlier
      ? joinIncidents(earlier, alert.incident)
      : { ...alert.incident, id: first?.id ?? alert.incident.id }
    const hasReturned = earlier?.upAt !== undefined && earlier.upAt <= alert.incident.downAt
    const { control, sites } = served.current.compiled.configuration
    const present = harmsIn(alert).filter(({ isOver }) => !isOver)
    const news = isNews ? topic.harms.news : []
    const newKeys = new Set(news.map((harm) => harm.key))
    const update = first === undefined ? 0 : (first.update ?? 0) + Number(news.length > 0)
    const isFailover = alert.kind === 'site_down' && news.length > 0 && !hasNoAddress(news)
    const isMinor = (isFailover && target.failovers === 'ticket') || sharing?.weighed?.isTicket === true
    const open = [...new Set([...alertsOf(first).map((opened) => opened.update), ...(news.length > 0 ? [update] : [])])]
    const tickets = open.filter(
      (number) => first?.tickets?.includes(number) || (number === update && news.length > 0 && isMinor),
    )
    // An end or a repetition takes the route of the worst open alert.
    const isTicket = (news.length > 0 ? [update] : open).every((number) => tickets.includes(number))
    const titleOf = (site: string): string => sites.find(({ name }) => name === site)?.title ?? site
    const shared =
      sharing &&
      composeShared({ topic, alert, harms: news }, sharing, {
        update,
        at: fleet.clock.timeMs(),
        isTicket,
        first,
        titleOf,
      })
    const context: NoticeContext = {
      update,
      remarks: shared?.remarks ?? [],
      severity: !isTicket && KINDS[alert.kind].severity === 'page' ? 'page' : 'ticket',
      harms: present.map((harm) => {
        const { kind, service, clients } = harm
        return { kind, service, clients, isNew: newKeys.has(harm.key), isFlapping: topic.harms.isFlapping(harm) }
      }),
      ...(hasReturned && { series: { first: earlier, last: alert.incident } }),
      seenFrom,
      link: `${dashboardUrl(control)}/#now`,
      titleOf,
      headline: () => this.#reporting.headline(target.team),
      respondsWithErrors: this.#reporting.respondsWithErrors,
    }
    const notice = composeNotice({ ...alert, incident }, context)
    const describe = (keys: ReadonlySet<string>): string | undefined =>
      describePart(alert, { ...context, remarks: shared?.remarksOf(keys) ?? [] }, keys)
    const alerts = keepsAlerts
      ? composeAlerts(notice, { last: first, news: [...newKeys], tickets, repeated, ending, describe })
      : undefined
    const flapping = present.flatMap((harm) => (topic.harms.isFlapping(harm) ? harm.key : [])).join(' ')
    const entry = {
      status: notice.status,
      harms: present
        .flatMap((harm) => (topic.shared.has(harm.key) && !newKeys.has(harm.key) ? [] : harm.key))
        .join(' '),
      ...(flapping !== '' && { flapping }),
      ...(tickets.length > 0 && { tickets }),
      ...(alerts && { alerts: alerts.recorded }),
      ...(shared?.pages && !isEnd && { pages: shared.pages }),
      update,
      services: incident.services.length,
      id: incident.id,
    }
    return { notice, entry, alerts, others: shared?.others ?? [] }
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
    const earlier = receiverViewOf(target, incident && { ...alert, incident }, configuration, {
      followed: undefined,
      sent,
    })?.incident
    if (earlier === undefined || earlier.downAt >= downAt) return undefined
    // A record without an end does not show that all its services are up again.
    return { ...earlier, services: earlier.services.filter(({ now }) => earlier.upAt !== undefined || now === 'over') }
  }
}

/** Milliseconds until the next attempt; Infinity to give up. */
function retryDelay({ target, topic, alert, isNews }: Delivery): number {
  // A later attempt would get through just when the network is repaired.
  if (isNews && alert.kind === 'cut_off' && alert.incident.upAt === undefined) return Number.POSITIVE_INFINITY
  const delayMs = FIRST_DELAY_MS * 2 ** topic.failures
  const { forgetsAlerts, repeatMs } = receiverFormatOf(target)
  if (forgetsAlerts && (!isNews || alert.incident.upAt === undefined)) return Math.min(delayMs, repeatMs)
  return Math.min(delayMs, LAST_DELAY_MS)
}

/** A refusal comes sooner than this. */
const STALLED_MS = 10_000
const FIRST_DELAY_MS = 5000
const LAST_DELAY_MS = 160_000
/** From then on, a failure is logged as an error. */
const FAILURES_MAX = 7

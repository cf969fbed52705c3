import { NotificationRefused, type Server } from '@windrose/core'
import type { RecordedPage } from '../incidents/records/record.ts'
import { type Background, composeNotification, type Delivery, type Draft } from './compose-notification.ts'
import { receiverFormatOf } from './formats/formats.ts'
import type { NotificationLog } from './notification-log.ts'
import { formatNotifyTarget, formatReceiver, type Receivers } from './receivers/receivers.ts'

/** The functions through which the notifier reads other features, and reports to them. */
export interface Reporting extends Background {
  /** Gets each attempt to deliver news or an end, with this server's id of the incident. */
  readonly onPage: (id: string, page: RecordedPage) => void
}

/** Sends notifications, and records what came of that. */
export class Courier {
  readonly counts: { sent: number; failed: number } = { sent: 0, failed: 0 }
  readonly #server: Pick<Server, 'served' | 'fleet' | 'log'>
  readonly #sent: NotificationLog
  readonly #reporting: Reporting
  readonly #receivers: Pick<Receivers, 'send'>
  readonly #sending = new Set<Promise<void>>()

  constructor(
    server: Pick<Server, 'served' | 'fleet' | 'log'>,
    sent: NotificationLog,
    reporting: Reporting,
    receivers: Pick<Receivers, 'send'>,
  ) {
    this.#server = server
    this.#sent = sent
    this.#reporting = reporting
    this.#receivers = receivers
  }

  deliver(delivery: Delivery): void {
    const { retries, news } = delivery
    for (const item of [retries, ...news]) item.isSending = true
    const delivered = this.#send(delivery).finally(() => {
      for (const item of [retries, ...news]) item.isSending = false
      retries.mailing = []
      this.#sending.delete(delivered)
    })
    this.#sending.add(delivered)
  }

  /** Resolves when the notifications that are on their way have been accepted or refused. */
  async settled(): Promise<void> {
    await Promise.all(this.#sending)
  }

  async #send(delivery: Delivery): Promise<void> {
    const { purpose, target, group, open, retries, ending } = delivery
    const { served, fleet, log } = this.#server
    const { configuration } = served.current.compiled
    const { needsEnd, isMail } = receiverFormatOf(target)
    const sent = this.#sent
    const draft = composeNotification(delivery, sent.current[open.key], {
      ...this.#reporting,
      configuration,
      timeMs: fleet.clock.timeMs(),
    })
    const { notification, entry, added, groups } = draft
    const { status, text, incident, alerts } = notification
    const isRecorded = purpose === 'news' || purpose === 'end'
    const fields = { target: formatNotifyTarget(target), incident: incident.id, status }
    const record = (error: string | null): void => {
      const page = {
        at: fleet.clock.timeMs(),
        receiver: formatReceiver(target, configuration.notify),
        status,
        text,
        error,
      }
      for (const shown of isRecorded ? groups.map(delivery.incidents) : [])
        if (shown) this.#reporting.onPage(shown.id, page)
    }
    // Not even a crash may lose the attempt.
    for (const update of needsEnd ? (entry.alerts ?? []) : [])
      if (alerts!.firing.some((alert) => alert.update === update.update)) sent.addAttempt(open.key, entry, update)
    const event = isMail ? this.#identifyMail(delivery, draft) : undefined
    if (isMail && !retries.hasStalled)
      retries.mailing = groups.map((name) => open.key.replace(/\/.*/s, () => `/${name}`))
    const attempts = sent.attemptsOf(open.key).map(({ update = 0 }) => update)
    const startedAt = fleet.clock.now()
    try {
      await this.#receivers.send(target, notification, { tickets: entry.tickets ?? [], event })
      Object.assign(retries, {
        failures: 0,
        hasStalled: false,
        ...(purpose !== 'resolve' && { sentAt: fleet.clock.now() }),
      })
      if (purpose === 'repeat') return
      this.counts.sent++
      const resolved = alerts?.ended.map(({ update }) => update) ?? []
      if (purpose === 'resolve') {
        // Another server may have sent news meanwhile.
        sent.amend(
          open.key,
          sent.current[open.key] === open.sent ? open.without(ending, Number.NEGATIVE_INFINITY) : undefined,
          resolved,
        )
        for (const { update, text } of alerts!.ended)
          log.info(
            { event: 'notification_update_resolved', target: fields.target, incident: incident.id, update },
            `end of update ${update} sent to ${fields.target}: ${text}`,
          )
        return
      }
      record(null)
      sent.addSent(
        open.key,
        entry,
        attempts.filter((update) => purpose === 'end' || resolved.includes(update)),
      )
      log.info({ event: 'notification_sent', ...fields }, `notification sent to ${fields.target}: ${text}`)
    } catch (error) {
      const isRefused = error instanceof NotificationRefused
      // Only the response may have been lost, unless this server has no network.
      if (added && !attempts.includes(added.update) && (isRefused || !fleet.prober.isCut))
        sent.addAttempt(open.key, entry, added)
      // The same holds for an end, so a problem that returns now is news.
      if (purpose === 'end' && open.sent?.harms && sent.current[open.key] === open.sent)
        sent.amend(
          open.key,
          {
            ...open.sent,
            ...open.toEntry(
              open.accepted.map((update) => ({ ...update, problems: [] })),
              [],
            ),
          },
          [],
        )
      // Every reader gets the report, and the words of a receiver may have a secret.
      record(isRefused ? error.summary : (error as Error).message)
      // A later attempt would get through just when the network is repaired.
      const isLast = purpose === 'news' && group.kind === 'cut_off'
      const delayMs = isLast ? Number.POSITIVE_INFINITY : retryDelay(delivery)
      retries.failures++
      retries.hasStalled ||= fleet.clock.now() - startedAt >= STALLED_MS
      retries.nextAt = fleet.clock.now() + delayMs
      this.counts.failed++
      const message = `notification to ${fields.target} failed, ${isLast ? 'giving up' : `retrying in ${delayMs / 1000} s`}: ${(error as Error).message}`
      log[isLast || retries.failures >= FAILURES_MAX ? 'error' : 'warn'](
        { event: 'notification_failed', ...fields },
        message,
      )
    }
  }

  /**
   * Returns what all attempts of a mail have in common, at any server, and no other mail has. Each server has its own id for an
   * incident, so the first attempt records one for all. A mailbox drops a known id, so more news than before makes another mail.
   */
  #identifyMail({ open, retries, news }: Delivery, { entry, added }: Draft): readonly unknown[] {
    const attempt = open.attempts.find(({ update = 0, id }) => update === added?.update && id !== retries.endedId)
    if (added && attempt === undefined && !this.#server.fleet.prober.isCut)
      this.#sent.addAttempt(open.key, entry, added)
    // An incident may be paged again after its end, so the version of the last notification counts too.
    return [attempt?.id ?? entry.id, this.#sent.current[open.key]?.at, news.map(({ id }) => id).sort()]
  }
}

/** Milliseconds until the next attempt. */
function retryDelay({ target, retries, purpose }: Delivery): number {
  const { mergesAlerts, repeatMs } = receiverFormatOf(target)
  return Math.min(FIRST_DELAY_MS * 2 ** retries.failures, mergesAlerts && purpose !== 'end' ? repeatMs : LAST_DELAY_MS)
}

/** A refusal comes sooner than this. */
const STALLED_MS = 10_000
const FIRST_DELAY_MS = 5000
const LAST_DELAY_MS = 160_000
/** From then on, a failure is logged as an error. */
const FAILURES_MAX = 7

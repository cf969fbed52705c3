import { createHash } from 'node:crypto'
import type { NotifyTarget } from '@windrose/config'
import type { Incident, SentNotices } from '@windrose/fleet'
import type { Logger } from '../../host/log/log.ts'
import { type Alert, type ServerKnowledge, topicOf } from './alert-watch.ts'
import { composeNotice, type Notice, printForSlack } from './compose-notice.ts'
import { printAlert } from './print-alert.ts'
import { statusOf, Topic } from './topic.ts'

interface Sources {
  readonly settings: () => {
    readonly targets: readonly NotifyTarget[]
    readonly namespace: string
    /** The link to the dashboard. */
    readonly link: string
    readonly titleOf: (site: string) => string
  }
  /** `openTopics` are those that some receiver takes for open. */
  readonly outlook: (incidents: readonly Incident[], openTopics: readonly string[]) => ServerKnowledge
  /** The present answer of the dashboard to whether users are hurt. */
  readonly heading: () => string
  /** Saves the sent notices for the next start, and sends the list to the other servers. */
  readonly publish: (told: SentNotices) => void
  /** Resolves to the receiver's time in epoch milliseconds, if it tells it. */
  readonly send: (target: NotifyTarget, body: object) => Promise<number | undefined>
  readonly log: Logger
  /** All waiting uses `now`, which is monotonic; `timeMs` is in epoch milliseconds. */
  readonly clock: { now(): number; timeMs(): number }
}

/** A notice on its way to one receiver. */
interface Delivery {
  readonly target: NotifyTarget
  readonly key: string
  readonly topic: Topic
  readonly alert: Alert
  readonly seenFrom: readonly string[]
  readonly hasOldServer: boolean
}

/**
 * Notifies people of incidents and problems. All servers watch. The first one by name sends a message; if none was sent within
 * half a minute, the next server does. So no message is lost with a site.
 *
 * Alertmanager merges what it gets and forgets it at a restart, so every server sends to it at once, and repeats.
 */
export class Notifier {
  readonly #sources: Sources
  /** By the keys of `#told`. */
  readonly #topics = new Map<string, Topic>()
  /** By receiver: its time minus that of the monotonic clock. */
  readonly #clocks = new Map<string, number>()
  readonly counts: { sent: number; failed: number } = { sent: 0, failed: 0 }
  #told: SentNotices = {}
  #isRecalling = false

  constructor(sources: Sources) {
    this.#sources = sources
  }

  /** Sends nothing until the notices of the previous process are known. */
  async recall(told: Promise<SentNotices>): Promise<void> {
    this.#isRecalling = true
    this.learn(await told)
    this.#isRecalling = false
  }

  /** Adds notices that were sent before a restart, or by another server. */
  learn(told: SentNotices): void {
    const newer = Object.entries(told).filter(([key, { at }]) => at > (this.#told[key]?.at ?? 0))
    if (newer.length === 0) return
    this.#told = { ...this.#told, ...Object.fromEntries(newer) }
    this.#sources.publish(this.#told)
  }

  /** Call it at every beat. The newest incident of each site must come first. */
  poll(incidents: readonly Incident[]): void {
    const { settings, outlook, clock } = this.#sources
    const { targets } = settings()
    if (targets.length === 0 || this.#isRecalling) return
    const open = Object.keys(this.#told).filter((key) => this.#told[key]!.status === 'down')
    const openTopics = [...new Set(open.map((key) => key.slice(NAME_LENGTH + 1)))]
    const { alerts, rank, told, hasOldServer } = outlook(incidents, openTopics)
    for (const one of told) this.learn(one)
    const byTopic = new Map(alerts.map((alert) => [topicOf(alert), alert]))
    const now = clock.now()
    for (const target of targets) {
      for (const name of new Set([...byTopic.keys(), ...openTopics])) {
        const key = `${nameOf(target)}/${name}`
        const topic = this.#topics.get(key) ?? new Topic()
        this.#topics.set(key, topic)
        if (topic.isSending) continue
        const alert = byTopic.get(name)
        const upAt = alert?.incident.upAt
        topic.see(alert?.incident, this.#told[key], now, upAt !== undefined && clock.timeMs() - upAt > RECENT_MS)
        if (alert === undefined || now < topic.nextAt) continue
        const isDue = topic.isRecent
          ? isTurn(target, alert, now - topic.changedAt, rank)
          : this.#repeats(target, key, alert)
        const seenFrom = isDue ? alert.canConfirm(!topic.isRecent) : undefined
        if (seenFrom !== undefined) void this.#deliver({ target, key, topic, alert, seenFrom, hasOldServer })
      }
    }
  }

  /** A server repeats only what it agrees with: otherwise one would fire the alert that another has just ended. */
  #repeats(target: NotifyTarget, key: string, { incident }: Alert): boolean {
    if (!isAlertmanager(target) || this.#told[key]?.status !== statusOf(incident)) return false
    return incident.upAt === undefined || this.#sources.clock.now() - this.#topics.get(key)!.changedAt < REPEAT_END_MS
  }

  async #deliver(delivery: Delivery): Promise<void> {
    const { target, key, topic, alert, seenFrom, hasOldServer } = delivery
    const { settings, heading, send, log, clock } = this.#sources
    const { isRecent } = topic
    const told = this.#told[key]
    // An incident keeps the id of its first notice, whichever server sends the next.
    const first =
      told !== undefined && (!isRecent || alert.incident.upAt !== undefined || topic.isOpen(told)) ? told : undefined
    const incident = { ...alert.incident, id: first?.id ?? alert.incident.id }
    // Other labels would make a second alert of the same incident.
    const hasOldLabels =
      isAlertmanager(target) &&
      alert.kind === 'site_down' &&
      (first === undefined ? hasOldServer : first.id === undefined)
    const { link, titleOf } = settings()
    const context = { seenFrom, link, titleOf, heading: isAlertmanager(target) ? undefined : heading }
    const notice = composeNotice({ ...alert, incident }, context)
    const { status, text } = notice
    const fields = { target: printTarget(target), incident: incident.id, status }
    topic.isSending = true
    try {
      const theirTime = await send(target, this.#print(target, notice, hasOldLabels))
      if (theirTime !== undefined) this.#clocks.set(nameOf(target), theirTime - clock.now())
      topic.nextAt = clock.now() + REPEAT_MS
      if (!isRecent) return
      topic.settle()
      // `at` is also the version of the entry: it must grow even if the clock of another server is ahead.
      const at = Math.max(clock.timeMs(), (this.#told[key]?.at ?? 0) + 1)
      this.learn({
        [key]: { status, at, services: incident.services.length, ...(hasOldLabels ? {} : { id: incident.id }) },
      })
      this.counts.sent++
      log.info({ event: 'notification_sent', ...fields }, `notification sent to ${fields.target}: ${text}`)
    } catch (error) {
      const delayMs = retryDelay(delivery, isRecent)
      topic.failures++
      topic.nextAt = clock.now() + delayMs
      this.counts.failed++
      const isLast = delayMs === Number.POSITIVE_INFINITY
      const next = isLast ? 'giving up' : `retrying in ${delayMs / 1000} s`
      const message = `notification to ${fields.target} failed, ${next}: ${(error as Error).message}`
      log[isLast ? 'error' : 'warn']({ event: 'notification_failed', ...fields }, message)
    } finally {
      topic.isSending = false
    }
  }

  #print(target: NotifyTarget, notice: Notice, hasOldLabels: boolean): object {
    if (target.kind === 'command' || target.format === 'json') return notice
    if (target.format === 'slack') return printForSlack(notice)
    const { settings, clock } = this.#sources
    const offset = this.#clocks.get(nameOf(target))
    return printAlert(notice, {
      labels: hasOldLabels ? undefined : { namespace: settings().namespace, ...target.labels },
      ourTime: clock.timeMs(),
      theirTime: offset === undefined ? undefined : clock.now() + offset,
    })
  }
}

function isTurn(target: NotifyTarget, { kind, incident }: Alert, waitedMs: number, rank: number): boolean {
  // Where the clients went is known a moment after a site goes down.
  const isComputed = incident.upAt !== undefined || incident.services.every(({ moved }) => moved !== undefined)
  const turns = isAlertmanager(target) || kind === 'cut_off' ? 0 : rank
  return waitedMs >= turns * TURN_MS + (isComputed ? 0 : COMPUTING_MS)
}

/** Milliseconds until the next attempt; Infinity to give up. */
function retryDelay({ target, topic, alert }: Delivery, isRecent: boolean): number {
  // A later attempt would get through just when the network is repaired.
  if (isRecent && alert.kind === 'cut_off' && alert.incident.upAt === undefined) return Number.POSITIVE_INFINITY
  const delayMs = FIRST_DELAY_MS * 2 ** topic.failures
  if (isAlertmanager(target) && (!isRecent || alert.incident.upAt === undefined)) return Math.min(delayMs, REPEAT_MS)
  return topic.failures + 1 < FAILURES_MAX ? delayMs : Number.POSITIVE_INFINITY
}

function isAlertmanager(target: NotifyTarget): boolean {
  return target.kind === 'url' && target.format === 'alertmanager'
}

/** A name that is equal on all servers with the same target, also on those of release b7b9a8c8, which has no labels. */
function nameOf(target: NotifyTarget): string {
  const text = JSON.stringify({ ...target, labels: undefined })
  return createHash('sha256').update(text).digest('hex').slice(0, NAME_LENGTH)
}

/** A URL may contain a secret, so print only its host. */
function printTarget(target: NotifyTarget): string {
  if (target.kind === 'command') return target.command
  return target.urlFile ?? URL.parse(target.url!)?.host ?? ''
}

const NAME_LENGTH = 8
/** A server that was away does not report an end that is older. */
const RECENT_MS = 600_000
const TURN_MS = 30_000
const COMPUTING_MS = 5000
const FIRST_DELAY_MS = 5000
const FAILURES_MAX = 7
const REPEAT_MS = 15_000
/** As Alertmanager asks of its clients. */
const REPEAT_END_MS = 300_000

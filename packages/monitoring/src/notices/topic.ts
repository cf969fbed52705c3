import { MAIL_MS_MAX } from '@windrose/core'
import type { LivedTime } from '@windrose/system'
import type { Incident } from '../incidents/incident.ts'
import { type Alert, harmsIn } from './alert.ts'
import { AlertReview } from './alert-review.ts'
import type { Notice } from './compose-notice.ts'
import { harmsOf } from './harms.ts'
import { harmKeysIn } from './open-alerts.ts'
import type { NoticeSender } from './send-now.ts'
import type { SentNotice } from './sent-notices.ts'
import { ToldHarms } from './told-harms.ts'
import { ClaimedHarms, type SharingMoment } from './waits/claimed-harms.ts'

/** Whether the notice of an incident says "down" or "up". */
export function noticeStatusOf({ upAt }: Incident): Notice['status'] {
  return upAt === undefined ? 'down' : 'up'
}

/** The facts that a `Topic` reads at one moment. */
export interface TopicMoment extends SharingMoment {
  /** Milliseconds of LivedClock, as all times of a topic. */
  readonly now: LivedTime
  /** The incident ended long before this process saw it. Then its end is sent only if the receiver was told before that. */
  readonly isOld: boolean
  readonly isSettled: boolean
  readonly canSend: boolean
  /** The last "down" that the receiver may have got, unless an end has followed. */
  readonly unresolved: SentNotice | undefined
  /** Another server still sees harm, or may see it without being heard. */
  readonly firesElsewhere: boolean
}

/**
 * Compares what this server knows about one topic with what was sent to one receiver. Every change that the server sees is
 * pending until the receiver has got it, from any server. So servers that disagree do not contradict each other again and again.
 */
export class Topic {
  readonly harms: ToldHarms = new ToldHarms()
  readonly review: AlertReview = new AlertReview()
  readonly shared: ClaimedHarms = new ClaimedHarms(this.harms)
  /** The latest that this server has seen. */
  alert: Alert | undefined
  /** When this server learnt of the last notice. */
  toldAt: number = Number.NEGATIVE_INFINITY
  /** Since when the end may be sent. */
  endedAt = 0
  /** Failed attempts since the last change. */
  failures = 0
  nextAt = 0
  /** When this server last got a notice through that says how things stand. */
  sentAt: number = Number.NEGATIVE_INFINITY
  seesHarm = false
  isSending = false
  /** Whether the notice on its way is a page that may stand for other topics. */
  isSharing = false
  /** The id that the receiver has for the last incident that this server saw end. */
  endedId: string | undefined
  /** Since the last change, an attempt has failed after a long time. The other servers should not wait for the next. */
  hasStalled = false
  /** Since when another server is sending a mail about this topic. */
  #awaitedSince: number | undefined
  #isEnding = false
  #firesElsewhere = false
  /** The entry whose harms were last read. */
  #read: SentNotice | undefined
  /** Since when no server sees anything wrong, although the entry of this version is a "down". */
  #unended: { readonly version: number; readonly since: number } | undefined
  /** The version of a "down" whose end no server knows. It does not stand for the next incident. */
  #outdated: number | undefined

  get isPending(): boolean {
    return this.harms.news.length > 0 || (this.#isEnding && !this.isHeldOpen && !this.#firesElsewhere)
  }

  /** Whether the incident is over, but something has flapped, and is likely to fail again. */
  get isHeldOpen(): boolean {
    return this.#isEnding && this.harms.hasFlapping
  }

  /** Whether it has had no harm for so long that a new topic would do the same. */
  get isSpent(): boolean {
    return !this.isSending && this.harms.isEmpty
  }

  /** Since when the alert is open at the receiver, although no server sees it or its end. Infinity otherwise. */
  get abandonedAt(): number {
    return this.#unended?.since ?? Number.POSITIVE_INFINITY
  }

  see(alert: Alert | undefined, sent: SentNotice | undefined, moment: TopicMoment): void {
    const { now, isOld, unresolved, firesElsewhere } = moment
    const before = this.alert?.incident
    const wasHeld = this.isHeldOpen || this.#firesElsewhere
    const wereNews = new Set(this.harms.news.map(({ key }) => key))
    this.alert = alert ?? this.alert
    this.#firesElsewhere = firesElsewhere
    const incident = this.alert?.incident
    const harms = this.alert === undefined ? [] : harmsIn(this.alert)
    this.seesHarm = harms.some(({ isOver }) => !isOver)
    this.read(sent, now)
    const inAlerts = sent?.alerts && harmKeysIn(sent.alerts)
    this.harms.see(harms, now, { ...moment, isOpen: this.isOpen(sent) }, inAlerts, this.shared)
    if (this.alert !== undefined) this.shared.see(this.alert, moment)
    const hasEnded = incident?.upAt !== undefined && (before?.id !== incident.id || before.upAt === undefined)
    if (hasEnded)
      this.#isEnding = before !== undefined || !isOld || sent?.id === incident.id || (sent?.at ?? 0) <= incident.upAt
    if (incident?.upAt === undefined || unresolved === undefined) this.#isEnding = false
    this.#followUnended(incident, unresolved, now)
    if (hasEnded || wasHeld) this.endedAt = now
    if (hasEnded || this.harms.news.some(({ key }) => !wereNews.has(key))) {
      this.failures = 0
      this.nextAt = 0
    }
    if (hasEnded) this.sentAt = Number.NEGATIVE_INFINITY
    if (hasEnded) this.endedId = unresolved?.id
    if (this.failures === 0) this.hasStalled = false
  }

  /**
   * Holds this server's notices back while another one `isSending`, but no longer than a mail can take. Afterwards the servers that have
   * waited go in the order of their ranks.
   */
  awaitOther(isSending: boolean, { now, rank }: Pick<NoticeSender, 'now' | 'rank'>): void {
    this.#awaitedSince = isSending ? (this.#awaitedSince ?? now) : undefined
    if (this.#awaitedSince !== undefined && now - this.#awaitedSince <= MAIL_MS_MAX)
      this.nextAt = Math.max(this.nextAt, now + 1 + rank * HAND_OVER_MS)
  }

  /** Whether the entry is about the incident that this server follows. */
  isOpen(sent: SentNotice | undefined): sent is SentNotice {
    return sent?.status === 'down' && sent.at !== this.#outdated
  }

  /** Takes note of what the last notice has told. */
  read(sent: SentNotice | undefined, now: LivedTime): void {
    if (!this.isOpen(sent) || sent.at === this.#read?.at) return
    const keys = sent.harms?.split(' ') ?? guessHarms(this.alert, sent)
    if (keys.length === 0) return
    // An entry that has only dropped some findings or alerts is no new notice.
    const isAmended = sent.at - 1 === this.#read?.at && sent.update === this.#read.update
    const old = new Set(isAmended ? this.#read?.harms?.split(' ') : [])
    const isFresh = (key: string): boolean => !old.has(key)
    this.harms.tell(keys.filter(isFresh), isAmended ? [] : (sent.flapping?.split(' ') ?? []), now)
    this.shared.release(keys)
    if (!isAmended) this.toldAt = now
    this.#read = sent
  }

  #followUnended(incident: Incident | undefined, sent: SentNotice | undefined, now: LivedTime): void {
    const isLasting = this.#isEnding || this.#firesElsewhere || (incident !== undefined && incident.upAt === undefined)
    if (sent === undefined || isLasting) this.#unended = undefined
    else if (this.#unended?.version !== sent.at) this.#unended = { version: sent.at, since: now }
    else if (now - this.#unended.since >= UNENDED_MS) this.#outdated = sent.at
  }
}

/** An entry without harms covers as many services as it has counted, or else all. Only the alert that is seen here has their keys. */
function guessHarms(alert: Alert | undefined, { services }: SentNotice): readonly string[] {
  if (alert === undefined) return []
  const { findings, incident } = alert
  const harms = findings ?? harmsOf({ ...incident, services: incident.services.slice(0, services) })
  return harms.flatMap(({ key, isOver }) => (isOver ? [] : key))
}

/** A server that knows the end has sent it by then, if it can. */
const UNENDED_MS = 600_000
/** By then a server has heard that the one before it has begun to send. */
const HAND_OVER_MS = 5000

import { lacksContact } from '@windrose/fleet'
import { alertsOf, findOver, harmKeysIn, harmKeysOf } from './open-alerts.ts'
import { type NoticeSender, RANK_MS } from './send-now.ts'
import type { OpenAlert, SentNotice } from './sent-notices.ts'
import type { ClaimedHarms } from './waits/claimed-harms.ts'

/** The failures under one topic of notices, as this server and the others see them. */
export interface TopicState {
  /** The keys of the harms that are present here, or that flap. */
  readonly here: readonly string[]
  /** The same for the other servers. Undefined if that is not known. */
  readonly elsewhere: readonly string[] | undefined
  readonly shared: Pick<ClaimedHarms, 'has' | 'extend'>
  readonly attempts: readonly number[]
  /** Whether its checks have caught up with its start, and with the end of a cut. */
  readonly isSettled: boolean
  /** Whether it can tell that harms are over which no server sees. */
  readonly knowsEnd: (keys: readonly string[]) => boolean
}

/** Follows the open alerts of one topic at PagerDuty or Alertmanager, and says which to repeat and which to resolve. */
export class AlertReview {
  /** The keys of the harms whose alerts the other servers must leave open. */
  held: readonly string[] = []
  /** The alerts that may still have harm. */
  lasting: readonly OpenAlert[] = []
  /** The alerts that this server should resolve now. */
  ending: readonly OpenAlert[] = []
  /** By update: since when its alert has been over, in milliseconds of LivedClock. */
  #overSince: ReadonlyMap<number, number> = new Map()

  /** Call it at every beat. `sent` is undefined unless the topic is open at the receiver. */
  see(sent: SentNotice | undefined, sight: TopicState, { now, rank, contact, isInMinority }: NoticeSender): void {
    const open = sight.shared.extend(alertsOf(sent))
    const canJudge = sight.isSettled && !lacksContact(contact)
    this.held = canJudge ? sight.here : [...new Set([...sight.here, ...harmKeysIn(open)])]
    const seen = new Set([...this.held, ...(sight.elsewhere ?? harmKeysIn(open))])
    const mayEnd = canJudge && sight.elsewhere !== undefined && (!isInMinority || sent?.isOwn === true)
    const over = mayEnd
      ? findOver(open, sight.attempts, seen, sight.shared).filter((alert) => sight.knowsEnd(harmKeysOf(alert)))
      : []
    this.#overSince = new Map(over.map(({ update }) => [update, this.#overSince.get(update) ?? now]))
    // A repetition of an alert that is over could arrive after the end from another server.
    this.lasting = open.filter((alert) => !over.includes(alert))
    this.ending = over.filter(({ update }) => now >= this.#overSince.get(update)! + CALM_MS + rank * RANK_MS)
  }
}

/** By then all servers have stopped repeating the alert, and a site that recovers as a whole has sent its one end. */
const CALM_MS = 10_000

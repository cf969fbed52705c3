import { seeRemedies } from '@windrose/api'
import type { NotifyTarget } from '@windrose/config'
import type { Notice } from '../compose-notice.ts'

/** How a kind of receiver treats messages, and how they are composed for it. */
export interface ReceiverFormat {
  /** Whether it keeps an alert for each update. The others get one end, since they take "up" for the end of all harm. */
  readonly keepsAlerts: boolean
  /** Whether it merges the alerts that have equal labels, so that every server sends to it at once. */
  readonly mergesAlerts: boolean
  /** Whether it forgets what is not repeated. Each request then has all open alerts, and an end is repeated too. */
  readonly forgetsAlerts: boolean
  /** Whether an alert there never ends by itself. An attempt is then resolved even if it seems to have failed. */
  readonly needsEnd: boolean
  /** It may take minutes to accept a message, and drops a copy that has the same id. */
  readonly isMail?: boolean
  /** After so long, it gets its open alerts again. */
  readonly repeatMs: number
  /** Returns one body for each request. */
  readonly compose: (message: NoticeMessage, context: ComposeContext) => readonly object[]
}

/** A receiver that shows each message once, and keeps no state. */
export const STATELESS: Omit<ReceiverFormat, 'compose'> = {
  keepsAlerts: false,
  mergesAlerts: false,
  forgetsAlerts: false,
  needsEnd: false,
  repeatMs: Number.POSITIVE_INFINITY,
}

/** The fields of a notice that the receivers' formats read. The message of `windrose notify test` has no more. */
export type NoticeMessage = Omit<Notice, 'kind' | 'harms'> & {
  readonly kind: Notice['kind'] | 'test'
  /** For PagerDuty and Alertmanager. */
  readonly alerts?: AlertChanges
}

/** The alerts that a message triggers or repeats, and those that it resolves. */
export type AlertChanges = Readonly<Record<'firing' | 'ended', readonly Pick<Notice, 'update' | 'text'>[]>>

/** The alerts of one incident at a receiver, by their updates. */
export interface OpenAlerts {
  /** Those that were attempted, and are not resolved. */
  readonly attempts: readonly number[]
  /** Those of a `site_down` that are tickets. */
  readonly tickets: readonly number[]
}

/** The receiver, the ids and the times that a format needs besides the message. */
export interface ComposeContext extends OpenAlerts {
  /** Equal in all attempts to send one message to one receiver, and in no others. */
  readonly messageId: string
  readonly target: NotifyTarget
  /** The fleet's `health.namespace`. */
  readonly namespace: string
  /** The present time in epoch milliseconds: here, and at the receiver if it has replied before. */
  readonly ourTime: number
  readonly theirTime: number | undefined
}

/** The alerts that a message triggers and resolves. A test names none, because it has only one. */
export function changesOf(message: NoticeMessage): AlertChanges {
  return (
    message.alerts ?? (message.status === 'up' ? { firing: [], ended: [message] } : { firing: [message], ended: [] })
  )
}

/** A sentence to append for receivers that show only the text. The others have a field for the kind. */
export function remedyOf({ status, kind }: NoticeMessage): string {
  return status === 'up' || kind === 'test' ? '' : ` What to do: ${seeRemedies([kind])}.`
}

/** The size limit of a message's text. JSON makes at most six octets of one, so this fits every receiver. */
export const TEXT_OCTETS_MAX = 4000

/**
 * Cuts a text to a size, and marks the cut. It counts octets of UTF-8, which are never fewer than the characters, however a receiver counts
 * these.
 */
export function shorten(text: string, octetsMax: number): string {
  if (Buffer.byteLength(text) <= octetsMax) return text
  return `${text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(octetsMax - 3)).read)}...`
}

import type { AnyKind, IncidentBody, Severity } from '@windrose/api'
import type { NotifyTarget } from '@windrose/config'
import type { Impact } from '@windrose/fleet'

/** How a kind of receiver treats messages, and how they are composed for it. */
export interface ReceiverFormat {
  /** Whether it keeps an alert for each update. The others get one end, since they take "up" for the end of all problems. */
  readonly keepsAlerts: boolean
  /** Whether it merges the alerts that have equal labels, and forgets those that are not repeated. Every server then sends to it at once. */
  readonly mergesAlerts: boolean
  /** Whether an alert there never ends by itself. An attempt is then resolved even if it seems to have failed. */
  readonly needsEnd: boolean
  /** It may take minutes to accept a message, and drops a copy that has the same id. */
  readonly isMail?: boolean
  /** After so long, it gets its open alerts again. */
  readonly repeatMs: number
  /** Returns one body for each request. */
  readonly compose: (message: Notification, context: ComposeContext) => readonly object[]
}

/** A receiver that shows each message once, and keeps no state. */
export const STATELESS: Omit<ReceiverFormat, 'compose'> = {
  keepsAlerts: false,
  mergesAlerts: false,
  needsEnd: false,
  repeatMs: Number.POSITIVE_INFINITY,
}

/** A message to people: problems have begun, have got worse, or are over. Commands and URLs get it as JSON, as the manual describes it. */
export interface Notification {
  readonly status: 'down' | 'up'
  readonly kind: AnyKind | 'test'
  readonly subject: string
  readonly severity: Severity
  /** The places that it speaks for, if they are half of all places or fewer; otherwise empty. */
  readonly seenFrom: readonly string[]
  /** 0 in the first message of an incident, and one more in each that has news. Its end has the last number. */
  readonly update: number
  readonly text: string
  /** The link to the dashboard. Empty if no other machine can open it. */
  readonly link: string
  readonly harms?: readonly (Pick<Impact, 'kind' | 'service' | 'clients'> &
    Readonly<Record<'isNew' | 'isFlapping', boolean>>)[]
  readonly incident: IncidentBody
  /** For PagerDuty and Alertmanager. */
  readonly alerts?: AlertChanges
}

/** The alerts that a message triggers or repeats, and those that it resolves. */
export type AlertChanges = Readonly<Record<'firing' | 'ended', readonly Alert[]>>

/** One update of a notification, as PagerDuty and Alertmanager keep it. */
export type Alert = Pick<Notification, 'update' | 'text'> & { readonly noAddress?: boolean | undefined }

/** The receiver, the ids and the times that a format needs besides the message. */
export interface ComposeContext {
  /** The updates of a `site_down` that are tickets. */
  readonly tickets: readonly number[]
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
export function changesOf(message: Notification): AlertChanges {
  return (
    message.alerts ?? (message.status === 'up' ? { firing: [], ended: [message] } : { firing: [message], ended: [] })
  )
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

import type { Notice } from './compose-notice.ts'
import { type AlertChanges, shorten } from './formats/format.ts'
import { addAlert, alertsOf, harmKeysIn } from './open-alerts.ts'
import type { OpenAlert, SentNotice } from './sent-notices.ts'

interface AlertsContext {
  /** The previous notice of the same incident. */
  readonly last: SentNotice | undefined
  /** The keys of the harms that are the reason for the notice. */
  readonly news: readonly string[]
  readonly tickets: readonly number[]
  readonly repeated: readonly OpenAlert[]
  readonly ending: readonly OpenAlert[]
  /** The present text about some harms, if this server sees any of them. */
  readonly describe: (keys: ReadonlySet<string>) => string | undefined
}

/**
 * Composes the alerts that a notice triggers and resolves, each with a text about its own failures. The ledger gets those that are
 * `recorded`.
 */
export function composeAlerts(
  { status, update, text }: Notice,
  { last, news, tickets, repeated, ending, describe }: AlertsContext,
): AlertChanges & { readonly recorded: readonly OpenAlert[] } {
  const before = alertsOf(last)
  if (status === 'up') {
    const ended = before.map(({ update }) => ({ update, text }))
    return { firing: [], ended, recorded: before.map(({ update }) => ({ update, harms: '' })) }
  }
  const repeat = (alert: OpenAlert): Text => ({
    update: alert.update,
    text: describe(harmKeysIn([alert])) ?? alert.text ?? text,
  })
  if (news.length === 0) return { firing: repeated.map(repeat), ended: ending.map(describeEnd), recorded: before }
  const added = { update, harms: news.join(' '), text: shorten(text, KEPT_OCTETS_MAX) }
  const { open, displaced } = addAlert(before, added, tickets)
  const staying = open.filter((alert) => repeated.some(({ update }) => update === alert.update))
  return { firing: [...staying.map(repeat), { update, text }], ended: displaced.map(repeat), recorded: open }
}

type Text = AlertChanges['firing'][number]

function describeEnd({ update, text }: OpenAlert): Text {
  return { update, text: `Resolved, but other alerts stay open.${text === undefined ? '' : ` It said: ${text}`}` }
}

const KEPT_OCTETS_MAX = 500

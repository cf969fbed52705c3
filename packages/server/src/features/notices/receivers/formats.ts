import { createHash } from 'node:crypto'
import { seeRemedies } from '@windrose/api'
import type { Notice } from '../compose-notice.ts'

/** What the formats need of a notice. The message of `windrose notify test` has no more. */
export type Message = Omit<Notice, 'kind' | 'harms'> & {
  readonly kind: Notice['kind'] | 'test'
  /** For PagerDuty and Alertmanager. */
  readonly alerts?: AlertChanges
}

/** The alerts that a message triggers or repeats, and those that it resolves. */
export type AlertChanges = Readonly<Record<'firing' | 'ended', readonly Pick<Notice, 'update' | 'text'>[]>>

/** The alerts of one incident at a receiver, by their updates. */
export interface OpenAlerts {
  /** Those that this release has attempted, and has not resolved. */
  readonly attempts: readonly number[]
  /** Those of a `site_down` that are tickets. */
  readonly tickets: readonly number[]
  /** Version 0.4.0 has sent some of them. */
  readonly hasOldKeys: boolean
}

/** https://api.slack.com/reference/surfaces/formatting#escaping */
export function printForSlack(message: Message): object {
  const { status, severity, text, link } = message
  const escaped = text.replace(/[&<>]/g, (sign) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[sign]!)
  return {
    text: `${status === 'up' ? ':white_check_mark:' : severity === 'ticket' ? ':warning:' : ':rotating_light:'} ${escaped}${remedyOf(message)} <${link}|windrose>`,
  }
}

/**
 * Prints an Adaptive Card for a workflow of Teams, which takes 28 KB. Unlike a TextBlock, a TextRun is not read as Markdown.
 * https://learn.microsoft.com/microsoftteams/platform/webhooks-and-connectors/how-to/add-incoming-webhook
 */
export function printForTeams(message: Message): object {
  const { status, severity, text, link } = message
  const marked = `${status === 'up' ? '✅' : severity === 'ticket' ? '⚠️' : '🚨'} ${shorten(text, TEXT_OCTETS_MAX)}${remedyOf(message)}`
  const content = {
    $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
    type: 'AdaptiveCard',
    version: '1.2',
    body: [{ type: 'RichTextBlock', inlines: [{ type: 'TextRun', text: marked }] }],
    actions: [{ type: 'Action.OpenUrl', title: 'Open windrose', url: link }],
  }
  return {
    type: 'message',
    attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content }],
  }
}

/** A chat shows only the text. The other formats have a field for the kind. */
function remedyOf({ status, kind }: Message): string {
  return status === 'up' || kind === 'test' ? '' : ` What to do: ${seeRemedies([kind])}.`
}

/**
 * Prints the events for PagerDuty, one for each request. The host adds the routing key. `scope` tells apart the fleets and
 * receivers that share one. https://github.com/PagerDuty/developer-docs/blob/main/docs/events-API-v2/02-Trigger-Events.md
 */
export function printForPagerDuty(
  notice: Message,
  scope: readonly string[],
  { attempts, hasOldKeys }: OpenAlerts,
): readonly object[] {
  const { status, kind, subject, severity, link, incident } = notice
  // Servers without contact give one outage different ids, so only the keys of version 0.4.0 have one. A key has at most 255 characters.
  const keyOf = (number: number, ...id: readonly string[]): string => {
    const hash = createHash('sha256').update(JSON.stringify([scope, kind, subject, ...id]))
    return `windrose-${hash.digest('hex').slice(0, 32)}-${number}`
  }
  // PagerDuty drops the end of an alert that it does not have.
  const resolve = (number: number): readonly object[] =>
    [keyOf(number), ...(hasOldKeys ? [keyOf(number, incident.id)] : [])].map((key) => ({
      event_action: 'resolve',
      dedup_key: key,
    }))
  const { firing, ended } = changesOf(notice)
  const triggers = firing.map(({ update, text }) => {
    const payload = {
      summary: shorten(text, SUMMARY_OCTETS_MAX),
      source: subject || 'windrose',
      severity: severity === 'page' ? 'critical' : 'warning',
      class: kind,
      custom_details: { text: shorten(text, TEXT_OCTETS_MAX), incident: incident.id, update },
    }
    return { event_action: 'trigger', dedup_key: keyOf(update), payload, client: 'windrose', client_url: link }
  })
  // Version 0.4.0 records no attempts, so its next update may have arrived too.
  const unconfirmed = status === 'up' ? [...attempts, ...(hasOldKeys ? [notice.update + 1] : [])] : []
  return [...triggers, ...[...new Set([...ended.map(({ update }) => update), ...unconfirmed])].flatMap(resolve)]
}

const SUMMARY_OCTETS_MAX = 1024
/** JSON makes at most six octets of one, so this fits every receiver. */
const TEXT_OCTETS_MAX = 4000

/** It counts octets of UTF-8, which are never fewer than the characters, however a receiver counts these. */
export function shorten(text: string, octetsMax: number): string {
  if (Buffer.byteLength(text) <= octetsMax) return text
  return `${text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(octetsMax - 3)).read)}...`
}

/** A test names no alerts, because it has only one. */
function changesOf(message: Message): AlertChanges {
  return (
    message.alerts ?? (message.status === 'up' ? { firing: [], ended: [message] } : { firing: [message], ended: [] })
  )
}

interface AlertmanagerContext extends Pick<OpenAlerts, 'tickets'> {
  /** `namespace` and the user's own; undefined for an alert with the labels of release b7b9a8c8, while that is supported. */
  readonly labels: Readonly<Record<string, string>> | undefined
  /** The present time in epoch milliseconds: here, and at the Alertmanager if it has replied before. */
  readonly ourTime: number
  readonly theirTime: number | undefined
}

/**
 * Prints the body for Alertmanager, which merges alerts with equal labels, and ends those that are not repeated:
 * https://prometheus.io/docs/alerting/latest/alerts_api/
 *
 * It reads times by its own clock. It refuses an alert that starts in its future, and fires one that ends there.
 */
export function printForAlertmanager(
  notice: Message,
  { labels, tickets, ourTime, theirTime }: AlertmanagerContext,
): object {
  const { kind, subject, link, incident } = notice
  const { alertname, about } = ALERT_LABELS[kind] ?? { alertname: alertnameOf(kind), about: 'subject' }
  const severityOf = (update: number): string =>
    kind !== 'site_down' ? notice.severity : tickets.includes(update) ? 'ticket' : 'page'
  const convert = (time: string): string =>
    new Date((theirTime ?? ourTime) - Math.max(0, ourTime - Date.parse(time))).toISOString()
  const print = ({ update, text }: Pick<Notice, 'update' | 'text'>, endsAt: string | null): object => ({
    labels: {
      ...(labels === undefined ? {} : { severity: severityOf(update), ...labels }),
      alertname,
      ...(subject !== '' && { [about]: subject }),
      ...(update > 0 && { update: `${update}` }),
    },
    annotations: { summary: text },
    ...(theirTime === undefined ? {} : { startsAt: convert(incident.downAt) }),
    ...(endsAt === null ? {} : { endsAt: convert(endsAt) }),
    generatorURL: link,
  })
  const { firing, ended } = changesOf(notice)
  return [
    ...firing.map((one) => print(one, null)),
    ...ended.map((one) => print(one, incident.upAt ?? new Date(ourTime).toISOString())),
  ]
}

/** `WindroseStoresLost` */
function alertnameOf(kind: string): string {
  return `Windrose_${kind}`.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())
}

const ALERT_LABELS: Readonly<Partial<Record<Message['kind'], { alertname: string; about: string }>>> = {
  site_down: { alertname: 'WindroseIncident', about: 'site' },
  endpoints_unconfirmed: { alertname: 'WindroseEndpointsUnconfirmed', about: 'site' },
  cut_off: { alertname: 'WindroseServerCutOff', about: 'server' },
  test: { alertname: 'WindroseTest', about: 'server' },
}

import { createHash } from 'node:crypto'
import type { Notice } from '../compose-notice.ts'

/** What the formats need of a notice. The message of `windrose notify test` has no more. */
export type Message = Pick<Notice, 'status' | 'subject' | 'seenFrom' | 'update' | 'text' | 'link' | 'incident'> & {
  readonly kind: Notice['kind'] | 'test'
}

/** https://api.slack.com/reference/surfaces/formatting#escaping */
export function printForSlack({ status, text, link }: Message): object {
  const escaped = text.replace(/[&<>]/g, (sign) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[sign]!)
  return { text: `${status === 'up' ? ':white_check_mark:' : ':rotating_light:'} ${escaped} <${link}|windrose>` }
}

/**
 * Prints an Adaptive Card for a workflow of Teams, which takes 28 KB. Unlike a TextBlock, a TextRun is not read as Markdown.
 * https://learn.microsoft.com/microsoftteams/platform/webhooks-and-connectors/how-to/add-incoming-webhook
 */
export function printForTeams({ status, text, link }: Message): object {
  const marked = `${status === 'up' ? '✅' : '🚨'} ${shorten(text, TEXT_OCTETS_MAX)}`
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

/**
 * Prints the events for PagerDuty, one for each request. The host adds the routing key. `scope` tells apart the fleets and
 * receivers that share one. https://github.com/PagerDuty/developer-docs/blob/main/docs/events-API-v2/02-Trigger-Events.md
 */
export function printForPagerDuty(notice: Message, scope: readonly string[]): readonly object[] {
  const { status, kind, subject, update, text, link, incident } = notice
  // A key has at most 255 characters.
  const hash = createHash('sha256')
    .update(JSON.stringify([scope, kind, subject, incident.id]))
    .digest('hex')
  const keyOf = (number: number): string => `windrose-${hash.slice(0, 32)}-${number}`
  const resolve = (number: number): object => ({ event_action: 'resolve', dedup_key: keyOf(number) })
  const { open, displaced } = alertsAfter(update)
  // The next update may have arrived although its response was lost. PagerDuty drops the end of an alert that it does not have.
  if (status === 'up') return [...open, ...(kind === 'site_down' ? [update + 1] : [])].map(resolve)
  const payload = {
    summary: shorten(text, SUMMARY_OCTETS_MAX),
    source: subject,
    severity: ALERT_LABELS[kind].severity === 'page' ? 'critical' : 'warning',
    class: kind,
    custom_details: { text: shorten(text, TEXT_OCTETS_MAX), incident: incident.id, update },
  }
  return [
    { event_action: 'trigger', dedup_key: keyOf(update), payload, client: 'windrose', client_url: link },
    ...displaced.map(resolve),
  ]
}

const SUMMARY_OCTETS_MAX = 1024
/** JSON makes at most six octets of one, so this fits every receiver. */
const TEXT_OCTETS_MAX = 4000

/** It counts octets of UTF-8, which are never fewer than the characters, however a receiver counts these. */
function shorten(text: string, octetsMax: number): string {
  if (Buffer.byteLength(text) <= octetsMax) return text
  return `${text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(octetsMax - 3)).read)}...`
}

/**
 * A change of an open alert wakes nobody, so each update is an alert of its own. The first alert and the newest updates are open;
 * each further update ends the oldest one.
 */
function alertsAfter(update: number): Readonly<Record<'open' | 'displaced', readonly number[]>> {
  const ended = Math.max(0, update - OPEN_UPDATES_MAX)
  return {
    open: [0, ...Array.from({ length: update - ended }, (_, i) => ended + 1 + i)],
    displaced: ended > 0 ? [ended] : [],
  }
}

const OPEN_UPDATES_MAX = 9

interface AlertmanagerContext {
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
export function printForAlertmanager(notice: Message, { labels, ourTime, theirTime }: AlertmanagerContext): object {
  const { kind, subject, text, link, incident } = notice
  const { alertname, about, severity } = ALERT_LABELS[kind]
  const convert = (time: string): string =>
    new Date((theirTime ?? ourTime) - Math.max(0, ourTime - Date.parse(time))).toISOString()
  const print = (update: number, endsAt: string | null): object => ({
    labels: {
      ...(labels === undefined ? {} : { severity, ...labels }),
      alertname,
      [about]: subject,
      ...(update > 0 && { update: `${update}` }),
    },
    annotations: { summary: text },
    ...(theirTime === undefined ? {} : { startsAt: convert(incident.downAt) }),
    ...(endsAt === null ? {} : { endsAt: convert(endsAt) }),
    generatorURL: link,
  })
  const { open, displaced } = alertsAfter(notice.update)
  return [
    ...open.map((update) => print(update, incident.upAt)),
    ...displaced.map((update) => print(update, new Date(ourTime).toISOString())),
  ]
}

const ALERT_LABELS: Readonly<Record<Message['kind'], { alertname: string; about: string; severity: string }>> = {
  site_down: { alertname: 'WindroseIncident', about: 'site', severity: 'page' },
  endpoints_unconfirmed: { alertname: 'WindroseEndpointsUnconfirmed', about: 'site', severity: 'page' },
  cut_off: { alertname: 'WindroseServerCutOff', about: 'server', severity: 'ticket' },
  // A test takes the route of a real page.
  test: { alertname: 'WindroseTest', about: 'server', severity: 'page' },
}

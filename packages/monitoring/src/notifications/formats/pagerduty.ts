import { hash } from 'node:crypto'
import {
  type ComposeContext,
  changesOf,
  type Notification,
  type ReceiverFormat,
  shorten,
  TEXT_OCTETS_MAX,
} from './format.ts'

/** The format for PagerDuty. */
export const PAGERDUTY: ReceiverFormat = {
  keepsAlerts: true,
  mergesAlerts: false,
  needsEnd: true,
  // A server without contact may have resolved a page whose problem lasts.
  repeatMs: 300_000,
  compose: composeForPagerDuty,
}

/**
 * Composes the events for PagerDuty, one for each request. The host adds the routing key.
 * https://github.com/PagerDuty/developer-docs/blob/main/docs/events-API-v2/02-Trigger-Events.md
 */
function composeForPagerDuty(notification: Notification, { target, namespace }: ComposeContext): readonly object[] {
  // Fleets, and receivers of different services, may share a routing key. The end of one alert must not end the other's.
  const scope = [namespace, ...(target.services ?? []), ...(target.team === undefined ? [] : [`team:${target.team}`])]
  const { kind, subject, severity, link, incident } = notification
  // Servers without contact give one outage different ids, so a key has none. A key has at most 255 characters.
  const dedupKey = (number: number): string => {
    const digest = hash('sha256', JSON.stringify([scope, kind, subject]), 'hex')
    return `windrose-${digest.slice(0, 32)}-${number}`
  }
  // PagerDuty drops the end of an alert that it does not have.
  const resolve = (number: number): object => ({ event_action: 'resolve', dedup_key: dedupKey(number) })
  const { firing, ended } = changesOf(notification)
  const triggers = firing.map(({ update, text }) => {
    const payload = {
      summary: shorten(text, SUMMARY_OCTETS_MAX),
      source: subject || 'windrose',
      severity: severity === 'page' ? 'critical' : 'warning',
      class: kind,
      custom_details: { text: shorten(text, TEXT_OCTETS_MAX), incident: incident.id, update },
    }
    return {
      event_action: 'trigger',
      dedup_key: dedupKey(update),
      payload,
      client: 'windrose',
      ...(link !== '' && { client_url: link }),
    }
  })
  return [...triggers, ...ended.map(({ update }) => resolve(update))]
}

const SUMMARY_OCTETS_MAX = 1024

import { createHash } from 'node:crypto'
import { changesOf, type Format, type Message, type PrintContext, shorten, TEXT_OCTETS_MAX } from './format.ts'

export const PAGERDUTY: Format = {
  keepsAlerts: true,
  mergesAlerts: false,
  forgetsAlerts: false,
  needsEnd: true,
  // A server without contact may have resolved a page whose harm lasts.
  repeatMs: 300_000,
  print: printForPagerDuty,
}

/**
 * Prints the events for PagerDuty, one for each request. The host adds the routing key.
 * https://github.com/PagerDuty/developer-docs/blob/main/docs/events-API-v2/02-Trigger-Events.md
 */
function printForPagerDuty(
  notice: Message,
  { target, namespace, attempts, hasOldKeys }: PrintContext,
): readonly object[] {
  // Fleets, and receivers of different services, may share a routing key. The end of one alert must not end the other's.
  const scope = [namespace, ...(target.services ?? []), ...(target.team === undefined ? [] : [`team:${target.team}`])]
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

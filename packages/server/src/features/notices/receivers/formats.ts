import type { AlertKind } from '../alert-watch.ts'
import type { Notice } from '../compose-notice.ts'

/** https://api.slack.com/reference/surfaces/formatting#escaping */
export function printForSlack({ status, text, link }: Notice): object {
  const escaped = text.replace(/[&<>]/g, (sign) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[sign]!)
  return { text: `${status === 'up' ? ':white_check_mark:' : ':rotating_light:'} ${escaped} <${link}|windrose>` }
}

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
export function printForAlertmanager(notice: Notice, { labels, ourTime, theirTime }: AlertmanagerContext): object {
  const { kind, subject, text, link, incident } = notice
  const { alertname, about, severity } = ALERT_LABELS[kind]
  const convert = (time: string): string =>
    new Date((theirTime ?? ourTime) - Math.max(0, ourTime - Date.parse(time))).toISOString()
  return [
    {
      labels: { ...(labels === undefined ? {} : { severity, ...labels }), alertname, [about]: subject },
      annotations: { summary: text },
      ...(theirTime === undefined ? {} : { startsAt: convert(incident.downAt) }),
      ...(incident.upAt === null ? {} : { endsAt: convert(incident.upAt) }),
      generatorURL: link,
    },
  ]
}

const ALERT_LABELS: Readonly<Record<AlertKind, { alertname: string; about: string; severity: string }>> = {
  site_down: { alertname: 'WindroseIncident', about: 'site', severity: 'page' },
  endpoints_unconfirmed: { alertname: 'WindroseEndpointsUnconfirmed', about: 'site', severity: 'page' },
  cut_off: { alertname: 'WindroseServerCutOff', about: 'server', severity: 'ticket' },
}

import type { IncidentBody } from '@windrose/api'
import { incidentText } from '@windrose/api'
import { printIncident } from '../incidents/incident.ts'
import type { Alert, AlertKind } from './alert-watch.ts'

/** A message to people: an incident or a problem has begun, or it is over. Commands and URLs get it as JSON. */
export interface Notice {
  readonly status: 'down' | 'up'
  readonly kind: AlertKind
  /** The site; for `cut_off` the server. */
  readonly subject: string
  /** The places that it speaks for, if they are half of all places or fewer; otherwise empty. */
  readonly seenFrom: readonly string[]
  /** The text for people. */
  readonly text: string
  /** The link to the dashboard. */
  readonly link: string
  readonly incident: IncidentBody
}

export interface NoticeContext extends Pick<Notice, 'seenFrom' | 'link'> {
  /** The present answer of the dashboard to whether users are hurt. */
  readonly heading: (() => string) | undefined
  readonly titleOf: (site: string) => string
}

/** The heading ends the notice of an incident. It speaks of all users, so a minority of the places leaves it out. */
export function composeNotice(alert: Omit<Alert, 'canConfirm'>, context: NoticeContext): Notice {
  const { seenFrom, link, heading, titleOf } = context
  const { kind, subject } = alert
  const incident = printIncident(alert.incident)
  const status = incident.upAt === null ? 'down' : 'up'
  const what = TEXTS[kind][status]({ incident, subject, titleOf })
  const text =
    seenFrom.length > 0
      ? `seen from ${seenFrom.join(', ')} only: ${what}.`
      : `${what}.${kind === 'site_down' && heading !== undefined ? ` ${heading()}` : ''}`
  return { status, kind, subject, seenFrom, text, link, incident }
}

type Text = (about: Pick<Notice, 'incident' | 'subject'> & Pick<NoticeContext, 'titleOf'>) => string

const siteText: Text = ({ incident, titleOf }) => incidentText(incident, titleOf)

const TEXTS: Readonly<Record<AlertKind, Readonly<Record<Notice['status'], Text>>>> = {
  site_down: { down: siteText, up: siteText },
  endpoints_unconfirmed: {
    down: ({ incident, subject, titleOf }) => `site ${titleOf(subject)} lacks health data: ${incident.reason}`,
    up: ({ subject, titleOf }) => `site ${titleOf(subject)} has health data again`,
  },
  cut_off: {
    down: ({ subject }) => `server ${subject} is cut off: no control server answers, so its health checks do not count`,
    up: ({ subject }) => `server ${subject} is no longer cut off`,
  },
}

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

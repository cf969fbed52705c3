import { type Alert, type ComposeContext, changesOf, type Notification, type ReceiverFormat } from './format.ts'

/** The format for Alertmanager. */
export const ALERTMANAGER: ReceiverFormat = {
  keepsAlerts: true,
  mergesAlerts: true,
  needsEnd: false,
  repeatMs: 15_000,
  compose: (message, context) => [composeForAlertmanager(message, context)],
}

/**
 * Composes the body for Alertmanager, which merges alerts with equal labels, and ends those that are not repeated:
 * https://prometheus.io/docs/alerting/latest/alerts_api/
 *
 * It reads times by its own clock. It refuses an alert that starts in its future, and fires one that ends there.
 */
function composeForAlertmanager(notification: Notification, context: ComposeContext): object {
  const { tickets, ourTime, theirTime } = context
  const labels = labelsOf(context)
  const { kind, subject, link, incident } = notification
  const { alertname, about } = ALERT_LABELS[kind] ?? { alertname: alertnameOf(kind), about: 'subject' }
  const severityOf = (update: number): string =>
    kind !== 'site_down' ? notification.severity : tickets.includes(update) ? 'ticket' : 'page'
  const convert = (time: string): string =>
    new Date((theirTime ?? ourTime) - Math.max(0, ourTime - Date.parse(time))).toISOString()
  const composeAlert = ({ update, text, noAddress }: Alert, endsAt: string | null): object => ({
    labels: {
      severity: severityOf(update),
      ...labels,
      alertname,
      ...(subject !== '' && { [about]: subject }),
      ...(noAddress && kind === 'site_down' && { harm: 'no_address' }),
      ...(update > 0 && { update: `${update}` }),
    },
    annotations: { summary: text },
    ...(theirTime === undefined ? {} : { startsAt: convert(incident.downAt) }),
    ...(endsAt === null ? {} : { endsAt: convert(endsAt) }),
    ...(link !== '' && { generatorURL: link }),
  })
  const { firing, ended } = changesOf(notification)
  return [
    ...firing.map((alert) => composeAlert(alert, null)),
    ...ended.map((alert) => composeAlert(alert, incident.upAt ?? new Date(ourTime).toISOString())),
  ]
}

/** Receivers of different services may share an address, and the end of one alert must not end the other's. */
function labelsOf({ target, namespace }: ComposeContext): Readonly<Record<string, string>> {
  const { services, team } = target
  return {
    namespace,
    ...(services && { services: services.join(',') }),
    ...(team && { team }),
    ...(target.kind === 'url' && target.labels),
  }
}

/** `WindroseStoresLost` */
function alertnameOf(kind: string): string {
  return `Windrose_${kind}`.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())
}

const ALERT_LABELS: Readonly<Partial<Record<Notification['kind'], { alertname: string; about: string }>>> = {
  site_down: { alertname: 'WindroseIncident', about: 'site' },
  endpoints_unconfirmed: { alertname: 'WindroseEndpointsUnconfirmed', about: 'site' },
  cut_off: { alertname: 'WindroseServerCutOff', about: 'server' },
  test: { alertname: 'WindroseTest', about: 'server' },
}

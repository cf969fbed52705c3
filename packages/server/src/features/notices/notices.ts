import { statusHeadline } from '@windrose/api'
import { PARTS } from '@windrose/fleet'
import type { Server } from '../../core/server.ts'
import type { Metric } from '../../metrics/metric.ts'
import type { History } from '../history/recorder.ts'
import type { IncidentTracker } from '../incidents/incident-tracker.ts'
import { AlertWatch } from './alert-watch.ts'
import { dashboardUrl, shareDashboardUrl } from './dashboard-url.ts'
import { Notifier } from './notifier.ts'
import { sendNotice } from './send-notice.ts'

interface Needs {
  readonly incidents: IncidentTracker
  readonly history: History
  readonly status: () => Parameters<typeof statusHeadline>[0]
}

/** Notifies the targets in the configuration of incidents and problems. */
export function startNotices(
  { served, fleet, metrics, id, log, now }: Server,
  { incidents, history, status }: Needs,
): Notifier {
  shareDashboardUrl(served, fleet)
  const alerts = new AlertWatch(fleet, id)
  const notifier = new Notifier({
    settings: () => {
      const { notify, health, control, sites } = served.current.compiled.configuration
      const titleOf = (site: string): string => sites.find(({ name }) => name === site)?.title ?? site
      return { targets: notify, namespace: health.namespace, link: `${dashboardUrl(control)}/#now`, titleOf }
    },
    outlook: (incidents, openTopics) => alerts.poll(incidents, openTopics),
    heading: () => statusHeadline(status()).heading,
    publish: (told) => {
      fleet.publish('told', told, true)
      history.addTold(told)
    },
    send: sendNotice,
    log,
    clock: { now: fleet.clock.now, timeMs: now },
  })
  void notifier.recall(history.told().then(PARTS.told.read))
  incidents.follow((all) => notifier.poll(all))
  metrics.add(NOTICE_METRICS, notifier)
  return notifier
}

const NOTICE_METRICS: readonly Metric<Notifier>[] = [
  {
    name: 'windrose_notifications_total',
    type: 'counter',
    help: 'Attempts to send a notification, by result.',
    collect: ({ counts }) => Object.entries(counts).map(([result, value]) => ({ labels: { result }, value })),
  },
]

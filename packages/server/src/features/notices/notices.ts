import { statusHeadline } from '@windrose/api'
import { within } from '@windrose/system'
import type { Metric } from '../../core/metrics/metric.ts'
import type { Server } from '../../core/server.ts'
import type { HistoryLine } from '../history/history-files.ts'
import type { History } from '../history/recorder.ts'
import type { IncidentTracker } from '../incidents/incident-tracker.ts'
import type { IncidentRecorder } from '../incidents/records/incident-recorder.ts'
import type { Status } from '../status/status.ts'
import { AlertWatch } from './alert-watch.ts'
import { Notifier, type Reporting } from './notifier.ts'
import { startReceivers } from './receivers/start-receivers.ts'
import { readSentNotices } from './sent-notices.ts'

/**
 * Pages people about incidents and some problems, at the targets under `notify`. `alert-watch.ts` collects the alerts, and
 * `topic.ts` compares them with what a receiver was told. `send-now.ts` decides whether this server sends, and `notifier.ts` does so.
 */
export function startNotices(
  server: Server,
  {
    incidents,
    recorder,
    history,
    status,
  }: {
    readonly incidents: IncidentTracker
    readonly recorder: IncidentRecorder
    readonly history: History
    readonly status: Status
  },
): Notifier {
  const receivers = startReceivers(server)

  const reporting: Reporting = {
    headline: (team) => {
      // The end of an outage is still sent after its team has been removed.
      const { teams } = server.served.current.compiled.configuration
      return statusHeadline(status.summary('', teams?.find(({ name }) => name === team)?.name))
    },
    findIncident: (id) => recorder.find(id),
    onPage: (id, page) => recorder.addPage(id, page),
  }
  const notifier = new Notifier(server, new AlertWatch(server.fleet, server.id), reporting, receivers)
  keepSentNotices(server, history, notifier)
  incidents.follow((all) => notifier.poll(all))
  // The next process would send a notice again whose response this one has not seen.
  server.lifecycle.onStop(() => within(server.host.clock, RESPONSE_MS, notifier.settled()))
  server.metrics.add(NOTICE_METRICS, notifier)
  return notifier
}

const RESPONSE_MS = 1000

type SentLine = HistoryLine & { readonly kind: 'told'; readonly told: unknown }

/** The history carries the sent notices over a restart. */
function keepSentNotices({ host }: Server, history: History, notifier: Notifier): void {
  const { files } = history
  const record = (): void => {
    const sent = notifier.sent.current
    if (Object.keys(sent).length > 0)
      files.add({ kind: 'told', at: host.clock.wallMs(), told: sent } satisfies SentLine)
  }
  notifier.sent.follow(record)
  // Receivers of a "down" must be notified of the end, even if the outage lasts for more than a week.
  history.onNewDay(record)
  void notifier.recall(files.newest<SentLine>('told', history.week, 1).then(([line]) => readSentNotices(line?.told)))
}

const NOTICE_METRICS: readonly Metric<Notifier>[] = [
  {
    name: 'windrose_notifications_total',
    type: 'counter',
    help: 'Attempts to send a notification, by result.',
    collect: ({ counts }) => Object.entries(counts).map(([result, value]) => ({ labels: { result }, value })),
  },
]

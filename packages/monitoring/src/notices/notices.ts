import type { Metric, Note, Server } from '@windrose/core'
import type { History } from '@windrose/history'
import { statusHeadline } from '@windrose/messages'
import { BEAT_MS, type Source, within } from '@windrose/system'
import type { Alarm } from '../alarm/describe-alarms.ts'
import { respondsWithErrors } from '../incidents/error-responses.ts'
import type { IncidentTracker } from '../incidents/incident-tracker.ts'
import type { IncidentRecorder } from '../incidents/records/incident-recorder.ts'
import { dnsAddresses } from '../status/dashboard-url.ts'
import type { StatusFeature } from '../status/status.ts'
import { readTopic } from './alert.ts'
import { ALERT_METRICS } from './alert-metrics.ts'
import { AlertWatch } from './alert-watch.ts'
import type { Reporting } from './courier.ts'
import { Findings } from './findings.ts'
import { keepLedger } from './keep-ledger.ts'
import { Notifier } from './notifier.ts'
import { startReceivers } from './receivers/start-receivers.ts'

/**
 * Notifies the receivers under `notify` of incidents, and of the alarms and problems in `findings.ts`. For each receiver, `notifier.ts`
 * lets `topic.ts` compare an alert with what `ledger.ts` says was sent. `send-now.ts` decides whether this server sends the
 * difference, and `courier.ts` does so.
 */
export function startNotices(
  server: Server,
  {
    incidents,
    recorder,
    alarms,
    history,
    status,
  }: {
    readonly incidents: IncidentTracker
    readonly recorder: IncidentRecorder
    readonly alarms: Source<readonly Alarm[]>
    readonly history: History
    readonly status: StatusFeature
  },
): Notifier {
  const receivers = startReceivers(server)

  const reporting: Reporting = {
    headline: (team) => {
      // The end of an outage is still sent after its team has been removed.
      const { teams } = server.served.current.compiled.configuration
      return statusHeadline(status.summary('', teams?.find(({ name }) => name === team)?.name))
    },
    respondsWithErrors: (incident, isChosen) => respondsWithErrors(server.fleet, incident, isChosen),
    findIncident: (id) => recorder.find(id),
    onPage: (id, page) => recorder.addPage(id, page),
  }
  const notifier = new Notifier(server, new AlertWatch(server.fleet, server.id), reporting, receivers)
  void notifier.recall(keepLedger(server, history, notifier.sent))
  incidents.follow((all) => notifier.poll(all))
  // The alarm must get out even if the incidents are stuck, so it has a timer of its own.
  const findings = new Findings(server.fleet, server.id, () => [
    { vantage: server.self.vantage, ...dnsAddresses(server) },
    ...status.dashboards.all().map(({ server: { vantage }, body }) => ({ vantage, ...body })),
  ])
  server.host.clock.every(BEAT_MS, () =>
    notifier.pollFindings(findings.list(alarms.current, incidents.open, chooseNotes(server, notifier))),
  )
  // The next process would send a notice again whose response this one has not seen.
  server.lifecycle.onStop(() => within(server.host.clock, RESPONSE_MS, notifier.settled()))
  server.metrics.add(NOTICE_METRICS, notifier)
  server.metrics.add(ALERT_METRICS, { server, incidents })
  return notifier
}

/** A symptom only keeps a ticket open. During a large outage there are thousands, so they are skipped unless there is one. */
function chooseNotes({ notes }: Server, { sent }: Notifier): readonly Note[] {
  const open = new Set(
    [...sent.openTopics.values()].flatMap((topics) => [...topics].map((topic) => readTopic(topic)?.kind)),
  )
  return notes.tickets.filter(({ kind, isSymptom }) => !isSymptom || open.has(kind))
}

const RESPONSE_MS = 1000

const NOTICE_METRICS: readonly Metric<Notifier>[] = [
  {
    name: 'windrose_notifications_total',
    type: 'counter',
    labelNames: ['result'],
    help: 'Attempts to send a notification, by result: sent or failed. The repeats of open alerts to Alertmanager count only if they fail.',
    collect: ({ counts }) => Object.entries(counts).map(([result, value]) => ({ labels: { result }, value })),
  },
]

import type { Server } from '@windrose/core'
import type { Problem } from '@windrose/fleet'
import type { History } from '@windrose/history'
import { BEAT_MS, type Source, within } from '@windrose/system'
import { respondsWithErrors } from '../incidents/error-responses.ts'
import type { IncidentTracker } from '../incidents/incident-tracker.ts'
import type { IncidentRecorder } from '../incidents/records/incident-recorder.ts'
import { type Dashboards, dnsAddresses } from '../status/dashboard-url.ts'
import type { Reporting } from './courier.ts'
import { Evidence } from './evidence.ts'
import { keepLog } from './keep-log.ts'
import { METRICS } from './metrics.ts'
import { Notifier } from './notifier.ts'
import { PresentProblems } from './present-problems.ts'
import { startReceivers } from './receivers/start-receivers.ts'

/** The features that notifications read. */
interface Inputs {
  readonly incidents: IncidentTracker
  readonly recorder: IncidentRecorder
  readonly alarms: Source<readonly Problem[]>
  readonly history: History
  readonly dashboards: Dashboards
}

/**
 * Notifies the receivers under `notify` of the problems that `present-problems.ts` collects. For each receiver, `tracked-problems.ts`
 * compares them with what `notification-log.ts` says was sent. `outbox.ts` decides when this server sends the difference, and
 * `courier.ts` does so.
 */
export function startNotifications(
  server: Server,
  { incidents, recorder, alarms, history, dashboards }: Inputs,
): Notifier {
  const { fleet, host } = server
  const reporting: Reporting = {
    respondsWithErrors: (incident, isChosen) => respondsWithErrors(fleet, incident, isChosen),
    findChange: (services, at) => recorder.actions.findLast(services, at),
    findIncident: (id) => recorder.find(id),
    onPage: (id, page) => recorder.addPage(id, page),
  }
  const notifier = new Notifier(server, new Evidence(fleet, server.id), reporting, startReceivers(server))
  void notifier.recall(keepLog(server, history, notifier.sent))
  const problems = new PresentProblems(fleet, server.id, () => [
    { vantage: server.self.vantage, ...dnsAddresses(server) },
    ...dashboards.all().map(({ server: { vantage }, body }) => ({ vantage, ...body })),
  ])
  let polled = incidents.all
  const poll = (): void => {
    polled = incidents.all
    notifier.poll(problems.list(alarms.current, incidents.open), polled)
  }
  incidents.follow((all) => all !== polled && poll())
  // The alarm must get out even if the incidents are stuck, so the notifier has a timer of its own.
  host.clock.every(BEAT_MS, poll)
  // The next process would send a notification again whose response this one has not seen.
  server.lifecycle.onStop(() => within(host.clock, RESPONSE_MS, notifier.courier.settled()))
  server.metrics.add(METRICS, { server, problems, notifier })
  return notifier
}

const RESPONSE_MS = 1000

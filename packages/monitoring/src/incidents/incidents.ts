import type { Server } from '@windrose/core'
import type { ClientShares, History } from '@windrose/history'
import { BEAT_MS, Value } from '@windrose/system'
import { IncidentTracker } from './incident-tracker.ts'
import { IncidentArchive } from './records/archive.ts'
import { IncidentRecorder } from './records/incident-recorder.ts'
import { RecordExchange } from './records/record-exchange.ts'
import { type AliasLister, addReportRoutes, type CostReader, listAliases } from './reports/report-routes.ts'

/**
 * Finds outages of sites, and reports on them. `step-incidents.ts` decides when an incident begins and ends, from what
 * `inputs/` reads in the health table. Each server writes a record of each incident, and `records/` keeps those of all servers.
 * `reports/` joins them. The feature `notifications` sends incidents to people, and `availability` sets `costs`.
 */
export function startIncidents(
  server: Server,
  { history, clientShares }: { readonly history: History; readonly clientShares: ClientShares },
): {
  readonly incidents: IncidentTracker
  readonly recorder: IncidentRecorder
  readonly listAliases: AliasLister
  readonly costs: Value<CostReader | undefined>
} {
  const { host, lifecycle, fleet } = server
  const archive = new IncidentArchive(server)
  const exchange = new RecordExchange(fleet, archive)
  const recorder = new IncidentRecorder(server, archive, history)
  const incidents = new IncidentTracker(server, clientShares, recorder.findMissedEnd)
  incidents.follow((all) => recorder.follow(all))
  fleet.parts.onStep(() => incidents.pollSoon())
  const started = recorder.recall().then(async (recalled) => {
    incidents.start(recalled)
    // Pages do not wait for the whole archive; only reports do.
    if (!archive.isLoaded) await archive.load()
  })
  host.clock.every(BEAT_MS, () => {
    incidents.poll()
    recorder.beat()
    if (incidents.hasStarted) exchange.beat(incidents.open.map(({ id }) => id))
  })
  lifecycle.onStop(() => recorder.close())
  const costs = new Value<CostReader | undefined>(undefined)
  const records = { archive, exchange, recorder, history, started, costs }
  addReportRoutes(server, records)
  return { incidents, recorder, listAliases: () => listAliases(records, server.id), costs }
}

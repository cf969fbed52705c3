import { teamOfService } from '@windrose/config'
import type { Server } from '@windrose/core'
import { BEAT_MS, type Source, type Value } from '@windrose/system'
import type { ShareStep } from '../alarm/share/share-step.ts'
import type { IncidentTracker } from '../incidents/incident-tracker.ts'
import type { AliasLister, CostReader } from '../incidents/reports/report-routes.ts'
import { addAvailabilityRoutes } from './availability-routes.ts'
import { DayFiles } from './day-files.ts'
import { AvailabilityDays } from './days.ts'
import { ShareRecorder } from './share-recorder.ts'
import { DayExchange } from './sharing/day-exchange.ts'
import { sumIncident } from './sum-days.ts'

interface Inputs {
  readonly shares: Source<ShareStep>
  readonly incidents: IncidentTracker
  readonly listAliases: AliasLister
  /** This feature sets it, for the reports of incidents. */
  readonly costs: Value<CostReader | undefined>
}

/**
 * Keeps the failed shares (A9) for 13 months, and reports them as availability. `share-meter.ts` adds up the steps of the alarm,
 * `days.ts` keeps the sums of each day, and `losses.ts` decides which incident has cost what. `sharing/` fills the gaps of this
 * server from the others (A14).
 */
export function startAvailability(server: Server, { shares, incidents, listAliases, costs }: Inputs): void {
  const { host, lifecycle, served, stateDir, log } = server
  const { clock } = host
  const { ownsState } = lifecycle
  let { configuration } = served.configured
  const teamOf = (service: string): string | undefined => teamOfService(configuration, service)?.name
  const days = new AvailabilityDays(new DayFiles(host, stateDir, server.damage.report), log, clock)
  const recorder = new ShareRecorder(days, { clock, incidents, teamOf })
  served.followFiles(() => {
    // The time until now belongs to the team that had the service.
    recorder.collect()
    configuration = served.configured.configuration
  })

  // In a takeover both processes get steps, so each counts only the time in which it owns the files.
  let ownedAt = clock.monotonicMs()
  ownsState.follow(() => {
    ownedAt = clock.monotonicMs()
  })
  shares.follow(() => {
    const elapsedMs = Math.min(shares.current.elapsedMs, clock.monotonicMs() - ownedAt, STEP_MAX_MS)
    if (ownsState.current) recorder.step({ ...shares.current, elapsedMs })
  })
  clock.every(SAVE_MS, () => recorder.save())
  clock.every(INCIDENT_SAVE_MS, () => {
    const isRecent = incidents.all.some(({ upAt = Infinity }) => clock.wallMs() - upAt < SAVE_MS)
    if (isRecent) recorder.saveLosses()
  })
  lifecycle.onLeave(() => recorder.save())
  lifecycle.onStop(() => ownsState.current && recorder.save())

  const exchange = new DayExchange(server, recorder)
  clock.every(BEAT_MS, () => exchange.beat())

  addAvailabilityRoutes(server, { recorder, exchange, listAliases })
  costs.set((incident) => {
    recorder.saveLosses()
    return sumIncident(days, incident)
  })
}

/** A process that is killed loses at most this time. */
const SAVE_MS = 60_000
/** During an incident it loses no more than the record of that incident does. */
const INCIDENT_SAVE_MS = 10_000
/** The probes of one step say nothing about a long pause before it. */
const STEP_MAX_MS = 30_000

import type { AvailabilityBody } from '@windrose/api'
import { formatTime, type ServiceChoice } from '@windrose/core'
import type { TimeRange } from '@windrose/history'
import { type Clock, TimeSlice } from '@windrose/system'
import type { CostedIncident, IncidentCosts } from '../incidents/reports/report-routes.ts'
import type { AvailabilityDays } from './days.ts'
import { costliestOf, settleLosses } from './losses.ts'
import {
  type AvailabilityTally,
  addTally,
  createTally,
  DAY_MS,
  toMeasuredBody,
  toSeconds,
  toTotalsBody,
} from './tally.ts'

/** `from` is the start of a day. `to` is the end of a day, or now. */
interface Question extends TimeRange {
  /** The services that exist. They are listed even without data. */
  readonly present: ReadonlySet<string>
  readonly isWanted: ServiceChoice
  /** Only the time in which this team had a service counts. */
  readonly team?: string | undefined
  /** The losses from another server have its ids of the incidents. */
  readonly aliases: ReadonlyMap<string, string>
}

type ServiceReport = AvailabilityBody['services'][number]

/** A year of losses would take too much memory, so those of a service are thinned out at this number. */
const LOSSES_MAX = 100

/** Adds up the days of each service. The lowest availability comes first. */
export async function sumServices(
  days: AvailabilityDays,
  clock: Pick<Clock, 'monotonicMs' | 'sleep'>,
  { from, to, signal, present, isWanted, team, aliases }: Question,
): Promise<Pick<AvailabilityBody, 'services' | 'notes'>> {
  const sums = new Map(
    present
      .values()
      .filter(isWanted)
      .map((service) => [service, createTally()]),
  )
  const slice = new TimeSlice(clock, signal)
  const { notes } = await days.read({ from, to: to - 1, signal }, isWanted, async (rows, day) => {
    for (const row of rows) {
      if (team !== undefined && row.team !== team) continue
      const sum = sums.getOrInsertComputed(row.service, () => createTally())
      addTally(sum, row.tally)
      if (sum.losses.length > LOSSES_MAX) sum.losses = settleLosses(sum.losses, [], day + DAY_MS)
      if (slice.isOver) await slice.next()
    }
  })
  const services: ServiceReport[] = []
  for (const [service, sum] of sums) {
    sum.losses = sum.losses.map((loss) => ({ ...loss, incident: aliases.get(loss.incident ?? '') ?? loss.incident }))
    services.push({ service, ...(!present.has(service) && { isRemoved: true }), ...toTallyBody(sum, to - from) })
    if (slice.isOver) await slice.next()
  }
  // A service that has had only its last resort has no figure, and is the worst of all.
  const rankOf = ({ availability, lastResortSeconds }: ServiceReport): number =>
    availability ?? (lastResortSeconds ? -1 : 2)
  services.sort((a, b) => rankOf(a) - rankOf(b) || (a.service < b.service ? -1 : 1))
  return { services, notes }
}

function toTallyBody(tally: AvailabilityTally, spanMs: number): Omit<ServiceReport, 'service'> {
  return {
    ...toTotalsBody(tally, spanMs),
    sites: [...tally.sites.keys()].sort().map((site) => ({ site, ...toMeasuredBody(tally.sites.get(site)!) })),
    costliest: costliestOf(tally.losses).map(({ from, to, lostMs, site, incident }) => {
      return { from: formatTime(from), to: formatTime(to), lostSeconds: toSeconds(lostMs), site, incident }
    }),
  }
}

/** Adds up the losses of one incident. */
export async function sumIncident(days: AvailabilityDays, incident: CostedIncident): Promise<IncidentCosts> {
  const { ids, services, from, to, signal } = incident
  const sums = new Map<string, { lostMs: number; lastResortMs: number }>()
  // Failures begin before the incident, and cached answers may outlast it.
  const range = { from: from - DAY_MS, to: to + DAY_MS, signal }
  const isWanted: ServiceChoice = (service) => services.has(service)
  const { notes } = await days.read(range, isWanted, (rows) => {
    for (const { service, tally } of rows) {
      for (const { incident: id, lostMs, lastResortMs = 0 } of tally.losses) {
        if (!ids.has(id ?? '')) continue
        const sum = sums.get(service) ?? { lostMs: 0, lastResortMs: 0 }
        sums.set(service, { lostMs: sum.lostMs + lostMs, lastResortMs: sum.lastResortMs + lastResortMs })
      }
    }
  })
  const costs = [...sums].map(([service, { lostMs, lastResortMs }]) => {
    return [service, { lostSeconds: toSeconds(lostMs), lastResortSeconds: toSeconds(lastResortMs) }] as const
  })
  return { services: new Map(costs), notes }
}

import { ApiError, chooseServices, formatTime, type Server } from '@windrose/core'
import { formatCount, matchGlob } from '@windrose/text'
import type { AliasLister } from '../incidents/reports/report-routes.ts'
import { DAYS_KEPT } from './day-files.ts'
import { DayStrips, DEFAULT_RANGE_MS } from './day-strips.ts'
import type { ShareRecorder } from './share-recorder.ts'
import type { DayExchange } from './sharing/day-exchange.ts'
import { sumServices } from './sum-days.ts'
import { DAY_MS, MINUTE_MS, startOfDay } from './tally.ts'

interface Sources {
  readonly recorder: ShareRecorder
  readonly exchange: DayExchange
  readonly listAliases: AliasLister
}

/** Adds the routes of availability: the report of the command, and the days and minutes of the dashboard. */
export function addAvailabilityRoutes({ routes, served, host, fleet, id }: Server, sources: Sources): void {
  const { recorder, exchange, listAliases } = sources
  const origin = { basis: 'probes', estimatedBy: id } as const
  const strips = new DayStrips(recorder.days)
  const listPresent = (): ReadonlySet<string> =>
    new Set(served.current.compiled.configuration.services.map(({ name }) => name))
  const frame = (from: number, to: number, notes: readonly string[]) => {
    const isClockWrong = fleet.problems.all.some(({ kind, subject }) => kind === 'clock_wrong' && subject === '')
    const lacking = exchange.lacking.filter((day) => day >= from && day < to).length
    const all = [
      ...notes,
      ...(lacking > 0
        ? [`Another server has more data for ${formatCount(lacking, 'day')}, which this server is still fetching.`]
        : []),
      ...(isClockWrong ? [CLOCK] : []),
    ]
    return { ...origin, from: formatTime(from), to: formatTime(to), notes: all }
  }

  routes.add('GET /api/v1/availability', async ({ service, team, limit, ...asked }, { signal }) => {
    const isOfTeam = chooseServices(served.current.compiled.configuration, team)
    const isWanted = (name: string): boolean => (service === undefined || matchGlob(service, name)) && isOfTeam(name)
    const { from, to } = wholeDays(asked.from, asked.to, host.clock.wallMs())
    const aliases = await listAliases()
    recorder.saveLosses()
    const question = { from, to, signal, present: listPresent(), isWanted, team, aliases }
    const { services, notes } = await sumServices(recorder.days, host.clock, question)
    if (service !== undefined && services.length === 0) throw unknownService(service, team)
    const servicesLeftOut = Math.max(0, services.length - limit)
    return { ...frame(from, to, notes), services: services.slice(0, limit), servicesLeftOut }
  })

  routes.add('GET /api/v1/availability/days', async ({ services: asked, team }) => {
    const isOfTeam = chooseServices(served.current.compiled.configuration, team)
    const present = listPresent()
    const now = host.clock.wallMs()
    const names = asked.filter((name) => present.has(name) && isOfTeam(name))
    recorder.collect(names)
    const { services, notes } = await strips.of(names, team, now)
    return { ...frame(startOfDay(now) - DEFAULT_RANGE_MS, now, notes), services }
  })

  routes.add('GET /api/v1/availability/minutes', async ({ service }) => {
    if (!listPresent().has(service)) throw unknownService(service)
    recorder.collect([service])
    const { from, shares } = recorder.minutes.of(service, host.clock.wallMs())
    return { ...origin, service, from: formatTime(from), stepSeconds: MINUTE_MS / 1000, failedShares: shares }
  })
}

const CLOCK = 'The clock of this server is wrong, so it may count time for the wrong day, and cannot fill its gaps.'

/** Widens a range to whole days, and cuts it to those that are kept. Throws an ApiError if nothing is left. */
function wholeDays(from: number | undefined, to: number | undefined, now: number): { from: number; to: number } {
  const oldest = startOfDay(now) - (DAYS_KEPT - 1) * DAY_MS
  const end = Math.min(now, Math.ceil((to ?? now) / DAY_MS) * DAY_MS)
  if (end <= oldest)
    throw new ApiError(400, `invalid to ${formatTime(to!)}: expected a time in the last ${DAYS_KEPT} days`)
  const start = Math.max(oldest, startOfDay(from ?? end - DEFAULT_RANGE_MS))
  if (start >= end)
    throw new ApiError(400, `invalid from ${formatTime(from!)}: expected a time before ${formatTime(end)}`)
  return { from: start, to: end }
}

function unknownService(service: string, team?: string): ApiError {
  const owner = team === undefined ? 'there is' : `team ${team} has`
  return new ApiError(404, `${owner} no service "${service}": "windrose availability" lists the services`)
}

import type { AvailabilityBody } from '@windrose/api'
import { formatAvailability, formatEstimateNote, formatTimeLost } from '@windrose/messages'
import { formatColumns, formatNumberTable, print, printJson, printNote } from '@windrose/terminal'
import { formatCount, formatFirst } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import { formatUtcTime } from '../times.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { AVAILABILITY } from '../verbs/inspect.ts'
import { formatCsv } from './availability-csv.ts'
import { readRange } from './availability-range.ts'

const SITES_SHOWN = 4
const LOSSES_SHOWN = 10

type Service = AvailabilityBody['services'][number]

/** `windrose availability`. */
export async function showAvailability(input: InputOf<typeof AVAILABILITY>): Promise<void> {
  const { service, team } = input
  const range = readRange(input, Date.now())
  const [from, to] = [range.from, range.to].map((time) =>
    time === undefined ? undefined : new Date(time).toISOString(),
  )
  const body = await clientOf(input).call('GET /api/v1/availability', { from, to, service, team })
  if (input.json) printJson(body)
  else print(input.csv ? formatCsv(body) : reportText(body))
  for (const note of body.notes.concat(range.note ?? [])) printNote(`note: ${note}`)
  if (body.servicesLeftOut > 0)
    printNote(`note: the list leaves out ${formatCount(body.servicesLeftOut, 'service')}; name a service or a --team`)
}

function reportText(body: AvailabilityBody): string {
  const { from, to, services } = body
  const hasLastResort = services.some(({ lastResortSeconds }) => lastResortSeconds)
  const figures = ['USERS GOT', 'TIME LOST', ...(hasLastResort ? ['LAST RESORT'] : []), 'MEASURED', 'NO DATA']
  const headings = ['SERVICE', ...figures, 'SITES WITHOUT STEERING']
  const rows = services.map((report) => serviceRow(report, hasLastResort))
  return [
    `Availability from ${formatUtcTime(from)} to ${formatUtcTime(to)}\n${formatEstimateNote(body)}`,
    services.length === 0 ? 'no services' : formatNumberTable(headings, rows, figures.length),
    ...(services.length === 1 ? siteTable(services[0]!) : []),
    ...announcedTable(services),
    ...lossTable(services),
  ].join('\n\n')
}

function serviceRow(report: Service, hasLastResort: boolean): readonly string[] {
  const sites = [...report.sites]
    .sort((a, b) => (a.availability ?? 1) - (b.availability ?? 1))
    .map(({ site, availability }) => `${site} ${formatAvailability(availability)}`)
  return [
    report.isRemoved ? `${report.service} (removed)` : report.service,
    ...figureCells(report).toSpliced(2, 0, ...(hasLastResort ? [timeCell(report.lastResortSeconds)] : [])),
    timeCell(report.noDataSeconds),
    formatFirst(sites, SITES_SHOWN),
  ]
}

function timeCell(seconds = 0): string {
  return seconds === 0 ? '-' : formatTimeLost(seconds)
}

function figureCells({ availability, lostSeconds, measuredSeconds }: Service | Service['sites'][number]): string[] {
  const times = [lostSeconds, measuredSeconds].map((seconds) => (availability === null ? '-' : formatTimeLost(seconds)))
  return [formatAvailability(availability), ...times]
}

function siteTable({ sites }: Service): readonly string[] {
  const rows = sites.map((site) => [site.site, ...figureCells(site)])
  return rows.length === 0 ? [] : [formatNumberTable(['SITE', 'WITHOUT STEERING', 'TIME LOST', 'MEASURED'], rows)]
}

function announcedTable(services: readonly Service[]): readonly string[] {
  const rows = services
    .filter(({ announcedSeconds }) => announcedSeconds > 0)
    .map((report) => [
      report.service,
      formatTimeLost(report.announcedSeconds),
      formatTimeLost(report.announcedLostSeconds),
    ])
  if (rows.length === 0) return []
  return [`Announced outages, not counted above:\n${formatNumberTable(['SERVICE', 'LASTED', 'TIME LOST'], rows)}`]
}

function lossTable(services: readonly Service[]): readonly string[] {
  const losses = services
    .flatMap(({ service, costliest }) => costliest.map((loss) => ({ service, ...loss })))
    .sort((a, b) => b.lostSeconds - a.lostSeconds)
  if (losses.length === 0) return []
  const rows = losses.slice(0, LOSSES_SHOWN).map(({ service, lostSeconds, from, to, site, incident }) => {
    const lasted = formatTimeLost((Date.parse(to) - Date.parse(from)) / 1000)
    return [service, formatTimeLost(lostSeconds), formatUtcTime(from), lasted, site ?? '(no address)', incident ?? '-']
  })
  const id = losses.find(({ incident }) => incident !== null)?.incident
  const more = losses.length > LOSSES_SHOWN ? 'availability SERVICE' : id && `incident show ${id}`
  return [
    `Largest losses:\n${formatColumns(['SERVICE', 'TIME LOST', 'BEGAN', 'LASTED', 'SITE', 'INCIDENT'], rows)}`,
    ...(more ? [`more: windrose ${more}`] : []),
  ]
}

import type { DestinationsBody, IncidentReportBody } from '@windrose/api'
import { formatCount, formatFirst, formatPercent } from '@windrose/text'
import { formatEstimateNote, formatTimeLost } from './availability-words.ts'
import { formatDurationBounds, formatTimeBounds, timeBetween } from './bounds.ts'
import { formatClock } from './clock.ts'
import { effectOf } from './outage-effect.ts'
import { formatRoughCount } from './report-summary.ts'

/** A part of the report of an incident. All its texts are plain, and may come from users. */
export interface ReportTable {
  readonly title: string
  readonly headings: readonly string[]
  readonly rows: readonly (readonly string[])[]
  /** Sentences on how to read the rows, or that there are none. */
  readonly notes: readonly string[]
}

/** The details of an incident, for the terminal, Markdown and the dashboard. Times have a date unless it is that of the start. */
export function reportTables(report: IncidentReportBody): readonly ReportTable[] {
  const { services, actions, pages, now } = report
  const day = Date.parse(report.downAt)
  const shortened = services.flatMap(({ service, periodsLeftOut }) =>
    periodsLeftOut === 0 ? [] : `${formatCount(periodsLeftOut, 'short period')} of ${service}`,
  )
  return [
    ...unservedTable(report, day),
    {
      title: 'Services',
      headings: SERVICE_HEADINGS,
      rows: services.flatMap((service) => serviceRows(service, day, now)),
      notes: [
        'Left answers: on the first and the last server. Could fail for: while answers or caches had the site, or no site was healthy.',
        'Estimates (~): the answers that named the failed site, and the shares of the service that moved.',
        ...(shortened.length === 0 ? [] : [`Not listed: ${formatFirst(shortened, 5)}.`]),
      ],
    },
    ...destinationsTable(report, day),
    ...lostTable(report),
    {
      title: 'Actions',
      headings: ['Time', 'By', 'Action'],
      rows: actions.map(({ at, by, text }) => [formatClock(at, day), by, text]),
      notes: actions.length === 0 ? ['No action is recorded.'] : [],
    },
    {
      title: 'Pages',
      headings: ['Time', 'Server', 'Receiver', 'Result', 'Message'],
      rows: pages.map(({ at, server, receiver, error, text }) => {
        return [formatClock(at, day), server, receiver, error === null ? 'delivered' : `failed: ${error}`, text]
      }),
      notes: pages.some(({ error }) => error === null) ? [] : ['No server has recorded a delivered page.'],
    },
  ]
}

function unservedTable({ services, now }: IncidentReportBody, day: number): readonly ReportTable[] {
  const periods = services.flatMap(({ unserved }) => unserved)
  if (periods.length === 0) return []
  const rows = periods.map(({ clients, began, ended }) => [
    clients,
    formatDurationBounds(timeBetween(began, ended ?? now)),
    formatTimeBounds(began, day),
    ended === null ? 'not yet' : formatTimeBounds(ended, day),
  ])
  return [{ title: 'No healthy address', headings: ['Clients of', 'For', 'Began', 'Ended'], rows, notes: [] }]
}

/** The table of services has the destinations that never changed. */
function destinationsTable({ services }: IncidentReportBody, day: number): readonly ReportTable[] {
  const changing = services.filter(({ destinations = [] }) => destinations.length > 1)
  const rows = changing.flatMap(({ service, destinations }) =>
    destinations!.map(({ from, to, ...move }) => [
      service,
      formatClock(from, day),
      to === null ? 'now' : formatClock(to, day),
      movedWords(move),
    ]),
  )
  const hasGap = changing.some(({ destinations: all }) => all!.slice(1).some(({ from }, i) => from !== all![i]!.to))
  const notes = hasGap ? [BETWEEN_PERIODS] : []
  return rows.length === 0
    ? []
    : [{ title: 'Where clients went', headings: ['Service', 'From', 'To', 'Clients went to'], rows, notes }]
}

const BETWEEN_PERIODS = 'Between these periods the site was up, no server was watching, or a short period is left out.'

function lostTable({ services, estimatedBy }: IncidentReportBody): readonly ReportTable[] {
  if (estimatedBy === undefined || services.every(({ lostSeconds }) => lostSeconds === null)) return []
  const hasLastResort = services.some(({ lastResortSeconds }) => lastResortSeconds)
  const cellOf = (seconds: number | null = null): string => (seconds === null ? 'no data' : formatTimeLost(seconds))
  const rows = [...services]
    .sort((a, b) => (b.lostSeconds ?? -1) - (a.lostSeconds ?? -1))
    .map((service) => [
      service.service,
      cellOf(service.lostSeconds),
      ...(hasLastResort ? [cellOf(service.lastResortSeconds)] : []),
    ])
  const notes = [
    'Time lost: the share of requests that failed, times its duration.',
    ...(hasLastResort ? ['Last resort: the same for the requests that the service of on_all_down served.'] : []),
    formatEstimateNote({ estimatedBy }),
  ]
  const headings = ['Service', 'Time lost', ...(hasLastResort ? ['Last resort'] : [])]
  return [{ title: 'Availability', headings, rows, notes }]
}

const SERVICE_HEADINGS = [
  'Service',
  'Last seen up',
  'Left answers',
  'Caches expired',
  'Could fail for',
  'Up again',
  'Answers',
  'Clients went to',
]

const ENDS = { removed: 'removed', emptied: 'no endpoints', forced: 'forced up' } as const

type Service = IncidentReportBody['services'][number]

/** A row for each outage. The estimates cover all of them, so only the first row has them. */
function serviceRows(report: Service, day: number, now: string): string[][] {
  const { service, outages, answers, moved, destinations = [], endedAs } = report
  const estimates = [
    answers === null ? 'unknown' : answers === 0 ? '0' : `~${formatRoughCount(answers)}`,
    destinations.length > 1 ? 'changed: see below' : movedWords(destinations[0] ?? moved),
  ]
  if (outages.length === 0) return [[service, ...Array<string>(5).fill('unknown'), ...estimates]]
  return outages.map((outage, i) => {
    const { began, ended, isPartial, left, keptAt, cachesExpireAt: expiry } = outage
    const effect = effectOf(report, outage, now)
    const how = endedAs !== undefined && i === outages.length - 1 ? `no: ${ENDS[endedAs]} ` : ''
    return [
      isPartial ? `${service} (partly up)` : service,
      began.earliest === null ? 'unknown' : formatClock(began.earliest, day),
      left === null ? 'no better site' : `${formatTimeBounds(left, day)}${keptAt ? ', not for all clients' : ''}`,
      expiry === null ? '-' : `${expiry > now ? 'due ' : ''}${formatClock(expiry, day)}`,
      effect === undefined ? '-' : formatDurationBounds(effect),
      ended === null ? 'not yet' : `${how}${formatTimeBounds(ended, day)}`,
      ...(i === 0 ? estimates : ['', '']),
    ]
  })
}

function movedWords(move: Pick<DestinationsBody, 'by' | 'moved'> | null): string {
  if (move === null) return 'unknown'
  const shares = move.moved.map(
    ({ to, share, isDown }) =>
      `${to ?? 'no address'}${isDown ? ' (down)' : ''} ${formatPercent(share).replace(/^\d/, '~$&')}`,
  )
  if (shares.length > 0) return `${shares.join(', ')} of ${move.by}`
  // Clients that have sent no queries lately may have moved.
  return move.by === 'queries' ? 'no recent queries moved' : 'none moved'
}

import type { IncidentReportBody } from '@windrose/api'
import { formatCount, formatList, formatNumber } from '@windrose/text'
import { type DurationBounds, failoverTime, formatDurationBounds, timeBetween } from './bounds.ts'
import { formatClock } from './clock.ts'

/** The answer to "who was affected, and for how long?", in sentences whose number does not grow with the services. */
export interface ReportSummary {
  readonly heading: string
  /** The worst first. */
  readonly effects: readonly string[]
  /** What the report lacks. */
  readonly gaps: readonly string[]
}

/** The first lines of the report of an incident, for the command and the dashboard. */
export function reportSummary(report: IncidentReportBody): ReportSummary {
  const { title, services, downAt, upAt, reason } = report
  const isOngoing = services.some(({ outages }) => outages.some(({ ended }) => ended === null))
  const open = isOngoing ? 'The incident is ongoing.' : 'No server has recorded an end.'
  const end = upAt === null ? open : `The incident ended at ${formatClock(upAt, Date.parse(downAt))}.`
  return {
    heading: `Site ${title} failed for ${nameServices(services)}, detected on ${downAt.slice(0, 10)} at ${downAt.slice(11, 19)} UTC.`,
    effects: [...unserved(report), ...rerouted(report), ...answered(report), `First error: ${reason}. ${end}`],
    gaps: [...missingRecords(report), ...missingLoss(report), ...report.notes],
  }
}

/** Formats a count that is an estimate, with two significant digits. */
export function formatRoughCount(count: number): string {
  return formatNumber(Number(count.toPrecision(2)))
}

const NAMED = 3

function nameServices(services: IncidentReportBody['services']): string {
  return services.length > NAMED
    ? formatCount(services.length, 'service')
    : formatList(services.map(({ service }) => service))
}

function longestFirst(a: DurationBounds, b: DurationBounds): number {
  return b.most - a.most || b.least - a.least
}

function unserved({ services, now }: IncidentReportBody): readonly string[] {
  const groups = services.flatMap(({ unserved: all, periodsLeftOut }) =>
    [...new Set(all.map(({ clients }) => clients))].map((clients) => {
      const periods = all.filter((period) => period.clients === clients)
      const sum = (bound: keyof DurationBounds): number =>
        periods.reduce((total, { began, ended }) => total + timeBetween(began, ended ?? now)[bound], 0)
      return { clients, periods, least: sum('least'), most: periodsLeftOut > 0 ? Infinity : sum('most') }
    }),
  )
  if (groups.length === 0) {
    // A record without outages does not say who had no address.
    const isKnown = services.every(({ outages }) => outages.length > 0)
    return isKnown ? ['No server saw clients without a healthy address.'] : []
  }
  const lines = groups
    .sort((a, b) => b.least - a.least)
    .slice(0, NAMED)
    .map(({ clients, periods, ...lasted }) => {
      const times = periods.length > 1 ? `, in ${periods.length} periods` : ''
      const still = periods.some(({ ended }) => ended === null) ? ', and still have none' : ''
      return `Clients of ${clients} had no healthy address for ${formatDurationBounds(lasted)}${times}${still}.`
    })
  const more = groups.length - NAMED
  return more > 0 ? [...lines, `${formatCount(more, 'more group')} of clients had no healthy address.`] : lines
}

function rerouted({ services }: IncidentReportBody): readonly string[] {
  // Where the site was only a standby, no answer named it and no client moved.
  const used = services.filter((service) => service.answers !== 0 || service.moved?.moved.length !== 0)
  const moved = used.filter(({ outages }) => outages.some(({ left }) => left !== null))
  const failovers = moved
    .flatMap(({ service, outages }) =>
      outages.flatMap((outage) =>
        outage.cachesExpireAt === null ? [] : { service, ...failoverTime(outage, outage.cachesExpireAt) },
      ),
    )
    .sort(longestFirst)
  if (failovers.length === 0) return []
  const slowest = failovers[0]!
  const quickest = failovers.at(-1)!
  const took =
    formatDurationBounds(slowest) === formatDurationBounds(quickest)
      ? formatDurationBounds(slowest)
      : `${formatDurationBounds(slowest)} at worst (${slowest.service}), and ${formatDurationBounds(quickest)} at best (${quickest.service})`
  const again = services.filter(({ outages }) => outages.length > 1)
  return [
    `DNS failed over for ${nameServices(moved)}. New connections of rerouted clients could fail for ${took}.`,
    ...(again.length === 0 ? [] : [`The site failed more than once for ${nameServices(again)}.`]),
  ]
}

function answered({ services, servers }: IncidentReportBody): readonly string[] {
  const counts = services.flatMap(({ answers }) => answers ?? [])
  if (counts.length === 0) return []
  const knowsStarts = services.every(({ outages }) => outages.every(({ began }) => began.earliest !== null))
  const isWhole = knowsStarts && counts.length === services.length && servers.every(({ record }) => record === 'whole')
  const total = counts.reduce((sum, count) => sum + count, 0)
  return [
    `Answers that named the failed site: ${total === 0 ? 'none' : `about ${formatRoughCount(total)}`}${isWhole ? '' : ', but some counts are missing'}.`,
  ]
}

function missingLoss({ services, servers, estimatedBy }: IncidentReportBody): readonly string[] {
  const isWhole = servers.some(({ server, record }) => server === estimatedBy && record === 'whole')
  if (estimatedBy === undefined || isWhole || services.every(({ lostSeconds }) => lostSeconds === null)) return []
  return [`The time lost may be too small, because ${estimatedBy} has missed a part of the incident.`]
}

function missingRecords({ servers }: IncidentReportBody): readonly string[] {
  return Object.entries({ none: 'missing', partial: 'incomplete' }).flatMap(([kind, word]) => {
    const names = servers.flatMap(({ server, record }) => (record === kind ? server : []))
    return names.length === 0 ? [] : `The counts and pages of ${formatList(names, names.length)} are ${word}.`
  })
}

import type { IncidentReportBody } from '@windrose/api'
import { formatCount, formatList, formatNumber } from '@windrose/text'
import { type DurationBounds, formatDurationBounds, timeBetween } from './bounds.ts'
import { formatClock } from './clock.ts'
import { effectOf, type OutageEffect } from './outage-effect.ts'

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
  const ends = services.flatMap(({ outages }) => outages.map(({ ended }) => ended))
  const stopped = ends.length > 0 && ends.every((ended) => ended?.latest) ? WORKS : UNKNOWN_END
  const open = ends.includes(null) ? 'The incident is ongoing.' : stopped
  const end = upAt === null ? open : `The incident ended at ${formatClock(upAt, Date.parse(downAt))}.`
  return {
    heading: `Site ${title} failed for ${nameServices(services)}, detected on ${downAt.slice(0, 10)} at ${downAt.slice(11, 19)} UTC.`,
    effects: [...unserved(report), ...failed(report), ...answered(report), `First error: ${reason}. ${end}`],
    gaps: [...missingRecords(report), ...missingLoss(report), ...report.notes],
  }
}

/** Formats a count that is an estimate, with two significant digits. */
export function formatRoughCount(count: number): string {
  return formatNumber(Number(count.toPrecision(2)))
}

const NAMED = 3
const WORKS = 'The site passes its checks again, but the incident is still open.'
const UNKNOWN_END = 'It is not known when the site recovered.'

function nameServices(services: readonly { readonly service: string }[]): string {
  const names = [...new Set(services.map(({ service }) => service))]
  return names.length > NAMED ? formatCount(names.length, 'service') : formatList(names)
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

function failed({ services, now }: IncidentReportBody): readonly string[] {
  // Where the site was only a standby, no answer named it and no client moved.
  const used = services.filter((row) => row.answers !== 0 || row.moved?.moved.length !== 0 || row.unserved.length > 0)
  const effects = used.flatMap((row) => row.outages.flatMap((outage) => effectOf(row, outage, now) ?? []))
  const { moved, kept, stuck } = Object.groupBy(effects, ({ course }) => course)
  const again = services.filter(({ outages }) => outages.length > 1)
  return [
    stuck &&
      `DNS ran out of healthy sites for ${nameServices(stuck)}. In all, new connections could fail for ${formatEffects(stuck)}.`,
    kept && `DNS kept the site for ${nameServices(kept)}. New connections could fail for ${formatEffects(kept)}.`,
    moved &&
      `DNS failed over for ${nameServices(moved)}. New connections of rerouted clients could fail for ${formatEffects(moved)}.`,
    again.length > 0 && `The site failed more than once for ${nameServices(again)}.`,
  ].filter((line) => typeof line === 'string')
}

function formatEffects(effects: readonly OutageEffect[]): string {
  const sorted = effects.toSorted((a, b) => b.most - a.most || b.least - a.least)
  const [worst, best] = [sorted[0]!, sorted.at(-1)!]
  const [long, short] = [formatDurationBounds(worst), formatDurationBounds(best)]
  return long === short ? long : `${long} at worst (${worst.service}), and ${short} at best (${best.service})`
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

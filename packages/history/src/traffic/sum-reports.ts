import type { TrafficBody } from '@windrose/api'
import { formatTime } from '@windrose/core'
import { minOf } from '@windrose/system'
import { estimateOwnQueries } from './own-queries.ts'
import type { TrafficReport } from './report.ts'
import { QueryTally, queriesOf, TOPS, type TopList } from './tally.ts'
import { SPANS, TALLY_LISTS, type TrafficSpan } from './time-series.ts'

/** Time between two reports of a server that gets queries. */
export const REPORT_MS = 15_000
/** An older report is of a server that is idle or gone, so nothing of it is still to come. */
const FRESH_MS = 2 * REPORT_MS
/** Time between two reports of an idle server. */
export const IDLE_REPORT_MS = 300_000

/** Which statistics a caller asks for. */
export interface TrafficQuery {
  readonly span: TrafficSpan
  /** Keys of each list. */
  readonly limit: number
  /** The most queries a second that the fleet's own checks can send to one server; by default none. */
  readonly ownRateMax?: number
}

/** Adds up the reports, which are by server. `now` is in epoch milliseconds. */
export function sumReports(
  reports: ReadonlyMap<string, TrafficReport>,
  { span, limit, ownRateMax = 0 }: TrafficQuery,
  now: number,
): TrafficBody {
  const sum = new QueryTally()
  const servers: string[] = []
  for (const [server, report] of reports) {
    const share = shareWithin(report, span, now)
    if (share === 0) continue
    servers.push(server)
    sum.add(report.spans[span].lists, TALLY_LISTS, share)
  }
  const crashes = [...reports].flatMap(([server, { restartedAt = 0 }]) =>
    Math.abs(now - restartedAt) < SPANS[span].ms ? { server, restartedAt: formatTime(restartedAt) } : [],
  )
  const tally = sum.top(limit)
  const tops = TOPS.map((list) => {
    const rows = (tally[list] ?? []).map(([key, queries]) => ({ key, queries: Math.round(queries) }))
    return [list, rows.filter(({ queries }) => queries > 0)] as const
  })
  return {
    span,
    servers: servers.sort(),
    queries: Math.round(queriesOf(tally)),
    ...(crashes.length > 0 && { crashes }),
    series: sumSeries([...reports.values()], span, now, ownRateMax),
    ...(Object.fromEntries(tops) as Record<TopList, (typeof tops)[number][1]>),
  }
}

/** How much of a report's lists still lies in the span: those of a server that is gone leave it evenly. */
function shareWithin({ at, spans }: TrafficReport, span: TrafficSpan, now: number): number {
  if (now - at <= IDLE_REPORT_MS + FRESH_MS) return 1
  const inside = at - (now - SPANS[span].ms)
  return inside <= 0 ? 0 : Math.min(1, inside / Math.max(1, at - spans[span].since))
}

function sumSeries(
  reports: readonly TrafficReport[],
  span: TrafficSpan,
  now: number,
  ownRateMax: number,
): TrafficBody['series'] {
  const { ms, stepMs } = SPANS[span]
  const isFresh = ({ at }: TrafficReport): boolean => Math.abs(now - at) <= FRESH_MS
  const firstAt = Math.min(now, minOf(reports.map((report) => report.firstAt)))
  // A step that only some servers have reported yet would look like a fall in traffic.
  const reported = Math.min(now, minOf(reports.filter(isFresh).map(({ at }) => at)))
  const end = Math.max(firstAt, reported - SHORTEST_MS)
  const length = ms / stepMs
  const from = end - (end % stepMs) - (length - 1) * stepMs
  const empty = (): (number | null)[] =>
    Array.from({ length }, (_, i) => (from + (i + 1) * stepMs <= firstAt ? null : 0))
  const queries = empty()
  const ownQueries = empty()
  const sites = new Map<string, (number | null)[]>()
  for (const report of reports) {
    const secondsOf = (at: number): number => {
      const until = Math.min(at + stepMs, isFresh(report) ? report.at : now)
      return Math.max(1000, until - Math.max(at, firstAt)) / 1000
    }
    const own = estimateOwnQueries(report.spans[span], secondsOf, ownRateMax)
    for (const [step, [at, tally]] of report.spans[span].series.entries()) {
      const i = Math.floor((at - from) / stepMs)
      if (i < 0 || i >= length) continue
      const seconds = secondsOf(at)
      ownQueries[i] = (ownQueries[i] ?? 0) + own[step]! / seconds
      queries[i] = (queries[i] ?? 0) + queriesOf(tally) / seconds
      for (const [site, answers] of tally.sites ?? []) {
        const rates = sites.get(site) ?? empty()
        rates[i] = (rates[i] ?? 0) + answers / seconds
        sites.set(site, rates)
      }
    }
  }
  return {
    from: formatTime(from),
    stepSeconds: stepMs / 1000,
    queries: queries.map(roundRate),
    ownQueries: ownQueries.map(roundRate),
    sites: [...sites.keys()].sort().map((site) => ({ site, answers: sites.get(site)!.map(roundRate) })),
  }
}

/** A step is shown when it has lasted this long: before, its rate is mostly chance. */
const SHORTEST_MS = 5000

function roundRate(rate: number | null): number | null {
  return rate === null ? null : Number(rate.toPrecision(4))
}

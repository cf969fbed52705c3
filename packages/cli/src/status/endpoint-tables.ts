import type { ServiceBody, StatusBody } from '@windrose/api'
import { shownVerdict } from '@windrose/messages'
import { formatAgeBetween, formatColumns, paint } from '@windrose/terminal'

/** The answers of this server that led to each site. */
export function formatRateTable({ sites }: ServiceBody): string {
  const rows = sites.map(({ site, up, endpoints, answersPerSecond }) => [
    site,
    `${up} of ${endpoints}`,
    String(answersPerSecond.at(-1) ?? '-'),
  ])
  return formatColumns(['SITE', 'UP', 'QPS ON THIS SERVER'], rows)
}

/** The last ten minutes of endpoints with a failed probe, by vantage; empty if there are none. */
export function formatBeatTable({ endpoints }: ServiceBody): string {
  const failing = endpoints.filter(({ seen }) => seen.some(({ beats }) => beats.includes('-')))
  const rows = failing.flatMap(({ id, seen }) =>
    seen.map(({ vantage, name, beats }, i) => [i === 0 ? id : '', `${vantage}/${name}`, beats.padStart(BEATS, '.')]),
  )
  return rows.length === 0
    ? ''
    : formatColumns(['ENDPOINT', 'CHECKED FROM', 'LAST 10 MINUTES (+ PASSED, - FAILED)'], rows)
}

/** Ten minutes in steps of 15 s. */
const BEATS = 40

/** One row for each listed endpoint. */
export function formatEndpointTable({ endpoints, endpointsLeftOut, now }: StatusBody): string {
  const hasSources = endpoints.some(({ source }) => source !== undefined)
  const shown = endpoints.map((endpoint) => ({ ...endpoint, verdict: shownVerdict(endpoint) }))
  const rows = shown.map(({ id, source, verdict, flags, since, latencyMs, reason, disagreeing, checkAddress }) => [
    id,
    ...(hasSources ? [source ?? 'configuration'] : []),
    paint(
      verdict === 'up' || verdict === 'passive' ? 'green' : verdict === 'down' ? 'red' : 'yellow',
      [verdict, ...flags].join(' '),
    ),
    since === null ? '-' : formatAgeBetween(since, now),
    latencyMs === null ? '-' : `${latencyMs < 10 ? latencyMs.toFixed(1) : latencyMs.toFixed(0)} ms`,
    [
      reason,
      ...(checkAddress === undefined ? [] : [`checked at ${checkAddress}`]),
      ...disagreementTexts(disagreeing),
    ].join('; '),
  ])
  const text = formatColumns(
    ['ENDPOINT', ...(hasSources ? ['SOURCE'] : []), 'STATUS', 'SINCE', 'LATENCY', 'REASON'],
    rows,
  )
  return endpointsLeftOut === 0
    ? text
    : `${text}\n\n${endpointsLeftOut} more endpoints: name a site or service, or use --json to see all`
}

/** `down at eu-west/probe-1: connection refused` */
function disagreementTexts(disagreeing: StatusBody['endpoints'][number]['disagreeing']): readonly string[] {
  const texts = disagreeing
    .slice(0, SHOWN)
    .map(({ vantage, name, verdict, reason }) => `${verdict} at ${vantage}/${name}: ${reason}`)
  return disagreeing.length > SHOWN ? [...texts, `and at ${disagreeing.length - SHOWN} more`] : texts
}

const SHOWN = 3

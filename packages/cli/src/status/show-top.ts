import type { TrafficBody } from '@windrose/api'
import { formatQueryRate, formatTrafficSummary, trafficGaps } from '@windrose/messages'
import { formatColumns, formatNumberTable, print, printJson } from '@windrose/terminal'
import { formatNumber, formatPercent } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { TOP } from '../verbs/inspect.ts'

/** `windrose top`: shows the queries of all servers. */
export async function showTop(input: InputOf<typeof TOP>): Promise<void> {
  const client = clientOf(input)
  const { span, limit, json } = input
  const traffic = await client.call('GET /api/v1/traffic', { span, limit: String(limit) })
  if (json) printJson(traffic)
  else print(topText(traffic))
}

const LISTS = [
  ['names', 'NAME', '~'],
  ['countries', 'COUNTRY', '~'],
  ['resolversWithSubnet', 'RESOLVER WITH CLIENT SUBNET', '~'],
  ['resolversWithoutSubnet', 'RESOLVER WITHOUT CLIENT SUBNET', '~'],
  ['services', 'SERVICE', ''],
  ['zones', 'ZONE', ''],
  ['types', 'TYPE', ''],
  ['rcodes', 'RESPONSE CODE', ''],
] as const

function topText(traffic: TrafficBody): string {
  const summary = [formatTrafficSummary(traffic), ...trafficGaps(traffic)].join('\n')
  if (traffic.queries === 0) return summary
  const width = `~${formatNumber(traffic.queries)}`.length + 1
  const numbers = (queries: string, share: string): string => queries.padStart(Math.max(7, width)) + share.padStart(10)
  const lists = LISTS.filter(([list]) => traffic[list].length > 0).map(([list, heading, mark]) =>
    // The key comes last: one long name must not push the numbers of all rows out of sight.
    formatColumns(
      [numbers('QUERIES', 'SHARE'), heading],
      traffic[list].map(({ key, queries }) => [
        numbers(mark + formatNumber(queries), formatPercent(Math.min(1, queries / traffic.queries))),
        key || 'unknown',
      ]),
    ),
  )
  return [summary, seriesTable(traffic), ...lists, '~ estimated from a random sample'].join('\n\n')
}

type Rates = TrafficBody['series']['queries']

function seriesTable({ span, series }: TrafficBody): string {
  const row = (name: string, rates: Rates): readonly string[] => [
    name,
    formatQueryRate(rates.at(-1) ?? 0),
    formatQueryRate(peakOf(rates)),
    sparkline(rates),
  ]
  return formatNumberTable(
    ['SITE', 'LATEST/S', 'PEAK/S', `LAST ${span.toUpperCase()}`],
    [...series.sites.map(({ site, answers }) => row(site, answers)), row('all queries', series.queries)],
    2,
  )
}

function peakOf(rates: Rates): number {
  return Math.max(0, ...rates.map((rate) => rate ?? 0))
}

const BARS = '▁▂▃▄▅▆▇█'
const COLUMNS = 42

/** Each bar is the peak of its steps, against the peak of the row. A dot is a time without queries. */
function sparkline(rates: Rates): string {
  const steps = Math.ceil(rates.length / COLUMNS)
  const peak = peakOf(rates)
  return Array.from({ length: Math.ceil(rates.length / steps) }, (_, i) => {
    const rate = peakOf(rates.slice(i * steps, (i + 1) * steps))
    return rate === 0 ? '·' : BARS[Math.ceil((rate / peak) * BARS.length) - 1]
  }).join('')
}

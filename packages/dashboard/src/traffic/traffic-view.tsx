import type { StatusBody, TrafficBody } from '@windrose/api'
import { formatTrafficSummary, nameCountry, titlesOf, trafficGaps } from '@windrose/messages'
import { formatNumber, formatPercent } from '@windrose/text'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { changeMarkOf, useResponse } from '../client/use-response.ts'
import { worstFirst } from '../common/first-rows.tsx'
import { MainMessage } from '../common/main-message.tsx'
import { Switch } from '../common/switch.tsx'
import { colourSites } from '../map/site-colours.ts'
import { linkTo } from '../route.ts'
import { TrafficChart, trafficMarks } from './traffic-chart.tsx'

interface TrafficViewProps {
  readonly status: StatusBody
  readonly asked: URLSearchParams
}

const SPAN_WORDS = { hour: 'Hour', day: 'Day', week: 'Week' } as const
const REFRESH_MS = 10_000

/** Shows the queries of all servers. */
export function TrafficView({ status, asked }: TrafficViewProps): JSX.Element {
  const span = (['day', 'week'] as const).find((candidate) => candidate === asked.get('span')) ?? 'hour'
  const now = Date.parse(status.now)
  const tick = String(Math.floor(now / REFRESH_MS))
  const { body: traffic, error, isOld } = useResponse('GET /api/v1/traffic', { span, limit: 50 }, tick)
  const { body: past } = useResponse('GET /api/v1/incidents', { limit: 100 }, changeMarkOf(status))
  // The whole week: a drain may have begun before the span.
  const { body: audit } = useResponse('GET /api/v1/audit', { limit: 1000 }, changeMarkOf(status))
  const heading =
    traffic === undefined
      ? { heading: 'Traffic', lead: error ?? 'Loading …' }
      : trafficHeadline(traffic, titlesOf(status.sites))
  return (
    <>
      <MainMessage isHurt={false} isOld={isOld} {...heading} />
      <div class="wide stack" aria-busy={isOld}>
        <section>
          <div class="head">
            <h2>Queries per second, by site in the answer</h2>
            <Switch
              legend="Time range"
              choices={SPAN_WORDS}
              value={span}
              onChoice={(chosen) => {
                location.hash = linkTo('traffic', { span: chosen })
              }}
            />
          </div>
          {traffic !== undefined && (
            <TrafficChart
              series={traffic.series}
              marks={trafficMarks(past?.incidents ?? [], audit?.actions ?? [], Date.parse(traffic.series.from), now)}
              colours={colourSites(status.sites)}
              now={now}
            />
          )}
        </section>
        {traffic !== undefined && traffic.queries > 0 && <Tops traffic={traffic} />}
      </div>
    </>
  )
}

function Tops({ traffic }: { readonly traffic: TrafficBody }): JSX.Element {
  const exact = { total: traffic.queries }
  const estimated = { ...exact, isEstimated: true }
  return (
    <div class="halves">
      <TopTable title="Countries" column="Country" rows={traffic.countries} nameOf={nameCountry} {...estimated} />
      <TopTable title="Names" column="Name" rows={traffic.names} {...estimated} />
      <TopTable title="Resolvers with ECS" column="Address" rows={traffic.resolversWithSubnet} {...estimated} />
      <TopTable title="Resolvers without ECS" column="Address" rows={traffic.resolversWithoutSubnet} {...estimated} />
      <TopTable
        title="Response codes"
        column="Code"
        rows={worstFirst(traffic.rcodes, ({ key }) => key === 'SERVFAIL')}
        {...exact}
      />
      <TopTable title="Query types" column="Type" rows={traffic.types} {...exact} />
      <TopTable title="Services" column="Service" rows={traffic.services} {...exact} />
      <TopTable title="Zones" column="Zone" rows={traffic.zones} {...exact} />
    </div>
  )
}

/** The heading and the lead of the view. `titleOf` names a site. */
function trafficHeadline(
  traffic: TrafficBody,
  titleOf: (site: string) => string,
): { readonly heading: string; readonly lead: string } {
  const heading = `${formatTrafficSummary(traffic)}.`
  const gaps = trafficGaps(traffic)
  if (traffic.queries === 0)
    return { heading, lead: ['Queries appear here within seconds, from every server.', ...gaps].join(' ') }
  const sites = traffic.series.sites
    .map(({ site, answers }) => ({ site, sum: answers.reduce<number>((sum, rate) => sum + (rate ?? 0), 0) }))
    .sort((a, b) => b.sum - a.sum)
  const failed = traffic.rcodes.find(({ key }) => key === 'SERVFAIL')?.queries ?? 0
  const sentences = [
    sites[0] === undefined
      ? 'No answer was steered to a site.'
      : `${titleOf(sites[0].site)} got the most steered answers.`,
    failed === 0
      ? 'No query failed with SERVFAIL.'
      : `${formatPercent(failed / traffic.queries)} of queries failed with SERVFAIL.`,
  ]
  return { heading, lead: [...sentences, ...gaps].join(' ') }
}

interface TopTableProps {
  readonly title: string
  readonly column: string
  readonly rows: TrafficBody['names']
  /** All queries of the span. */
  readonly total: number
  readonly isEstimated?: boolean
  /** For keys that are codes; others are shown without a final dot. */
  readonly nameOf?: (key: string) => string
}

const SHOWN = 8

/** The most frequent keys of one list, with their share of all queries. */
function TopTable({ title, column, rows, total, isEstimated, nameOf }: TopTableProps): JSX.Element {
  const [isOpen, open] = useState(false)
  return (
    <section>
      <div class="head">
        <h2>{title}</h2>
        {rows.length > SHOWN && (
          <button type="button" class="link" onClick={() => open(!isOpen)}>
            {isOpen ? `Top ${SHOWN}` : `Top ${rows.length}`}
          </button>
        )}
      </div>
      {rows.length === 0 ? (
        <p class="faint">No queries.</p>
      ) : (
        <table class="dense top-table">
          <thead>
            <tr>
              <th>{column}</th>
              <th class="n">{isEstimated ? 'Queries, estimated' : 'Queries'}</th>
              <th class="n">Share</th>
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, isOpen ? undefined : SHOWN).map(({ key, queries }) => {
              const share = Math.min(1, queries / Math.max(1, total))
              return (
                <tr key={key}>
                  <td class={nameOf === undefined ? 'mono' : ''}>{nameOf?.(key) ?? key.replace(/(.)\.$/, '$1')}</td>
                  <td class="n">{formatNumber(queries)}</td>
                  <td class="n share" style={{ '--v': String(share) }}>
                    {formatPercent(share)}
                  </td>
                </tr>
              )
            })}
          </tbody>
        </table>
      )}
    </section>
  )
}

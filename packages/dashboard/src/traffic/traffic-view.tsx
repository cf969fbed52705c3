import type { StatusBody, TrafficBody } from '@windrose/api'
import { titlesOf } from '@windrose/api'
import type { JSX } from 'preact'
import { markOf, useResponse } from '../client/use-response.ts'
import { Answer } from '../common/answer.tsx'
import { worstFirst } from '../common/first-rows.tsx'
import { Switch } from '../common/switch.tsx'
import { nameCountry } from '../map/name-country.ts'
import { colourSites } from '../map/site-colours.ts'
import { linkTo } from '../route.ts'
import { trafficHeadline } from './headline.ts'
import { TopTable } from './top-table.tsx'
import { TrafficChart } from './traffic-chart.tsx'
import { trafficMarks } from './traffic-marks.ts'

interface TrafficViewProps {
  readonly status: StatusBody
  readonly asked: URLSearchParams
}

const SPAN_WORDS = { hour: 'Hour', day: 'Day', week: 'Week' } as const
const REFRESH_MS = 10_000

/** Shows the queries of all servers. */
export function TrafficView({ status, asked }: TrafficViewProps): JSX.Element {
  const span = (['day', 'week'] as const).find((one) => one === asked.get('span')) ?? 'hour'
  const now = Date.parse(status.now)
  const tick = String(Math.floor(now / REFRESH_MS))
  const { body: traffic, error, isOld } = useResponse('GET /api/v1/traffic', { span, limit: 50 }, tick)
  const { body: past } = useResponse('GET /api/v1/incidents', { limit: 100 }, markOf(status))
  // The whole week: a drain may have begun before the span.
  const { body: audit } = useResponse('GET /api/v1/audit', { limit: 1000 }, markOf(status))
  const heading =
    traffic === undefined
      ? { heading: 'Traffic', lead: error ?? 'Loading …' }
      : trafficHeadline(traffic, titlesOf(status.sites))
  return (
    <>
      <Answer isHurt={false} isOld={isOld} {...heading} />
      <div class="wide stack" aria-busy={isOld}>
        <section>
          <div class="head">
            <h2>Queries per second, by site in the answer</h2>
            <Switch
              legend="Time range"
              choices={SPAN_WORDS}
              value={span}
              onChoice={(one) => {
                location.hash = linkTo('traffic', { span: one })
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

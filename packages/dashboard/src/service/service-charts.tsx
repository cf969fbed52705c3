import type { ServiceBody } from '@windrose/api'
import { formatPercent } from '@windrose/text'
import type { JSX } from 'preact'
import { useResponse } from '../client/use-response.ts'
import { type ChartLine, describeRate, HourChart } from './hour-chart.tsx'

interface ServiceChartsProps {
  readonly body: ServiceBody
  readonly colours: ReadonlyMap<string, string>
  /** Changes when there may be new data. */
  readonly mark: string
  readonly now: number
}

/** The last hour of a service: its failed share, the latency of its probes, and its answers. */
export function ServiceCharts({ body: { service, sites }, colours, mark, now }: ServiceChartsProps): JSX.Element {
  const { body: minutes, error } = useResponse('GET /api/v1/availability/minutes', { service }, mark)
  const bySite = (key: 'latencyMs' | 'answersPerSecond'): readonly ChartLine[] =>
    sites.map((pool) => ({ name: pool.site, colour: colours.get(pool.site), values: pool[key] ?? [] }))
  const none = (what: string): string =>
    sites[0]?.answersPerSecond.length === 0 ? 'Data appears after the first minute.' : `No ${what} in the last hour.`
  const shares = minutes?.failedShares ?? []
  return (
    <>
      <HourChart
        title="Failed requests"
        note="New connections, estimated from probes"
        empty={error ?? (minutes ? none('probe results') : 'Loading …')}
        lines={[{ name: '', colour: shares.some(Boolean) ? 'var(--harm-fill)' : 'var(--good)', values: shares }]}
        format={formatPercent}
        least={0.1}
        now={now}
      />
      <HourChart
        title="Probe latency, by site"
        note="Mean of the endpoints that are up"
        empty={none('successful probes')}
        lines={bySite('latencyMs')}
        format={(ms) => `${describeRate(ms)} ms`}
        least={10}
        now={now}
      />
      <HourChart
        title="Answers per second, by site"
        note="This server"
        empty={none('answers')}
        lines={bySite('answersPerSecond').filter(({ values }) => values.some(Boolean))}
        format={describeRate}
        now={now}
      />
    </>
  )
}

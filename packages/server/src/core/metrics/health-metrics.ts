import { countEndpoints } from '../../features/status/endpoints.ts'
import type { Server } from '../server.ts'
import { VERDICT_WORDS } from '../transition-log.ts'
import { ENDPOINT_METRICS } from './endpoint-metrics.ts'
import type { Metric } from './metric.ts'
import type { MetricSample } from './print-metrics.ts'
import { AGENT_METRICS } from './prober-metrics.ts'

/** Metrics of endpoint health, and of this server's own prober. */
export const HEALTH_METRICS: readonly Metric<Server>[] = [
  {
    name: 'windrose_service_endpoints',
    type: 'gauge',
    help: 'Endpoints of a service by the verdict that steering uses, overrides included.',
    collect: (server) => countByVerdict(server, 'service'),
  },
  {
    name: 'windrose_site_endpoints',
    type: 'gauge',
    help: 'Endpoints at a site by the verdict that steering uses, overrides included.',
    collect: (server) => countByVerdict(server, 'site'),
  },
  ...ENDPOINT_METRICS,
  {
    name: 'windrose_transitions_total',
    type: 'counter',
    help: 'Health state changes across all endpoints.',
    collect: ({ transitions }) => [{ value: transitions.count }],
  },
  {
    name: 'windrose_overrides',
    type: 'gauge',
    help: 'Active overrides, by action.',
    collect: ({ fleet }) =>
      (['drain', 'down', 'up'] as const).map((action) => ({
        labels: { action },
        value: fleet.overrides.inForce.filter((override) => override.action === action).length,
      })),
  },
  ...AGENT_METRICS.map(
    ({ collect, ...metric }): Metric<Server> => ({ ...metric, collect: ({ fleet }) => collect(fleet.prober.stats()) }),
  ),
]

function countByVerdict({ fleet: { endpointIndex }, served }: Server, by: 'service' | 'site'): readonly MetricSample[] {
  const { configuration } = served.current.compiled
  const counts = countEndpoints(configuration, endpointIndex.table.health.cells, by)
  return configuration[`${by}s`].flatMap(({ name }, i) =>
    VERDICT_WORDS.map((verdict) => ({ labels: { [by]: name, verdict }, value: counts[i]![verdict] })),
  )
}

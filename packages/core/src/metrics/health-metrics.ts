import type { SiteUse } from '@windrose/fleet'
import { countEndpointStates } from '../fleet-summary.ts'
import type { Server } from '../server.ts'
import { VERDICT_WORDS } from '../transition-log.ts'
import { ENDPOINT_METRICS } from './endpoint-metrics.ts'
import type { MetricSample } from './format-metrics.ts'
import type { Metric } from './metric.ts'
import { AGENT_METRICS } from './prober-metrics.ts'

/** Metrics of endpoint health, and of this server's own prober. */
export const HEALTH_METRICS: readonly Metric<Server>[] = [
  {
    name: 'windrose_service_endpoints',
    type: 'gauge',
    labelNames: ['service', 'verdict'],
    help: 'Endpoints of a service by verdict: up, flapping, unknown or down, overrides included. The verdict passive has a sample only while there are such endpoints.',
    collect: (server) => countByVerdict(server, 'service'),
  },
  {
    name: 'windrose_site_endpoints',
    type: 'gauge',
    labelNames: ['site', 'verdict'],
    help: 'Endpoints at a site by the verdict that steering uses, overrides included.',
    collect: (server) => countByVerdict(server, 'site'),
  },
  {
    name: 'windrose_site_drained',
    type: 'gauge',
    labelNames: ['site'],
    help: '1 while a site is drained as a whole, else 0. Drills and drains by alerts do not count.',
    collect: ({ fleet }) =>
      fleet.endpointIndex.configuration.sites.map(({ name: site }) => ({
        labels: { site },
        value: Number(fleet.outages.isUnderWork(site)),
      })),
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
    labelNames: ['action'],
    help: 'Active overrides, by action: drain, down or up.',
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
  const counts = countEndpointStates(configuration, endpointIndex.table.health, by)
  return configuration[`${by}s`].flatMap(({ name }, i) =>
    [...VERDICT_WORDS, 'passive' as const].flatMap((verdict) => {
      const value = counts[i]![verdict]
      return value === undefined ? [] : { labels: { [by]: name, verdict }, value }
    }),
  )
}

/** Metrics of sites with a capacity. */
export const CAPACITY_METRICS: readonly Metric<Server>[] = [
  perSite('windrose_site_load', 'Load of a site in the unit of its capacity.', ({ load }) => load),
  perSite('windrose_site_capacity', 'Load at which a site is full.', ({ capacity }) => capacity),
  perSite(
    'windrose_site_excess',
    'Load of a site above its limit, which is its capacity times max_utilization.',
    ({ excess }) => excess,
  ),
  perSite(
    'windrose_site_kept_ratio',
    'Fraction of its own clients that a site keeps; below 1 while it sheds load.',
    ({ keeps }) => keeps,
  ),
]

function perSite(name: string, help: string, pick: (use: SiteUse) => number | undefined): Metric<Server> {
  return {
    name,
    type: 'gauge',
    labelNames: ['site', 'unit'],
    help,
    collect: ({ fleet }) =>
      fleet.capacity.sites(fleet.endpointIndex).flatMap((use) => {
        const value = pick(use)
        return value === undefined ? [] : [{ labels: { site: use.site, unit: use.unit }, value }]
      }),
  }
}

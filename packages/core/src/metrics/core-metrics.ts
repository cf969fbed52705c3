import type { Server } from '../server.ts'
import { ANSWERING_METRICS } from './answering-metrics.ts'
import { FLEET_METRICS } from './fleet-metrics.ts'
import { CAPACITY_METRICS, HEALTH_METRICS } from './health-metrics.ts'
import type { Metric } from './metric.ts'

/** The metrics that belong to no feature. */
export function addCoreMetrics(server: Server): void {
  server.metrics.add(
    [...ANSWERING_METRICS, ...FLEET_METRICS, ...HEALTH_METRICS, ...CAPACITY_METRICS, ...SERVER_METRICS],
    server,
  )
}

const SERVER_METRICS: readonly Metric<Server>[] = [
  {
    name: 'windrose_ready',
    type: 'gauge',
    help: '1 while /readyz answers 200, else 0.',
    collect: ({ readiness }) => [{ value: readiness.ready ? 1 : 0 }],
  },
  {
    name: 'windrose_zones',
    type: 'gauge',
    help: 'Served zones.',
    collect: ({ served }) => [{ value: served.current.compiled.configuration.zones.length }],
  },
]

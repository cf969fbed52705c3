import { ALIAS_METRICS } from '../features/aliases/alias-metrics.ts'
import { ROLLOUT_METRICS } from '../features/rollouts/rollout-metrics.ts'
import { SOURCE_METRICS } from '../features/sources/source-metrics.ts'
import { TRAFFIC_METRICS } from '../features/traffic/traffic-metrics.ts'
import { UPDATE_METRICS } from '../features/updates/update-metrics.ts'
import { KERNEL_METRICS } from '../host/metrics/kernel-metrics.ts'
import { PROCESS_METRICS } from '../host/metrics/process-metrics.ts'
import type { RunningParts } from '../running-parts.ts'
import { ANSWERING_METRICS } from './answering-metrics.ts'
import { CAPACITY_METRICS } from './capacity-metrics.ts'
import { CONTROL_METRICS } from './control-metrics.ts'
import { FLEET_METRICS } from './fleet-metrics.ts'
import { HEALTH_METRICS } from './health-metrics.ts'
import { collect, type Metric } from './metric.ts'
import type { MetricFamily } from './print-metrics.ts'

/** All metrics of a server (docs/metrics.md). */
export const METRICS: readonly Metric[] = [
  ...ANSWERING_METRICS,
  ...UPDATE_METRICS,
  ...TRAFFIC_METRICS,
  ...FLEET_METRICS,
  ...HEALTH_METRICS,
  ...CAPACITY_METRICS,
  ...CONTROL_METRICS,
  ...ALIAS_METRICS,
  ...SOURCE_METRICS,
  ...ROLLOUT_METRICS,
  ...PROCESS_METRICS,
  ...KERNEL_METRICS,
]

/** The present values of all metrics. */
export function collectMetrics(parts: RunningParts): readonly MetricFamily[] {
  return collect(METRICS, parts)
}

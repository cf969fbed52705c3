import { headOf, runningOf } from '@windrose/fleet'
import type { Metric } from '../../metrics/metric.ts'
import type { Rollouts } from './rollout-driver.ts'

/** Metrics of rollouts. */
export const ROLLOUT_METRICS: readonly Metric<Rollouts>[] = [
  {
    name: 'windrose_rollout_generation',
    type: 'gauge',
    help: 'Generation of the last rollout that is done; 0 before the first.',
    collect: (rollouts) => [{ labels: {}, value: headOf(rollouts.ledger)?.generation ?? 0 }],
  },
  {
    name: 'windrose_rollout_running',
    type: 'gauge',
    help: '1 while a revision is being rolled out.',
    collect: (rollouts) => [{ labels: {}, value: Number(runningOf(rollouts.ledger) !== undefined) }],
  },
]

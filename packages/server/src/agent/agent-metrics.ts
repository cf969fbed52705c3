import type { ProberStats } from '@windrose/agent'
import type { Store } from '@windrose/store'
import type { Metric } from '../core/metrics/metric.ts'
import { AGENT_METRICS } from '../core/metrics/prober-metrics.ts'
import { STORE_UP } from '../core/metrics/store-metrics.ts'

/** The source of the metrics of an agent that runs without a server. */
export interface StandaloneAgent {
  readonly name: string
  readonly vantage: string
  readonly stores: readonly Pick<Store, 'label' | 'link'>[]
  readonly stats: () => ProberStats
}

/** The metrics of an agent that runs without a server, besides those of its process (docs/metrics.md). */
export const STANDALONE_AGENT_METRICS: readonly Metric<StandaloneAgent>[] = [
  {
    name: 'windrose_agent_info',
    type: 'gauge',
    help: 'Always 1; labelled with the name and the vantage of the agent.',
    collect: ({ name, vantage }) => [{ labels: { agent: name, vantage }, value: 1 }],
  },
  ...AGENT_METRICS.map(ofStandaloneAgent),
  STORE_UP,
]

function ofStandaloneAgent({ collect, ...metric }: Metric<ProberStats>): Metric<StandaloneAgent> {
  return { ...metric, collect: ({ stats }) => collect(stats()) }
}

import { DURATION_BOUNDS_MS, type DurationCounts, type ProberStats } from '@windrose/agent'
import type { MetricSample } from './format-metrics.ts'
import type { Metric } from './metric.ts'

/** Metrics of a prober, in a server or an agent. */
export const AGENT_METRICS: readonly Metric<ProberStats>[] = [
  {
    name: 'windrose_agent_targets',
    type: 'gauge',
    labelNames: ['check'],
    help: 'Addresses that this process probes, by check.',
    collect: ({ checks }) => checks.map(({ name, targets }) => ({ labels: { check: name }, value: targets })),
  },
  {
    name: 'windrose_agent_probes_running',
    type: 'gauge',
    labelNames: ['check'],
    help: 'Probes in progress, by check.',
    collect: ({ checks }) => checks.map(({ name, running }) => ({ labels: { check: name }, value: running })),
  },
  {
    name: 'windrose_agent_probes_total',
    type: 'counter',
    labelNames: ['check', 'outcome'],
    help: 'Finished probes, by check and outcome: success, failure or inconclusive. A probe is inconclusive if this process itself had a problem.',
    collect: ({ checks }) =>
      checks.flatMap(({ name, results }) =>
        Object.entries(results).map(([outcome, value]) => ({ labels: { check: name, outcome }, value })),
      ),
  },
  {
    name: 'windrose_agent_probes_skipped_total',
    type: 'counter',
    labelNames: ['check', 'reason'],
    help: 'Scheduled probes that were skipped, by check and reason: still_running, too_many_running, max_concurrent or max_rate.',
    collect: ({ checks }) =>
      checks.flatMap(({ name, skipped }) =>
        Object.entries(skipped).map(([reason, value]) => ({ labels: { check: name, reason }, value })),
      ),
  },
  {
    name: 'windrose_agent_probe_duration_seconds',
    type: 'histogram',
    labelNames: ['type'],
    help: 'Duration of probes that succeeded or failed, by type of check.',
    collect: ({ durations }) => durations.flatMap(({ type, ...counts }) => histogram({ type }, counts)),
  },
  {
    name: 'windrose_agent_cut_off',
    type: 'gauge',
    help: '1 while this process is cut off: its connectivity test fails, and it does not vote.',
    collect: ({ isCut }) => [{ value: isCut ? 1 : 0 }],
  },
]

function histogram(
  labels: Readonly<Record<string, string>>,
  { atMost, sumMs }: DurationCounts,
): readonly MetricSample[] {
  const count = atMost.at(-1)!
  const buckets = atMost.map((value, i) => {
    const bound = DURATION_BOUNDS_MS[i]
    return { suffix: '_bucket', labels: { ...labels, le: bound === undefined ? '+Inf' : bound / 1000 }, value } as const
  })
  return [...buckets, { suffix: '_sum', labels, value: sumMs / 1000 }, { suffix: '_count', labels, value: count }]
}

import { Counter } from '@windrose/nameserver'
import type { Metric } from '../../metrics/metric.ts'

/** Metrics of DNS UPDATE. */
export const UPDATE_METRICS: readonly Metric[] = [
  {
    name: 'windrose_dns_updates_total',
    type: 'counter',
    help: 'DNS UPDATE messages by result: applied, refused, or rejected unread (no valid TSIG, or too many at once).',
    collect: ({ updates, answering }) => {
      const threads = answering()?.threads() ?? []
      const rejected = threads.reduce((sum, { counters }) => sum + counters[Counter.updatesRejected]!, 0)
      return Object.entries({ ...updates.counts, rejected }).map(([result, value]) => ({ labels: { result }, value }))
    },
  },
]

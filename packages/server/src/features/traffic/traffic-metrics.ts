import type { Server } from '../../core/server.ts'
import type { Metric } from '../../metrics/metric.ts'
import { ANSWER_BOUNDS_US } from './answer-times.ts'
import type { Traffic } from './traffic-meter.ts'

type TrafficMetric = Metric<Pick<Server, 'answering'> & { readonly traffic: Traffic }>

/** Queries by what they ask for, and the time to answer them. */
export const TRAFFIC_METRICS: readonly TrafficMetric[] = [
  byLabel('zone', 'zones', 'Queries by zone; a zone appears with its first query.'),
  byLabel('service', 'services', 'Queries by the service that steered them; a service appears with its first query.'),
  byLabel('type', 'types', 'Queries by record type; types without a name count as "other".'),
  {
    name: 'windrose_dns_answer_duration_seconds',
    type: 'histogram',
    help: 'Time to compute a response, without the wait in the socket; estimated from a random sample of queries.',
    collect: ({ traffic: { answerTimes } }) => [
      ...[...answerTimes.atMost].map((value, i) => {
        const bound = ANSWER_BOUNDS_US[i]
        return { suffix: '_bucket', labels: { le: bound === undefined ? '+Inf' : bound / 1e6 }, value } as const
      }),
      { suffix: '_sum', value: answerTimes.sumMs / 1000 },
      { suffix: '_count', value: answerTimes.atMost.at(-1)! },
    ],
  },
]

function byLabel(label: string, list: 'zones' | 'services' | 'types', help: string): TrafficMetric {
  return {
    name: `windrose_dns_${label}_queries_total`,
    type: 'counter',
    help,
    collect: (parts) =>
      [...(parts.answering.current?.questions()[list] ?? [])].map(([key, value]) => ({
        labels: { [label]: key },
        value,
      })),
  }
}

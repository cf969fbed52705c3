import type { Metric, Server } from '@windrose/core'

/** The upper bounds of the buckets: from an answer that is copied to one that waits for a processor. */
const ANSWER_BOUNDS_US: readonly number[] = [1, 2.5, 5, 10, 25, 50, 100, 250, 1000, 10_000]

/** The times from reading a query to having its response, estimated from the sample. */
export class AnswerTimes {
  /** Queries up to each of ANSWER_BOUNDS_US, then all. */
  readonly atMost: Float64Array = new Float64Array(ANSWER_BOUNDS_US.length + 1)
  sumMs = 0

  observe(tookMs: number, weight: number): void {
    const { atMost } = this
    for (let i = 0; i < atMost.length; i++) {
      if (tookMs * 1000 <= (ANSWER_BOUNDS_US[i] ?? Number.POSITIVE_INFINITY)) atMost[i]! += weight
    }
    this.sumMs += tookMs * weight
  }
}

type TrafficMetric = Metric<Pick<Server, 'answering'> & { readonly answerTimes: AnswerTimes }>

/** Queries by what they ask for, and the time to answer them. */
export const TRAFFIC_METRICS: readonly TrafficMetric[] = [
  byLabel('zone', 'zones', 'Queries by zone; a zone appears with its first query.'),
  byLabel(
    'service',
    'services',
    'Queries by the first service that steered them; a service appears with its first query.',
  ),
  byLabel('type', 'types', 'Queries by record type; types without a name count as "other".'),
  {
    name: 'windrose_dns_answer_duration_seconds',
    type: 'histogram',
    help: 'Time to compute a response, without the wait in the socket; estimated from a random sample of queries.',
    collect: ({ answerTimes }) => [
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
    labelNames: [label],
    help,
    collect: ({ answering }) =>
      [...(answering.current?.questions()[list] ?? [])].map(([key, value]) => ({
        labels: { [label]: key },
        value,
      })),
  }
}

import type { MetricFamily } from '@windrose/core'
import type { ControllerStats } from '@windrose/kubernetes'

/** The metrics of `windrose kubernetes` (docs/how-to/kubernetes.md). */
export function controllerMetrics(stats: ControllerStats): readonly MetricFamily[] {
  const { watches, outcomes } = stats
  const byKind = (read: (ofKind: typeof watches) => number, some = watches): MetricFamily['samples'] =>
    [...new Set(some.map(({ kind }) => kind))].map((kind) => ({
      labels: { kind },
      value: read(some.filter((watch) => watch.kind === kind)),
    }))
  const byOutcome = (counts: ControllerStats['events']): MetricFamily['samples'] =>
    Object.entries(counts).map(([outcome, value]) => ({ labels: { outcome }, value }))
  return [
    {
      name: 'windrose_kubernetes_watch_up',
      type: 'gauge',
      labelNames: ['kind'],
      help: '1 while the controller has the current objects of a kind. At 0 it sends nothing.',
      samples: byKind(
        (all) => Number(all.every(({ problem }) => problem === undefined)),
        watches.filter(({ lack }) => lack !== 'forbidden'),
      ),
    },
    {
      name: 'windrose_kubernetes_watch_forbidden',
      type: 'gauge',
      labelNames: ['kind'],
      help: '1 while the controller works without a kind, because its role may not list and watch it.',
      samples: byKind((all) => Number(all.some(({ lack }) => lack === 'forbidden'))),
    },
    {
      name: 'windrose_kubernetes_watch_failures_total',
      type: 'counter',
      labelNames: ['kind'],
      help: 'Failed or expired lists and watches.',
      samples: byKind((all) => all.reduce((sum, { failures }) => sum + failures, 0)),
    },
    {
      name: 'windrose_kubernetes_objects',
      type: 'gauge',
      labelNames: ['reason'],
      help: 'Annotated objects, by the reason of their last Event.',
      samples: ['Published', 'NotReady', 'NoAddress', 'Refused', 'Invalid'].map((reason) => ({
        labels: { reason },
        value: outcomes.filter((outcome) => outcome.reason === reason).length,
      })),
    },
    {
      name: 'windrose_kubernetes_unresolved_names',
      type: 'gauge',
      help: 'Host names of load balancers without an address in their last lookup.',
      samples: [{ value: stats.unresolvedNames }],
    },
    {
      name: 'windrose_kubernetes_requests_total',
      type: 'counter',
      labelNames: ['outcome'],
      help: 'Requests to the control API, by outcome: success or failure.',
      samples: byOutcome(stats.requests),
    },
    {
      name: 'windrose_kubernetes_sent_time_seconds',
      type: 'gauge',
      help: 'Unix time at which a server last accepted the lists; 0 before the first time.',
      samples: [{ value: stats.sentAt / 1000 }],
    },
    {
      name: 'windrose_kubernetes_events_total',
      type: 'counter',
      labelNames: ['outcome'],
      help: 'Attempts to write a Kubernetes Event, by outcome: success or failure.',
      samples: byOutcome(stats.events),
    },
  ]
}

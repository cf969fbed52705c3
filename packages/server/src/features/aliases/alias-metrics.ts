import type { AliasResolver } from '@windrose/snapshot'
import type { Metric } from '../../metrics/metric.ts'

/** Metrics of names outside the zones whose addresses services answer with. */
export const ALIAS_METRICS: readonly Metric<AliasResolver>[] = [
  {
    name: 'windrose_alias_addresses',
    type: 'gauge',
    help: 'Addresses of an alias at its last resolution; 0 before the first.',
    collect: (aliases) =>
      aliases.states.map(({ name, addresses }) => ({
        labels: { name },
        value: (addresses?.ipv4.length ?? 0) + (addresses?.ipv6.length ?? 0),
      })),
  },
  {
    name: 'windrose_alias_resolved_timestamp_seconds',
    type: 'gauge',
    help: 'Unix time of the last resolution of an alias; 0 before the first.',
    collect: (aliases) =>
      aliases.states.map(({ name, resolvedAt }) => ({ labels: { name }, value: resolvedAt / 1000 })),
  },
  {
    name: 'windrose_alias_failing',
    type: 'gauge',
    help: '1 while an alias cannot be resolved. Answers use its last addresses or, if it has none, the other endpoints of the service.',
    collect: (aliases) =>
      aliases.states.map(({ name, failure }) => ({ labels: { name }, value: failure === '' ? 0 : 1 })),
  },
]

import type { Metric } from '@windrose/core'
import type { LoadStatus, Served } from '@windrose/snapshot'

/** Metrics of the configuration and the geo databases. */
export const RELOAD_METRICS: readonly Metric<{ readonly served: Served; readonly loadStatus: LoadStatus }>[] = [
  {
    name: 'windrose_config_info',
    type: 'gauge',
    labelNames: ['revision'],
    help: 'Always 1; labelled with the configuration revision in use.',
    collect: ({ served }) => [{ labels: { revision: served.current.compiled.configuration.revision }, value: 1 }],
  },
  {
    name: 'windrose_config_reloads_total',
    type: 'counter',
    labelNames: ['result'],
    help: 'Reloads of the configuration, by result: success or failure.',
    collect: ({ loadStatus }) =>
      Object.entries(loadStatus.counts.config).map(([result, value]) => ({ labels: { result }, value })),
  },
  {
    name: 'windrose_config_last_reload_successful',
    type: 'gauge',
    help: '0 while an older revision is in use because the last reload failed, else 1.',
    collect: ({ loadStatus }) => [{ value: loadStatus.lastFailure === undefined ? 1 : 0 }],
  },
  {
    name: 'windrose_config_last_reload_success_timestamp_seconds',
    type: 'gauge',
    help: 'Unix time at which the revision in use was loaded.',
    collect: ({ loadStatus }) => [{ value: loadStatus.loadedAt / 1000 }],
  },
  {
    name: 'windrose_config_restart_needed',
    type: 'gauge',
    help: 'Changed configuration keys that need a restart.',
    collect: ({ loadStatus }) => [{ value: loadStatus.restartNeeded.length }],
  },
  {
    name: 'windrose_geo_database_build_timestamp_seconds',
    type: 'gauge',
    labelNames: ['file', 'type'],
    help: 'Unix time at which a geo database was built.',
    collect: ({ served }) =>
      served.current.compiled.geography.databases.map(({ file, type, builtAt }) => ({
        labels: { file, type },
        value: builtAt / 1000,
      })),
  },
  {
    name: 'windrose_geo_reloads_total',
    type: 'counter',
    labelNames: ['result'],
    help: 'Reloads of changed geo databases, by result: success or failure.',
    collect: ({ loadStatus }) =>
      Object.entries(loadStatus.counts.geo).map(([result, value]) => ({ labels: { result }, value })),
  },
  {
    name: 'windrose_geo_last_reload_successful',
    type: 'gauge',
    help: '0 while older client maps are in use because a changed database is unusable, else 1.',
    collect: ({ loadStatus }) => [{ value: loadStatus.lastGeoFailure === undefined ? 1 : 0 }],
  },
]

import { KINDS, NOTE_KINDS } from '@windrose/api'
import type { Metric, Server } from '@windrose/core'
import type { Notifier } from './notifier.ts'
import type { PresentProblems } from './present-problems.ts'

/** The metrics of notifications, and of the problems that `windrose_problems` lacks, so that rules for Prometheus can alert on the same. */
export const METRICS: readonly Metric<{
  readonly server: Server
  readonly problems: PresentProblems
  readonly notifier: Notifier
}>[] = [
  {
    name: 'windrose_notifications_total',
    type: 'counter',
    labelNames: ['result'],
    help: 'Attempts to send a notification, by result: sent or failed. The repeats of open alerts to Alertmanager count only if they fail.',
    collect: ({ notifier }) =>
      Object.entries(notifier.courier.counts).map(([result, value]) => ({ labels: { result }, value })),
  },
  {
    name: 'windrose_site_down',
    type: 'gauge',
    labelNames: ['site'],
    help: '1 while a site has a failure that windrose pages as site_down, else 0.',
    collect: ({ server, problems }) => {
      const down = new Set(problems.atSites.flatMap(({ subject, isDormant }) => (isDormant ? [] : subject)))
      const { sites } = server.served.current.compiled.configuration
      return sites.map(({ name: site }) => ({ labels: { site }, value: Number(down.has(site)) }))
    },
  },
  {
    name: 'windrose_notes',
    type: 'gauge',
    labelNames: ['kind'],
    help: 'Active notes of "windrose status" by kind, for the kinds that become tickets.',
    collect: ({ server }) =>
      NOTE_KINDS.filter((kind) => KINDS[kind].sentTo !== 'none').map((kind) => ({
        labels: { kind },
        value: server.fleet.problems.listNotes('sent', [kind]).filter(({ isDormant }) => !isDormant).length,
      })),
  },
]

import { KINDS, NOTE_KINDS } from '@windrose/api'
import type { Metric, Server } from '@windrose/core'
import type { IncidentTracker } from '../incidents/incident-tracker.ts'
import { harmsOf } from './harms.ts'

/** Metrics for the alerts that are not problems, so that rules for Prometheus can alert on the same as receivers hear of. */
export const ALERT_METRICS: readonly Metric<{ readonly server: Server; readonly incidents: IncidentTracker }>[] = [
  {
    name: 'windrose_site_down',
    type: 'gauge',
    labelNames: ['site'],
    help: '1 while a site has a failure that windrose pages as site_down, else 0.',
    collect: ({ server, incidents }) => {
      const down = new Set(
        incidents.open.flatMap((incident) => (harmsOf(incident).some(({ isOver }) => !isOver) ? incident.site : [])),
      )
      const { sites } = server.served.current.compiled.configuration
      return sites.map(({ name: site }) => ({ labels: { site }, value: Number(down.has(site)) }))
    },
  },
  {
    name: 'windrose_notes',
    type: 'gauge',
    labelNames: ['kind'],
    help: 'Active notes of "windrose status" by kind, for the kinds that become tickets.',
    collect: ({ server }) => {
      const byKind = Map.groupBy(
        server.notes.tickets.filter(({ isSymptom }) => !isSymptom),
        ({ kind }) => kind,
      )
      return NOTE_KINDS.filter((kind) => KINDS[kind].sentTo !== 'none').map((kind) => ({
        labels: { kind },
        value: byKind.get(kind)?.length ?? 0,
      }))
    },
  },
]

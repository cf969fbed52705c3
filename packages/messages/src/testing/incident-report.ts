import type { BoundsBody, IncidentReportBody } from '@windrose/api'
import { second } from './incident.ts'

type Service = IncidentReportBody['services'][number]

/** Bounds in seconds after 11:12. */
export function within(earliest: number | null, latest: number | null): BoundsBody {
  return { earliest: earliest === null ? null : second(earliest), latest: latest === null ? null : second(latest) }
}

const PERIOD = { began: within(0, 4), ended: within(180, 187) }

/** A service with a TTL of 30 s, whose answers the site has left on all servers at this second. */
export function reroutedAt(service: string, left = 14, more: Partial<Service> = {}): Service {
  return {
    service,
    reason: 'timeout',
    outages: [{ ...PERIOD, isPartial: false, left: within(left - 1, left), cachesExpireAt: second(left + 30) }],
    unserved: [],
    periodsLeftOut: 0,
    moved: { by: 'queries', units: 5000, moved: [{ to: 'iad', share: 0.4 }] },
    answers: 1234,
    ...more,
  }
}

/** A service that has no other site. */
export function stranded(service: string, more: Partial<Service> = {}): Service {
  return reroutedAt(service, 0, {
    outages: [{ ...PERIOD, isPartial: false, left: null, cachesExpireAt: null }],
    unserved: [{ ...PERIOD, clients: service }],
    moved: { by: 'queries', units: 50, moved: [] },
    ...more,
  })
}

/** fra fails for three minutes, with its server. tax runs nowhere else, and billing has a slow check. */
export function reportWith(more: Partial<IncidentReportBody> = {}): IncidentReportBody {
  return {
    id: 'fra-1',
    site: 'fra',
    title: 'Frankfurt',
    reason: 'timeout',
    downAt: second(13),
    upAt: second(187),
    now: second(600),
    services: [stranded('tax'), reroutedAt('billing', 40), reroutedAt('web')],
    servers: [
      { server: 'fra/ns1', record: 'none' },
      { server: 'iad/ns2', record: 'whole' },
    ],
    actions: [{ at: second(60), by: 'alice', text: 'drain of fra: fire' }],
    pages: [{ at: second(15), server: 'iad/ns2', receiver: 'pager', status: 'down', text: 'fra is down', error: null }],
    notes: [],
    ...more,
  }
}

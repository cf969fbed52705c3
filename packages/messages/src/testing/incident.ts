import type { IncidentBody } from '@windrose/api/routes/incidents'

/** A time this many seconds after 11:12, in ISO 8601. */
export function second(after: number): string {
  return new Date(Date.UTC(2026, 11, 17, 11, 12, after)).toISOString()
}

type Service = IncidentBody['services'][number]

/** The moves of a service that has no other weights than networks. */
export function movedTo(moved: NonNullable<Service['moved']>): Pick<Service, 'moved' | 'weighted'> {
  return { moved, weighted: { by: 'networks', units: 100, moved } }
}

/** fra fails at 4 s, leaves the answers at 14 s, and has left all caches at 44 s. */
export function incidentAt(site = 'fra', more: Partial<IncidentBody> = {}): IncidentBody {
  return {
    id: `${site}-1`,
    site,
    services: [
      {
        service: 'web',
        ...movedTo([
          { to: 'iad', share: 0.21 },
          { to: 'sin', share: 0.043 },
        ]),
      },
    ],
    reason: 'no answer in 2 s',
    firstFailureAt: second(4),
    downAt: second(14),
    servers: [{ server: 'fra/ns1', answersChangedAt: second(14) }],
    cachesExpireAt: second(44),
    full: [],
    upAt: null,
    isRemoved: false,
    ...more,
  }
}

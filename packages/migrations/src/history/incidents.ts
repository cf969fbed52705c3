/* Incidents stay as they were written, on the disk and in the stores: servers compare their copies by a hash of the text. */

interface StoredService {
  readonly moved?: unknown
  readonly weighted?: unknown
  readonly endedAs?: string
}

interface StoredIncident {
  readonly services: readonly StoredService[]
  readonly isRemoved: boolean
}

/** An incident as a line of the history. Version 0.3.0 and earlier wrote one for each change. */
export interface IncidentLine<Incident> {
  readonly kind: 'incident'
  readonly at: number
  readonly incident: Incident
}

/** The record that stands for a line of this server's history. Of several for one incident, the latest counts. */
export function recordOfIncidentLine<Incident>(
  server: string,
  { at, incident }: IncidentLine<Incident>,
): FirstRecord<Incident> {
  const nothing = { fleet: [], seenFrom: [], isClockWrong: false, traffic: [], actions: [], pages: [] } as const
  return { format: 1, server, savedAt: at, incident, ...nothing }
}

type FirstRecord<Incident> = Readonly<Record<'fleet' | 'seenFrom' | 'traffic' | 'actions' | 'pages', readonly []>> & {
  readonly format: 1
  readonly server: string
  readonly savedAt: number
  readonly incident: Incident
  readonly isClockWrong: false
}

/**
 * An incident in today's form. Version 0.1.0 counted moves only by networks, and did not record how many there were. Until `endedAs`
 * came, a removal was recorded only for the whole incident.
 */
export function upgradeIncident<Incident extends StoredIncident>(incident: Incident): Incident {
  const services = incident.services.map((service) => ({
    ...(service.moved !== undefined && { weighted: { by: 'networks', units: 0, moved: service.moved } }),
    ...(incident.isRemoved && { endedAs: 'removed' }),
    ...service,
  }))
  return { ...incident, services }
}

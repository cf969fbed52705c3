import type { IncidentBody } from '@windrose/api'
import { formatTime, formatTimeOrNull } from '@windrose/core'
import type { Destinations } from './destinations.ts'
import { type Cause, isOngoing, type Periods } from './periods.ts'

/**
 * An outage of a site: because of checks its clients got other sites, from the first failure until its return. Its cause is that
 * of the endpoint that failed first. Times are in epoch milliseconds.
 */
export interface Incident extends Cause {
  readonly id: string
  readonly site: string
  readonly services: readonly HurtService[]
  readonly firstFailureAt: number
  /** When this server stopped answering with the site for the first service. */
  readonly downAt: number
  /** When more services failed or lost their last endpoint, over a minute after the others. `downAt` at first. */
  readonly worseAt: number
  /** When the last cached answer that leads there expires. */
  readonly cachesExpireAt: number
  readonly servers: readonly ChangedServer[]
  /** Sites that were too full during the incident. */
  readonly full: readonly FullSite[]
  /** Undefined while the incident lasts. */
  readonly upAt: number | undefined
  /** Whether it ended because its services no longer have the site in the configuration. */
  readonly isRemoved: boolean
  /** Whether this server was stopped, paused or cut off for a part of it, until this time. */
  readonly resumedAt?: number
  /** Since when this server had run and seen without a break, when it opened the incident. A stored record may lack it. */
  readonly watchingSince?: number
}

/** A service that an incident has hurt, with its periods of failure. */
export interface HurtService extends Periods {
  readonly service: string
  /** When it failed, if that was after the start of the incident: the `worseAt` of that time. */
  readonly joinedAt?: number
  /** Present if its pool still had endpoints up, but too few: when the last one failed, or null if it has not. */
  readonly partialUntil?: number | null
  /** Present while the incident lasts, if the service is better: its pool has some endpoints up again, or has recovered or is gone. */
  readonly now?: 'partial' | 'over'
  /** Why the incident is over for this service, although nobody has seen it up at the site. Absent if somebody has. */
  readonly endedAs?: EndWithoutRecovery
  /** The same while the incident lasts for other services. */
  readonly overAs?: EndWithoutRecovery
  /** The sites that the clients of this site get instead; undefined until they are computed. */
  readonly moved: readonly MovedClientShare[] | undefined
  /** The same, weighted by use; `moved` counts networks. Absent until it is computed. */
  readonly weighted?: { readonly by: ClientWeight; readonly units: number; readonly moved: readonly MovedClientShare[] }
  /** The same for each period, oldest first. A stored record may lack it. */
  readonly destinations?: readonly Destinations[]
}

/** Why an incident has ended for a service that nobody has seen recover. */
export type EndWithoutRecovery = NonNullable<IncidentBody['services'][number]['endedAs']>

/** The units in which shares of clients are counted. */
export type ClientWeight = 'queries' | 'population' | 'networks'

/** The share of a service's clients that has gone to one site. */
export interface MovedClientShare {
  /** Null for clients that get no address. */
  readonly to: string | null
  /** The share of all clients of the service. */
  readonly share: number
}

/** A server, and when its answers changed in an incident. */
export interface ChangedServer {
  /** `vantage/name` */
  readonly server: string
  /** Undefined while its answers differ from those of this server. */
  readonly answersChangedAt: number | undefined
}

/** A site that was too full during an incident. */
export interface FullSite {
  readonly site: string
  readonly since: number
  readonly until: number | undefined
}

/** An incident as notifications and the log show it. The control API adds its course: see `toIncidentBodyWithCourse`. */
export function toIncidentBody(whole: Incident): IncidentBody {
  const { worseAt: _worse, resumedAt: _resumed, watchingSince: _since, awaitsReason: _awaits, ...incident } = whole
  return {
    ...incident,
    services: incident.services.map((hurt) => ({
      ...toHurtServiceBody(hurt),
      ...(incident.upAt === undefined && onlyFlaps(hurt) && { isFlapping: true as const }),
    })),
    firstFailureAt: formatTime(incident.firstFailureAt),
    downAt: formatTime(incident.downAt),
    cachesExpireAt: formatTime(incident.cachesExpireAt),
    servers: incident.servers.map((peer) => ({ ...peer, answersChangedAt: formatTimeOrNull(peer.answersChangedAt) })),
    full: incident.full.map((full) => ({
      ...full,
      since: formatTime(full.since),
      until: formatTimeOrNull(full.until),
    })),
    upAt: formatTimeOrNull(incident.upAt),
  }
}

/** An incident goes on while a pool flaps, also between its failures. The pool then works, and may be the best that clients have. */
function onlyFlaps({ now, outages, unserved = [] }: HurtService): boolean {
  return now !== 'over' && outages !== undefined && !outages.some(isOngoing) && !unserved.some(isOngoing)
}

function toHurtServiceBody(hurt: HurtService): IncidentBody['services'][number] {
  const { moved = null, joinedAt, partialUntil, outages = [], unserved = [], destinations = [], ...rest } = hurt
  const { periodsLeftOut: _, overAs: __, ...service } = rest
  const last = outages.at(-1)
  const leftAt = last?.leftAt && outages.find((outage) => outage.leftAt)?.leftAt
  return {
    ...service,
    moved,
    ...(destinations.length > 1 && { movedAt: formatTime(destinations.at(-1)!.from) }),
    ...(joinedAt !== undefined && { joinedAt: formatTime(joinedAt) }),
    ...(partialUntil !== undefined && { partialUntil: formatTimeOrNull(partialUntil ?? undefined) }),
    ...(last !== undefined && { leftAt: formatTimeOrNull(leftAt) }),
    ...(last?.keptAt !== undefined && { keptAt: formatTime(last.keptAt) }),
    ...(last?.isUnreliable && { isUnreliable: true }),
    ...(last?.isIdle && { isIdle: true }),
    ...(unserved.length > 0 && { unserved: [...new Set(unserved.map(({ clients }) => clients))] }),
  }
}

/**
 * The id of an incident, such as `fra-20260309T120000Z`. It has the site or group, and the time `at` of the beginning, which is in epoch
 * milliseconds.
 */
export function incidentId(name: string, at: number): string {
  return `${name}-${new Date(at).toISOString().replace(/[-:]|\.\d+/g, '')}`
}

import { KINDS } from '@windrose/api'
import type { Fleet } from '@windrose/fleet'
import { isAlive, isUpState, TargetState } from '@windrose/health'
import { healthOf, isNeverUp } from '@windrose/steering'
import { minOf } from '@windrose/system'
import { findEvidence, findIsolatedPlaces, type IncidentEvidence, incidentEndpoints } from '../incidents/evidence.ts'
import type { Incident } from '../incidents/incident.ts'
import { endpointsAt } from '../incidents/inputs/avoided-pools.ts'
import { listFailing } from '../unreliable/unreliable.ts'
import type { Alert } from './alert.ts'
import { type Harm, harmKey, hasNoAddress } from './harms.ts'
import type { Grounds, NoticeSender } from './send-now.ts'
import { describeSender } from './sender.ts'
import type { SentNotice } from './sent-notices.ts'

/** Tracks the state of this server as a sender, and the evidence for each of its alerts. */
export class AlertWatch {
  readonly #fleet: Fleet
  readonly #server: string
  /** Ids of the incidents that the previous process left open. */
  #recalled: ReadonlySet<string> | undefined
  /** The first evidence of each open incident, by its id. */
  #evidence: ReadonlyMap<string, IncidentEvidence | undefined> = new Map()
  readonly #startedAt: number

  /** `server` is the name of this one: `vantage/name`. */
  constructor(fleet: Fleet, server: string) {
    this.#fleet = fleet
    this.#server = server
    this.#startedAt = fleet.clock.timeMs()
  }

  /** Returns the latest alert of each site. `incidents` are newest first. */
  poll(incidents: readonly Incident[]): ReadonlyMap<string, Alert> {
    this.#recalled ??= new Set(incidents.flatMap(({ id, downAt }) => (downAt < this.#startedAt ? [id] : [])))
    const open = incidents.filter(({ upAt }) => upAt === undefined)
    this.#evidence = new Map(
      open.map((incident) => [incident.id, this.#evidence.get(incident.id) ?? findEvidence(this.#fleet, incident)]),
    )
    const latest = new Map<string, Alert>()
    for (const incident of incidents) {
      latest.getOrInsert(incident.site, { kind: 'site_down', subject: incident.site, incident })
    }
    return latest
  }

  describeSender(): NoticeSender {
    return describeSender(this.#fleet, this.#server)
  }

  /** The places that a notice about the whole alert speaks for; none if it speaks for the fleet. */
  seenFrom({ kind, incident }: Alert): readonly string[] {
    if (KINDS[kind].severity !== 'page') return []
    const evidence =
      kind === 'site_down' && incident.upAt === undefined ? findEvidence(this.#fleet, incident) : undefined
    return evidence?.seenFrom ?? findIsolatedPlaces(this.#fleet)
  }

  /** The pools that fail a share of their probes, as `service/site`. */
  listSuspects(): readonly string[] {
    return listFailing(this.#fleet)
  }

  /** Older harm is no evidence for the `news`. */
  groundsOf(alert: Alert, news: readonly Harm[]): Grounds {
    // The alarm has waited already, and no doubt may add to that.
    if (alert.kind === 'answers_failing' || alert.kind === 'requests_failing')
      return { kind: 'agreed', seenFrom: this.seenFrom(alert) }
    if (alert.kind !== 'site_down') return { kind: 'problem', seenFrom: this.seenFrom(alert) }
    const fleet = this.#fleet
    const { incident } = alert
    const weigh = (evidence: IncidentEvidence | undefined): Grounds => ({
      kind: evidence === undefined ? 'outdated' : evidence.isDisputed ? 'disputed' : 'agreed',
      seenFrom: (evidence ?? this.#evidence.get(incident.id))?.seenFrom ?? [],
      isRecalled: this.#recalled!.has(incident.id),
    })
    const names = new Set(news.map(({ service }) => service))
    const part = { ...incident, services: incident.services.filter(({ service }) => names.has(service)) }
    // Only a majority of the vantages finds a pool unreliable.
    if (part.services.length > 0 && part.services.every(({ outages }) => outages?.at(-1)?.isUnreliable))
      return weigh({ seenFrom: [], isDisputed: false })
    const endpoints = incidentEndpoints(fleet, part)
    if (endpoints.some(({ id }) => fleet.verdicts.memoryOf(id).verdict === TargetState.down))
      return weigh(findEvidence(fleet, part))
    const isReplaced = endpoints.some(({ index }) => isNeverUp(healthOf(fleet.endpointIndex.table.health, index)))
    if (endpoints.length > 0 && !isReplaced && !hasNoAddress(news)) return weigh(undefined)
    const seenAt = minOf(part.services.flatMap(({ outages }) => outages?.at(-1)?.seenAt ?? []))
    // Dead endpoints may leave their source before the notice is due. If healthy ones have left, another server may have a newer list.
    const evidence = this.#evidence.get(incident.id) ?? { seenFrom: findIsolatedPlaces(fleet), isDisputed: true }
    return { ...weigh(evidence), removedAt: fleet.clock.now() - Math.abs(fleet.clock.timeMs() - seenAt) }
  }

  /** Whether this server can tell that an open alert is over, although it has not seen the end. `sent` is its last notice. */
  knowsEnd({ kind, subject }: Pick<Alert, 'kind' | 'subject'>, sent: SentNotice): boolean {
    const { endpointIndex, verdicts, prober, peers } = this.#fleet
    const { sites, services, endpoints } = endpointIndex.configuration
    switch (kind) {
      case 'site_down': {
        const told = new Set(sent.harms?.split(' '))
        return services.every((service) => {
          const pool = endpointsAt(service, subject)
          if (pool?.some((endpoint) => verdicts.unreliable.avoidedFor(endpoint) !== undefined)) return false
          const memories = pool?.map(({ id }) => verdicts.memoryOf(id))
          if (memories === undefined || memories.some(({ verdict }) => isUpState(verdict))) return true
          // A passive pool is well if its clients have an active endpoint elsewhere.
          if (memories.some(isAlive) && this.#fleet.unservedOf(service).length === 0) return true
          return sent.harms !== undefined && !told.has(harmKey(service.name, 'partial'))
        })
      }
      case 'endpoints_unconfirmed':
        // An endpoint that has never worked is stale too, and is no such problem. But it may have worked for another sender.
        return (
          sent.isOwn ||
          !verdicts.stale(endpointIndex).some(({ index }) => sites[endpoints[index]!.site]!.name === subject)
        )
      case 'cut_off':
        if (subject === this.#server) return !prober.stats().isUntested
        return !peers.some(({ vantage, name }) => `${vantage}/${name}` === subject)
      default:
        return true
    }
  }
}

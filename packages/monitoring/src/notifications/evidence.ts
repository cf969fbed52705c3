import { type Fleet, type Problem, problemKey, unreliableKey } from '@windrose/fleet'
import { clientClassesOf, FAMILIES, listDependants } from '@windrose/guarantees'
import { isAlive, isUpState, TargetState } from '@windrose/health'
import { healthOf, isNeverUp } from '@windrose/steering'
import { maxOf, minOf } from '@windrose/system'
import { findEvidence, findIsolatedPlaces, type IncidentEvidence, incidentEndpoints } from '../incidents/evidence.ts'
import type { Incident } from '../incidents/incident.ts'
import { endpointsAt, nameGroup } from '../incidents/inputs/avoided-pools.ts'
import { type Group, isAlarm, ONLY_KEY } from './groups.ts'
import { describeSender, type Sender } from './sender.ts'

/** How far this server believes in some new problems. */
export interface Belief {
  /** When each reason to suspect a false alarm has expired, in milliseconds of LivedClock. */
  readonly sureAt: number
  /** The places that see them, if they are half of all places or fewer. */
  readonly seenFrom: readonly string[]
}

/** Weighs what this server knows of the beginning and the end of problems. */
export class Evidence {
  readonly #fleet: Fleet
  readonly #server: string
  readonly #startedAt: number
  /** The first evidence of each open incident, by its id. */
  #first: ReadonlyMap<string, IncidentEvidence | undefined> = new Map()

  /** By site, for one poll. */
  readonly #unrepaired = new Map<string, ReadonlySet<string>>()

  /** `server` is the name of this one: `vantage/name`. */
  constructor(fleet: Fleet, server: string) {
    this.#fleet = fleet
    this.#server = server
    this.#startedAt = fleet.clock.timeMs()
  }

  /** Takes note of the open incidents, and describes this server as a sender. */
  poll(open: readonly Incident[]): Sender {
    this.#first = new Map(
      open.map((incident) => [incident.id, this.#first.get(incident.id) ?? findEvidence(this.#fleet, incident)]),
    )
    this.#unrepaired.clear()
    return describeSender(this.#fleet, this.#server)
  }

  /** Judges the `news` of one group. `incident` is the open one of a site. Its older failures are no evidence for the news. */
  weigh(news: readonly Problem[], incident: Incident | undefined, { contact, recoveryMs }: Sender): Belief {
    const fleet = this.#fleet
    const { kind } = news[0]!
    const seenFrom = findIsolatedPlaces(fleet)
    // The alarm has waited already, and no doubt may add to that.
    if (isAlarm({ kind })) return { sureAt: 0, seenFrom }
    if (kind !== 'site_down') return { sureAt: kind === 'cut_off' ? 0 : contact.lastCut.to + recoveryMs, seenFrom }
    const first = incident && this.#first.get(incident.id)
    const believe = (evidence: IncidentEvidence | undefined, notBefore = 0): Belief => ({
      sureAt: Math.max(
        // The verdict has outlasted its votes.
        evidence === undefined ? Number.POSITIVE_INFINITY : notBefore,
        // A process that has just begun to vote may still report the fault that kept it away.
        evidence?.isDisputed ? maxOf([contact.lastCut.to, ...contact.votingSince.values()]) + recoveryMs : 0,
        // The failure may have ended while this server was stopped.
        incident !== undefined && incident.downAt < this.#startedAt ? recoveryMs : 0,
      ),
      seenFrom: (evidence ?? first)?.seenFrom ?? [],
    })
    const doubtful = first ?? { seenFrom, isDisputed: true }
    // The wait is the evidence, also if the pool has recovered. The fleet may still end a wait that an isolated server has begun.
    if (incident === undefined || news.every(({ impact }) => impact!.awaitsFailback))
      return believe({ ...doubtful, isDisputed: true })
    const names = new Set(news.map(({ impact }) => impact!.service))
    const part = { ...incident, services: incident.services.filter(({ service }) => names.has(service)) }
    // Only a majority of the vantages finds a pool unreliable.
    if (part.services.every(({ outages }) => outages?.at(-1)?.isUnreliable))
      return believe({ seenFrom: [], isDisputed: false })
    const endpoints = incidentEndpoints(fleet, part)
    if (endpoints.some(({ id }) => fleet.verdicts.memoryOf(id).verdict === TargetState.down))
      return believe(findEvidence(fleet, part))
    const isReplaced = endpoints.some(({ index }) => isNeverUp(healthOf(fleet.endpointIndex.table.health, index)))
    if (endpoints.length > 0 && !isReplaced && !hasNoAddress(news)) return believe(undefined)
    // Dead endpoints may leave their source before the page is due. If healthy ones have left, another server may have a newer list.
    const seenAt = minOf(part.services.flatMap(({ outages }) => outages?.at(-1)?.seenAt ?? []))
    return believe(doubtful, fleet.clock.now() - Math.abs(fleet.clock.timeMs() - seenAt) + UNDO_MS)
  }

  /** Whether this server can tell that a problem is over which it has never seen. `isOwn`: an earlier process here has sent it. */
  knowsEnd(id: string, { kind, subject }: Group, isOwn: boolean): boolean {
    const { endpointIndex, verdicts, prober, peers } = this.#fleet
    const { sites, endpoints } = endpointIndex.configuration
    switch (kind) {
      case 'site_down':
        return !this.#listUnrepaired(subject).has(id)
      case 'endpoints_unconfirmed':
        // An endpoint that has never worked is stale too, and is no such problem. But it may have worked for another sender.
        return (
          isOwn || !verdicts.stale(endpointIndex).some(({ index }) => sites[endpoints[index]!.site]!.name === subject)
        )
      case 'cut_off':
        if (subject === this.#server) return !prober.stats().isUntested
        return !peers.some(({ vantage, name }) => `${vantage}/${name}` === subject)
      default:
        return true
    }
  }

  /** The ids that the problems of those pools of a site may have which this server does not see up. */
  #listUnrepaired(site: string): ReadonlySet<string> {
    const { verdicts, endpointIndex } = this.#fleet
    return this.#unrepaired.getOrInsertComputed(site, () => {
      const keys = endpointIndex.configuration.services.flatMap((service) => {
        const pool = endpointsAt(service, site)
        if (pool === undefined) return []
        if (pool.some((endpoint) => verdicts.unreliable.avoidedFor(endpoint) !== undefined))
          return [
            problemKey(service.name, 'partial'),
            unreliableKey('', '', 0),
            unreliableKey(service.name, '', Infinity),
          ]
        const memories = pool.map(({ id }) => verdicts.memoryOf(id))
        // A passive pool is well if its clients have an active endpoint elsewhere.
        const isWell =
          memories.some(({ verdict }) => isUpState(verdict)) ||
          (memories.some(isAlive) && this.#fleet.unservedOf(service).length === 0)
        if (isWell) return []
        const groups = listDependants(service, clientClassesOf(service, endpointIndex.maps)).flatMap((dependants) =>
          FAMILIES.map((family) => nameGroup({ dependants, family })),
        )
        return [
          ONLY_KEY,
          problemKey(service.name, 'partial'),
          problemKey(service.name, 'down'),
          ...groups.map((group) => problemKey(service.name, 'no_address', group)),
        ]
      })
      return new Set(keys.map((key) => `${key}@${site}`))
    })
  }
}

/** Whether some clients have lost their last address. */
export function hasNoAddress(problems: readonly Problem[]): boolean {
  return problems.some(({ impact }) => impact?.kind === 'no_address')
}

/** A rollout that has removed the last healthy endpoints is usually undone by then. */
const UNDO_MS = 15_000

import { type Fleet, type FleetProblem, SELF, votingMs } from '@windrose/fleet'
import { SILENCE_MS, TargetState } from '@windrose/health'
import { minOf } from '@windrose/system'
import { type Evidence, endpointsOf, findEvidence, findIsolatedPlaces } from '../incidents/evidence.ts'
import { type Incident, incidentId } from '../incidents/incident.ts'
import type { Harm } from './harms.ts'
import type { Grounds, Sender } from './send-now.ts'
import { describeSender } from './sender.ts'

const NOTIFIED = ['endpoints_unconfirmed', 'cut_off'] as const
export type AlertKind = 'site_down' | (typeof NOTIFIED)[number]

/**
 * Something that people are notified of: an incident, or a problem in the form of one. These alerts go out. The feature `alerts` is
 * about those that come in from Alertmanager, and drain.
 */
export interface Alert {
  readonly kind: AlertKind
  /** The site; for `cut_off` the server. */
  readonly subject: string
  readonly incident: Incident
}

/** What a server knows at one moment. */
export interface ServerKnowledge {
  /** The latest of each topic. */
  readonly alerts: readonly Alert[]
  readonly sender: Sender
  /** Its checks have caught up with its start, and with the end of a cut. */
  readonly isSettled: boolean
  /** Whether a server of release b7b9a8c8 is known, whose alerts have fewer labels. It goes with the support of that release. */
  readonly hasOldServer: boolean
}

/** The name of an alert among the sent notices. For an incident it is the bare site, as servers of release b7b9a8c8 expect. */
export function topicOf({ kind, subject }: Pick<Alert, 'kind' | 'subject'>): string {
  return kind === 'site_down' ? subject : `${kind}:${subject}`
}

/** Collects the alerts of this server, and its evidence for them. */
export class AlertWatch {
  readonly #fleet: Fleet
  readonly #server: string
  /** The latest problem of each topic, open or ended. */
  readonly #problems = new Map<string, Alert>()
  /** Since when this server knows that a receiver takes a topic for open, in milliseconds of LivedClock. */
  #openSince: ReadonlyMap<string, number> = new Map()
  /** Ids of the incidents that the previous process left open. */
  #recalled: ReadonlySet<string> | undefined
  /** The first evidence of each open incident, by its id. */
  #evidence: ReadonlyMap<string, Evidence | undefined> = new Map()
  readonly #startedAt: number

  /** `server` is the name of this one: `vantage/name`. */
  constructor(fleet: Fleet, server: string) {
    this.#fleet = fleet
    this.#server = server
    this.#startedAt = fleet.clock.timeMs()
  }

  /** `incidents` are newest first. Some receiver takes the `openTopics` for open; this server has sent the `ownTopics` among them. */
  poll(
    incidents: readonly Incident[],
    openTopics: readonly string[],
    ownTopics: readonly string[] = [],
  ): ServerKnowledge {
    const fleet = this.#fleet
    const { peers, contact, clock } = fleet
    const sender = describeSender(fleet, this.#server)
    const isSettled = sender.now >= Math.max(0, contact.lastCut.to) + sender.recoveryMs
    this.#recalled ??= new Set(incidents.flatMap(({ id, downAt }) => (downAt < this.#startedAt ? [id] : [])))
    this.#followProblems()
    this.#openSince = new Map(openTopics.map((topic) => [topic, this.#openSince.get(topic) ?? clock.now()]))
    if (isSettled) this.#endForgotten(ownTopics)
    const latest = new Map<string, Alert>()
    for (const incident of incidents) {
      if (!latest.has(incident.site)) latest.set(incident.site, { kind: 'site_down', subject: incident.site, incident })
    }
    const open = incidents.filter(({ upAt }) => upAt === undefined)
    this.#evidence = new Map(open.map((one) => [one.id, this.#evidence.get(one.id) ?? findEvidence(fleet, one)]))
    return {
      alerts: [...latest.values(), ...this.#problems.values()],
      sender,
      isSettled,
      hasOldServer: peers.some(({ kind, body }) => kind === 'server' && body.time === undefined),
    }
  }

  /** The places that a notice about the whole alert speaks for; none if it speaks for the fleet. */
  seenFrom({ kind, incident }: Alert): readonly string[] {
    if (kind === 'cut_off') return []
    const evidence = incident.upAt === undefined ? findEvidence(this.#fleet, incident) : undefined
    return evidence?.seenFrom ?? findIsolatedPlaces(this.#fleet)
  }

  /** Older harm is no evidence for the `news`. */
  groundsOf(alert: Alert, news: readonly Harm[]): Grounds {
    if (alert.kind !== 'site_down') return { kind: 'problem', seenFrom: this.seenFrom(alert) }
    const [fleet, { incident }] = [this.#fleet, alert]
    const weigh = (evidence: Evidence | undefined): Grounds => ({
      kind: evidence === undefined ? 'outdated' : evidence.isDisputed ? 'disputed' : 'agreed',
      seenFrom: (evidence ?? this.#evidence.get(incident.id))?.seenFrom ?? [],
      isRecalled: this.#recalled!.has(incident.id),
    })
    const names = new Set(news.map(({ service }) => service))
    const part = { ...incident, services: incident.services.filter(({ service }) => names.has(service)) }
    const endpoints = endpointsOf(fleet, part)
    if (endpoints.some(({ id }) => fleet.verdicts.memoryOf(id).verdict === TargetState.down))
      return weigh(findEvidence(fleet, part))
    if (endpoints.length > 0 && news.every(({ kind }) => kind !== 'no_address')) return weigh(undefined)
    const seenAt = minOf(part.services.flatMap(({ outages }) => outages?.at(-1)?.seenAt ?? []))
    // Dead endpoints may leave their source before the notice is due. If healthy ones have left, another server may have a newer list.
    const evidence = this.#evidence.get(incident.id) ?? { seenFrom: findIsolatedPlaces(fleet), isDisputed: true }
    return { ...weigh(evidence), removedAt: fleet.clock.now() - Math.abs(fleet.clock.timeMs() - seenAt) }
  }

  #followProblems(): void {
    // One endpoint that answers again ends a cut, and the control servers may still contradict that.
    const mayBeCut = votingMs(this.#fleet.contact, SELF) < SILENCE_MS
    const present = new Set<string>()
    for (const problem of this.#fleet.problems.all) {
      const kind = NOTIFIED.find((one) => one === problem.kind)
      if (kind === undefined) continue
      const subject = kind === 'cut_off' ? this.#server : problem.subject
      const topic = topicOf({ kind, subject })
      present.add(topic)
      const known = this.#problems.get(topic)?.incident
      const since = known !== undefined && known.upAt === undefined ? known.downAt : problem.since
      // A message has the word "here", and a receiver does not know where that is.
      const message = `${problem.message} (from ${this.#server})`
      this.#problems.set(topic, { kind, subject, incident: asIncident(topic, { message, since }) })
    }
    for (const [topic, known] of this.#problems) {
      if (present.has(topic) || known.incident.upAt !== undefined || (known.kind === 'cut_off' && mayBeCut)) continue
      const upAt = Math.max(known.incident.downAt, this.#fleet.clock.timeMs())
      this.#problems.set(topic, { ...known, incident: { ...known.incident, upAt } })
    }
  }

  /** A restart is a common repair, and problems do not outlive it. Receivers must still be notified of the end. */
  #endForgotten(ownTopics: readonly string[]): void {
    const { endpointIndex, verdicts, clock, prober } = this.#fleet
    for (const [topic, since] of this.#openSince) {
      const kind = NOTIFIED.find((one) => topic.startsWith(`${one}:`))
      const isOwn = ownTopics.includes(topic)
      if (kind === undefined || this.#problems.has(topic) || (!isOwn && clock.now() - since < AGREE_MS)) continue
      const subject = topic.slice(kind.length + 1)
      const { sites, endpoints } = endpointIndex.configuration
      // An endpoint that has never worked is stale too, and is no such problem. But it may have worked for another sender.
      const isOver =
        kind === 'cut_off'
          ? subject === this.#server && !prober.stats().isUntested
          : isOwn || !verdicts.stale(endpointIndex).some(({ index }) => sites[endpoints[index]!.site]!.name === subject)
      if (!isOver) continue
      const at = clock.timeMs()
      const incident = { ...asIncident(topic, { message: '', since: at }), upAt: at }
      this.#problems.set(topic, { kind, subject, incident })
    }
  }
}

/** Another server may find a problem before this one does. */
const AGREE_MS = 30_000

/** Programs that read notices expect an incident. It has no site, so that none of them takes a site for down. */
function asIncident(
  topic: string,
  { message, since }: Pick<FleetProblem, 'message'> & { readonly since: number },
): Incident {
  const times = { firstFailureAt: since, downAt: since, worseAt: since, cachesExpireAt: since, upAt: undefined }
  const id = incidentId(topic, since)
  return { id, site: '', reason: message, services: [], servers: [], full: [], isRemoved: false, ...times }
}

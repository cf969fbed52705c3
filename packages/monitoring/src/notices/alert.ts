import { type About, type AlertKind, isKind } from '@windrose/api'
import { type Incident, incidentId } from '../incidents/incident.ts'
import { type Harm, harmsOf } from './harms.ts'

/**
 * Something that people are notified of: an incident, or problems in the form of one. These alerts go out. The feature
 * `alert-drains` is about those that come in from Alertmanager.
 */
export interface Alert {
  readonly kind: AlertKind
  /** A site, server, store or vantage. Empty if the alert has all problems of its kind. */
  readonly subject: string
  readonly incident: Incident
  /** Absent if the incident is a real one, which has its harm. */
  readonly findings?: readonly Finding[]
}

/** One problem in an alert. */
export interface Finding extends Harm {
  readonly message: string
  /** Whether it is a reason to send a notice. Otherwise it only keeps an alert open that has named it. */
  readonly isDue: boolean
  /** The keys of harms that say the same. A receiver whose open page has one of them is not told again. */
  readonly sameAs?: readonly string[]
  /** The key of a harm to more clients, whose words include these. An alert that has named it stays open for these too. */
  readonly partOf?: string
  /** It is an average over minutes, so it outlasts those harms, and bridges the gaps of those that flap. */
  readonly isAverage?: boolean
  /** When it began, in epoch milliseconds, if that is known. */
  readonly since?: number
  readonly site?: string
  readonly about: About
}

/** Lists all failures that an alert is about. */
export function harmsIn({ findings, incident }: Alert): readonly Harm[] {
  return findings ?? harmsOf(incident)
}

/** The name of an alert among the sent notices. For an incident it is the bare site. */
export function topicOf({ kind, subject }: Pick<Alert, 'kind' | 'subject'>): string {
  return kind === 'site_down' ? subject : `${kind}:${subject}`
}

/** Parses the name of a topic. Undefined for a kind of a later release. */
export function readTopic(topic: string): Pick<Alert, 'kind' | 'subject'> | undefined {
  const colon = topic.indexOf(':')
  if (colon < 0) return { kind: 'site_down', subject: topic }
  const kind = topic.slice(0, colon)
  return isKind(kind) ? { kind, subject: topic.slice(colon + 1) } : undefined
}

/**
 * The incident of an alert about problems. Programs that read notices expect one. It has no site, so that none of them takes a site for
 * down.
 */
export function emptyIncident(about: Pick<Alert, 'kind' | 'subject'>, at: number): Incident {
  const times = { firstFailureAt: at, downAt: at, worseAt: at, cachesExpireAt: at, upAt: undefined }
  const id = incidentId(about.subject === '' ? about.kind : topicOf(about), at)
  const site = about.kind === 'site_down' ? about.subject : ''
  return { id, site, reason: '', services: [], servers: [], full: [], isRemoved: false, ...times }
}

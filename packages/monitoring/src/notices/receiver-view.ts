import { KINDS } from '@windrose/api'
import { type Configuration, type NotifyTarget, receivesService } from '@windrose/config'
import type { ServiceChoice } from '@windrose/core'
import { Memo } from '@windrose/system'
import type { Incident } from '../incidents/incident.ts'
import { limitIncident } from '../incidents/limit-incident.ts'
import { type Alert, emptyIncident, type Finding } from './alert.ts'
import { harmsOf } from './harms.ts'
import { hasScope } from './receivers/receivers.ts'
import type { SentNotice } from './sent-notices.ts'

/** What is known of a topic at one receiver. */
interface Told {
  /** The last view of this process. */
  readonly followed: Incident | undefined
  readonly sent: SentNotice | undefined
}

/** Narrows the alert about a site to what concerns one receiver. */
export function receiverViewOf(
  target: NotifyTarget,
  alert: Alert | undefined,
  configuration: Configuration,
  told: Told,
): Alert | undefined {
  if (alert === undefined || !hasScope(target)) return alert
  const isOwn = CHOICES.of(target, [configuration], () => (service) => receivesService(target, service, configuration))
  // A service may leave a team during its outage. The team's alert would then never end.
  const former = new Set(
    target.team === undefined ? [] : listOpen(alert.incident, told).filter((service) => !isOwn(service)),
  )
  const incident = limitIncident(
    former.size === 0 ? isOwn : (service) => isOwn(service) || former.has(service),
    alert.incident,
  )
  return incident && { ...alert, incident }
}

/** `limitIncident` keeps its result while it gets the same function. */
const CHOICES = new Memo<ServiceChoice>()

/** The services in the receiver's open alert about this incident. After a restart, only the last notice knows them. */
function listOpen(incident: Incident, { followed, sent }: Told): readonly string[] {
  if (followed !== undefined)
    return followed.id === incident.id && followed.upAt === undefined
      ? followed.services.map(({ service }) => service)
      : []
  if (sent?.status !== 'down') return []
  const keys = new Set(sent.harms?.split(' '))
  return harmsOf(incident).flatMap(({ key, service }) => (keys.has(key) ? service : []))
}

/** Whether a receiver is told of a finding. One without a service or team goes to those that are not limited, or to all if there is none. */
export function receivesFinding(
  target: NotifyTarget,
  kind: Alert['kind'],
  { about: { services, team } }: Finding,
  configuration: Configuration,
): boolean {
  if (KINDS[kind].sentTo === 'tickets' && target.problems !== 'ticket') return false
  if (!hasScope(target)) return true
  if (services !== undefined) return services.some((service) => receivesService(target, service, configuration))
  return team === undefined ? configuration.notify.every(hasScope) : team === target.team
}

/** The alert of one receiver's findings. It ends when none is left. `at` is in epoch milliseconds. */
export function followFindings(
  about: Pick<Alert, 'kind' | 'subject'>,
  before: Alert | undefined,
  found: readonly Finding[],
  at: number,
): Alert | undefined {
  const open = before?.incident.upAt === undefined ? before?.incident : undefined
  const findings = Map.groupBy(found, ({ key }) => key)
    .values()
    .map((same) => (same.length === 1 ? same[0]! : { ...same[0]!, services: same.map(({ service }) => service) }))
    .toArray()
  const [first] = findings
  if (first === undefined) {
    const over = (before?.findings ?? []).map((finding) => ({ ...finding, isOver: true }))
    return open && { ...about, findings: over, incident: { ...open, upAt: Math.max(open.downAt, at) } }
  }
  const incident = open ?? emptyIncident(about, first.since ?? at)
  return { ...about, findings, incident: { ...incident, reason: first.message || incident.reason } }
}

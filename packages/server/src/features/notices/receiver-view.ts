import { type Configuration, type NotifyTarget, receivesService } from '@windrose/config'
import { LastResult } from '@windrose/system'
import type { ServiceChoice } from '../../core/choose-services.ts'
import type { Incident } from '../incidents/incident.ts'
import { limitTo } from '../incidents/limit-incident.ts'
import type { Alert } from './alert-watch.ts'
import { harmsOf } from './harms.ts'
import { hasScope } from './receivers/receivers.ts'
import type { SentNotice } from './sent-notices.ts'

/** What is known of a topic at one receiver. */
interface Told {
  /** The last view of this process. */
  readonly followed: Incident | undefined
  readonly sent: SentNotice | undefined
}

/** What a receiver gets of an alert. A problem has no services. It goes to the receivers that are not limited, or to all if there is none. */
export function viewOf(
  target: NotifyTarget,
  alert: Alert | undefined,
  configuration: Configuration,
  told: Told,
): Alert | undefined {
  if (alert === undefined || !hasScope(target)) return alert
  if (alert.kind !== 'site_down') return configuration.notify.every(hasScope) ? alert : undefined
  const isOwn = CHOICES.of(target, [configuration], () => (service) => receivesService(target, service, configuration))
  // A service may leave a team during its outage. The team's alert would then never end.
  const former = new Set(target.team === undefined ? [] : listOpen(alert.incident, told).filter((one) => !isOwn(one)))
  const incident = limitTo(former.size === 0 ? isOwn : (one) => isOwn(one) || former.has(one), alert.incident)
  return incident && { ...alert, incident }
}

/** `limitTo` keeps its result while it gets the same function. */
const CHOICES = new LastResult<ServiceChoice>()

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

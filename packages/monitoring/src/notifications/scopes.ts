import { KINDS } from '@windrose/api'
import { type Configuration, type NotifyTarget, receivesService } from '@windrose/config'
import type { ServiceChoice } from '@windrose/core'
import type { Problem } from '@windrose/fleet'
import { Memo } from '@windrose/system'
import type { Incident } from '../incidents/incident.ts'
import { limitIncident } from '../incidents/limit-incident.ts'
import type { OpenGroup } from './open-group.ts'
import { hasScope } from './receivers/receivers.ts'

/** Whether a receiver is told of a problem. One without a service or team goes to those that are not limited, or to all if there is none. */
export function receives(
  target: NotifyTarget,
  { kind, about: { services, team } }: Problem,
  configuration: Configuration,
): boolean {
  if (KINDS[kind].sentTo === 'tickets' && target.problems !== 'ticket') return false
  if (!hasScope(target)) return true
  if (services !== undefined) return services.some(choiceOf(target, configuration))
  return team === undefined ? configuration.notify.every(hasScope) : team === target.team
}

/** Tells the services of a receiver. Each poll asks for thousands, and `limitIncident` keeps its result while it gets the same function. */
export function choiceOf(target: NotifyTarget, configuration: Configuration): ServiceChoice {
  return CHOICES.of(target, [configuration], () => {
    const known = new Map<string, boolean>()
    return (service) => known.getOrInsertComputed(service, () => receivesService(target, service, configuration))
  })
}

const CHOICES = new Memo<ServiceChoice>()

/**
 * The latest incident of a site, as far as it concerns a receiver. A service may leave a team during its outage, and the team must still
 * hear of the end.
 */
export function viewIncident(
  target: NotifyTarget,
  site: string,
  { updates }: OpenGroup,
  {
    incidents,
    configuration,
  }: { readonly incidents: ReadonlyMap<string, Incident>; readonly configuration: Configuration },
): Incident | undefined {
  const incident = incidents.get(site)
  if (incident === undefined || !hasScope(target)) return incident
  const isOwn = choiceOf(target, configuration)
  const told = updates.flatMap(({ problems }) => problems.flatMap(({ records }) => records[0]?.impact?.service ?? []))
  const former = new Set(told.filter((service) => !isOwn(service)))
  return limitIncident(former.size === 0 ? isOwn : (service) => isOwn(service) || former.has(service), incident)
}

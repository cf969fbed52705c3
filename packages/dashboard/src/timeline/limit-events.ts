import type { ActionBody, StatusBody } from '@windrose/api'
import { isGlob, parseOverrideTarget, serviceOfId } from '@windrose/text'
import type { TimelineHistory } from './changes.ts'

/**
 * Leaves out the events of other owners, if the status is that of a team. The server has limited the incidents already. What the
 * platform does to all teams stays: its configurations, and its overrides of the team's sites or of a pattern.
 */
export function limitEvents<Events extends TimelineHistory>(
  { team, services, sites }: Pick<StatusBody, 'team' | 'services' | 'sites'>,
  events: Events,
): Events {
  if (team === undefined) return events
  const names = new Set(services.map(({ name }) => name))
  const used = new Set(sites.flatMap(({ name, endpoints }) => (endpoints.total > 0 ? name : [])))
  const isOwn = (subject: string): boolean => names.has(serviceOfId(subject.split(' ')[0]!))
  // Only this server's own entry names the team, so those of other servers are known by their revision.
  const foreign = new Set(
    events.actions.flatMap((action) =>
      action.kind === 'configuration' && (action.team ?? team) !== team && action.error === null ? action.revision : [],
    ),
  )
  const concerns = (action: ActionBody): boolean => {
    if (action.kind === 'configuration')
      return action.by === '' ? !foreign.has(action.revision) : (action.team ?? team) === team
    if (action.kind === 'problem')
      return action.problem === 'team_overruled'
        ? action.subject === team
        : isOwn(action.subject) || used.has(action.subject)
    const target = parseOverrideTarget(action.override.target)
    if (target.kind === 'team') return target.team === team
    const [name, own] = target.kind === 'site' ? [target.site, used] : [target.service, names]
    return isGlob(name) || own.has(name)
  }
  return {
    ...events,
    transitions: events.transitions.filter(({ endpoint }) => isOwn(endpoint)),
    actions: events.actions.filter(concerns),
    sources: events.sources?.filter(({ service }) => isOwn(service)),
  }
}

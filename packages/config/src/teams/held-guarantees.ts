import type { Configuration } from '../configuration.ts'
import type { Guarantee } from '../guarantees/guarantee.ts'
import { teamOfService } from '../ownership/team-of-service.ts'

/** Who makes a change: a team, the platform by `apply`, or somebody who reloads a server or follows a rollout. */
export type ChangeAuthor = { readonly team: string; readonly isRollback?: boolean } | 'platform' | 'server'

/**
 * The guarantees that can refuse a change. A team answers for its own services alone, so one team's broken guarantee never stops
 * another team. The platform answers for all services, except for those of teams that it has overruled. A team's rollback may
 * break the team's own guarantees, but not those of the platform.
 */
export function heldGuarantees(configuration: Configuration, changer: ChangeAuthor): readonly Guarantee[] {
  const { guarantees = [], teams, services } = configuration
  if (teams === undefined) return guarantees
  const isHeld = (index: number): boolean => {
    const team = teamOfService(configuration, services[index]!.name)
    if (typeof changer === 'object') return team?.name === changer.team
    return team === undefined || (changer === 'platform' && !team.isOverruled)
  }
  return guarantees.flatMap((guarantee) => {
    if (typeof changer === 'object' && changer.isRollback && guarantee.team !== undefined) return []
    const held = guarantee.services.filter(isHeld)
    return held.length === 0 ? [] : { ...guarantee, services: held }
  })
}

import { type Configuration, teamOfService } from '@windrose/config'
import type { ServiceChoice } from '../incidents/limit-incident.ts'
import { requireTeam } from './team-changes.ts'

/**
 * Chooses the services of a team with the hosts of its templates, or all services without a team. The choice also takes the name of
 * a part: `web/fra`, the id of an endpoint, or `web over IPv6`. Throws an ApiError for an unknown team.
 */
export function chooseServices(configuration: Configuration, team: string | undefined): ServiceChoice {
  if (team === undefined) return () => true
  requireTeam(configuration, team)
  return (name) => teamOfService(configuration, name.split(' ')[0]!)?.name === team
}

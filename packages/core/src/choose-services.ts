import { type Configuration, teamOfService } from '@windrose/config'
import { ApiError } from './api-error.ts'

/** Whether a service, by its name, is among those that somebody wants to see. */
export type ServiceChoice = (service: string) => boolean

/** Throws an ApiError unless the platform's file has this team. */
export function requireTeam({ teams = [] }: Configuration, team: string): void {
  if (teams.some(({ name }) => name === team)) return
  throw new ApiError(404, `there is no team "${team}": the platform lists its teams under "teams"`)
}

/**
 * Chooses the services of a team with the hosts of its templates, or all services without a team. The choice also takes the name of
 * a part: `web/fra`, the id of an endpoint, or `web over IPv6`. Throws an ApiError for an unknown team.
 */
export function chooseServices(configuration: Configuration, team: string | undefined): ServiceChoice {
  if (team === undefined) return () => true
  requireTeam(configuration, team)
  return (name) => teamOfService(configuration, name.split(' ')[0]!)?.name === team
}

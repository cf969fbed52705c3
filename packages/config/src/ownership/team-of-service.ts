import { serviceOfId } from '@windrose/text'
import type { Configuration } from '../configuration.ts'
import { templateOf } from '../values/template.ts'
import type { Team } from './team.ts'

type Served = Pick<Configuration, 'teams' | 'templates' | 'services' | 'hosts'>

/** The team that owns `web`, `web/fra`, or the host of a template, also one that has no service yet. Undefined for the platform. */
export function teamOfService(served: Served, service: string): Team | undefined {
  const { teams, templates, services } = served
  if (teams === undefined) return undefined
  const name = serviceOfId(service)
  const owners = ownersOf(served)
  // The platform may have a service that is named like a host.
  if (owners.has(name)) return owners.get(name)
  const template = templateOf(templates, name)
  return template && owners.get(services[template.service]!.name)
}

/** Why the endpoints that a team has listed do not count in a service; undefined if they do. Those of the platform always count. */
export function findOtherTeam(served: Served, service: string, listedBy: string | undefined): string | undefined {
  const owner = listedBy === undefined ? undefined : teamOfService(served, service)?.name
  if (owner === undefined || owner === listedBy) return undefined
  return `the list belongs to the team ${listedBy}, and the service to the team ${owner}`
}

/** `teamOfService` in the form that the matching of overrides takes. */
export function teamsIn(served: Served): (service: string) => string | undefined {
  return (service) => teamOfService(served, service)?.name
}

const OWNERS = new WeakMap<object, { readonly teams: Served['teams']; readonly owners: Owners }>()

/** By the name of each service that is not a host. Undefined stands for the platform. */
type Owners = ReadonlyMap<string, Team | undefined>

function ownersOf({ teams, services, hosts }: Served): Owners {
  const known = OWNERS.get(services)
  if (known !== undefined && known.teams === teams) return known.owners
  const owners = new Map<string, Team | undefined>()
  for (const { name } of services.slice(0, services.length - hosts.length)) owners.set(name, undefined)
  for (const team of teams ?? []) for (const name of team.services) owners.set(name, team)
  OWNERS.set(services, { teams, owners })
  return owners
}

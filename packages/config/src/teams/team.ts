import { isWildcard, type Name, parentName, printName } from '@windrose/dns'
import { containsAddress, type Prefix, readAddress } from '@windrose/ip'
import type { Configuration } from '../configuration.ts'
import { templateOf } from '../templates/template.ts'

/** What the platform's file gives to a team. */
export interface TeamGrant {
  readonly name: string
  /** In lower case, with a final dot. `*.shop.example.com.` stands for every name below `shop.example.com.` */
  readonly names: readonly string[]
  readonly networks: readonly Prefix[]
}

/** A team, with what its files have made of its grant. */
export interface Team extends TeamGrant {
  /** Its own services. A copy of a service that the platform still has is not among them. */
  readonly services: readonly string[]
  /** An administrator has overruled it since it last applied. Its guarantees then refuse no change of the platform. */
  readonly isOverruled: boolean
  /** What is not served of its files for that reason. */
  readonly leftOut: readonly LeftOutEntry[]
}

export interface LeftOutEntry {
  /** As the team's file has it: `services.cart`. */
  readonly entry: string
  readonly why: string
}

/** The team whose grant has a name; undefined for a name of the platform. */
export function teamOfName<Own extends TeamGrant>(teams: readonly Own[] | undefined, name: Name): Own | undefined {
  if (teams === undefined) return undefined
  const byName = indexOf(teams, 'names')
  // A wildcard answers for the names below its parent, so only their owner has it.
  let found = isWildcard(name) ? undefined : byName.get(printName(name).toLowerCase())
  for (let above = name; found === undefined && above.length > 1; ) {
    above = parentName(above)
    found = byName.get(`*.${printName(above).toLowerCase()}`)
  }
  return found as Own | undefined
}

/** The team that owns `web`, `web/fra`, or the host of a template, also one that has no service yet. Undefined for the platform. */
export function teamOfService(
  { teams, templates, services, hosts }: Pick<Configuration, 'teams' | 'templates' | 'services' | 'hosts'>,
  service: string,
): Team | undefined {
  if (teams === undefined) return undefined
  const [name = ''] = service.split('/')
  const byService = indexOf(teams, 'services') as ReadonlyMap<string, Team>
  const template = byService.has(name) ? undefined : templateOf(templates, name)
  if (template === undefined) return byService.get(name)
  // The platform may have a service that is named like a host.
  if (!CONFIGURED.has(services))
    CONFIGURED.set(services, new Set(services.slice(0, services.length - hosts.length).map((one) => one.name)))
  return CONFIGURED.get(services)!.has(name) ? undefined : byService.get(services[template.service]!.name)
}

/** The names of the services that are not hosts. A filter asks for the team of each of ten thousand hosts. */
const CONFIGURED = new WeakMap<Configuration['services'], ReadonlySet<string>>()

/** Whether a team's checks may connect to this address. */
export function isInNetworks({ networks }: Pick<TeamGrant, 'networks'>, text: string): boolean {
  const address = readAddress(text)
  return address !== undefined && networks.some((prefix) => containsAddress(prefix, address))
}

const INDEXES = { names: new WeakMap(), services: new WeakMap() } as const

function indexOf(teams: readonly TeamGrant[], key: keyof typeof INDEXES): ReadonlyMap<string, TeamGrant> {
  if (!INDEXES[key].has(teams)) {
    INDEXES[key].set(teams, new Map(teams.flatMap((team) => (team as Team)[key].map((one) => [one, team] as const))))
  }
  return INDEXES[key].get(teams)
}

import { type Configuration, type Grant, readChallengeName, teamOfName, teamOfService } from '@windrose/config'
import { equalNames, formatName, type Name, ROOT } from '@windrose/dns'
import { containsAddress, readAddress, readPrefix } from '@windrose/ip'
import { findOutsideNetworks } from '@windrose/snapshot'
import { isGlob, matchGlob, type OverrideTarget } from '@windrose/text'
import { ApiError } from '../../api-error.ts'

/** What a request would change. */
export interface Touched {
  readonly site?: string | undefined
  readonly service?: string | undefined
  /** All services of this team. */
  readonly team?: string
  readonly source?: string | undefined
  /** The addresses that it adds or removes. */
  readonly addresses?: readonly string[]
  /** The addresses that it lists for the service. A team may remove others, because its networks may have shrunk. */
  readonly listed?: readonly string[]
  /** The owner of an ACME challenge. */
  readonly name?: Name
}

/** What an override touches. A site has all services, and a service is at all sites. */
export function touchedBy(target: OverrideTarget): Touched {
  return { site: '*', service: '*', ...target }
}

/** Whether the grant counts only for a part of the fleet. */
export function isLimited({ team, sites, services, sources, networks, domains }: Grant): boolean {
  return (team ?? sites ?? services ?? sources ?? networks ?? domains) !== undefined
}

/** Says which limit of a token forbids a change; undefined if none does. Invalid addresses are left to the code that reads them. */
export function findExcess(
  configuration: Configuration,
  grant: Grant | undefined,
  touched: Touched,
): string | undefined {
  return grant && (findTeamExcess(configuration, grant, touched) ?? findListedExcess(grant, touched))
}

function findTeamExcess(
  configuration: Configuration,
  { name: caller, team }: Grant,
  { service, team: whose, name, listed = [] }: Touched,
): string | undefined {
  if (team === undefined) return undefined
  const limited = `"${caller}" is limited to the team ${team}`
  if (!configuration.teams?.some((candidate) => candidate.name === team))
    return `${limited}, which the configuration does not have`
  if (name !== undefined && teamOfName(configuration.teams, name)?.name !== team)
    return `${limited}, which is not granted the name ${formatName(name)}`
  if (whose !== undefined) return whose === team ? undefined : `${limited}; this needs the team ${whose}`
  if (service === undefined) return undefined
  if (service === '*') return `${limited}; this needs all services`
  // A pattern may match the services that others add later.
  if (isGlob(service)) return `${limited}: name one of its services, without *`
  const owner = teamOfService(configuration, service)
  if (owner?.name === team) return listed.map((address) => findOutsideNetworks(owner, address)).find(Boolean)
  return `${limited}, which does not own the service ${service.slice(0, 255)}`
}

function findListedExcess(grant: Grant, given: Touched): string | undefined {
  // A name belongs to no single site or service.
  const touched = given.name === undefined ? given : { ...given, site: '*', service: '*' }
  const describe = (kind: string, allowed: readonly string[], wanted: string): string =>
    `"${grant.name}" is limited to the ${kind} ${allowed.join(', ')}; this needs ${wanted.slice(0, 255)}`
  for (const kind of ['site', 'service', 'source'] as const) {
    const name = touched[kind]
    const allowed = grant[`${kind}s`]
    if (name === undefined || allowed === undefined) continue
    if (!allowed.some((pattern) => matchGlob(pattern, name)))
      return describe(kind, allowed, name === '*' ? `all ${kind}s` : name)
  }
  const { name: owner } = touched
  if (owner !== undefined && grant.domains?.some((domain) => isChallengeOwner(owner, domain)) === false)
    return describe('domain', grant.domains, formatName(owner).replace(/^_acme-challenge\.|\.$/g, ''))
  if (grant.networks === undefined) return undefined
  const prefixes = grant.networks.map((text) => readPrefix(text)!.prefix)
  const outside = touched.addresses?.find((text) => {
    const address = readAddress(text)
    return address !== undefined && !prefixes.some((prefix) => containsAddress(prefix, address))
  })
  return outside === undefined ? undefined : describe('network', grant.networks, outside)
}

function isChallengeOwner(owner: Name, domain: string): boolean {
  const allowed = readChallengeName(domain, ROOT)
  return !('problem' in allowed) && equalNames(allowed, owner)
}

/** Throws an ApiError if a limit of the token forbids the change. */
export function refuseExcess(configuration: Configuration, grant: Grant | undefined, touched: Touched): void {
  const problem = findExcess(configuration, grant, touched)
  if (problem !== undefined) throw new ApiError(403, problem)
}

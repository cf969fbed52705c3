import {
  formatOverrideTarget,
  isGlob,
  matchGlob,
  type OverrideTarget,
  parseEndpointId,
  parseServiceReference,
  serviceOfId,
  suggestName,
} from '@windrose/text'
import { compileTarget } from './match.ts'
import type { TeamOf } from './override.ts'

/** The names that an override may refer to. */
export interface OverridableNames {
  readonly sites: readonly string[]
  readonly services: readonly string[]
  readonly teams: readonly string[]
  readonly teamOf: TeamOf
  /** All endpoints as `service/site/target`. */
  readonly endpoints: readonly string[]
  /** What pools consist of, by `service/pool`: another service, or one pool of it (`web/fra`). */
  readonly nested?: ReadonlyMap<string, string>
}

/** A parsed target, or why the text is none. */
export type OverrideTargetRead =
  /** `warning` is set if nothing known matches. */
  { readonly target: OverrideTarget; readonly warning?: string } | { readonly problem: string }

/**
 * Reads the target of an override as an operator types it.
 *
 *   fra                      the site or service with this name
 *   site:fra  service:web    if both have this name
 *   web/fra                  a pool; if the pool is another service or a pool of one, all of that
 *   team:shop/fra            the pools of a team at a site
 *   web/fra/192.0.2.10       an endpoint
 *
 * `*` stands for any characters. A name without it must exist. A pattern that matches nothing is accepted with a warning, because
 * matching names may be added later.
 */
export function readOverrideTarget(text: string, known: OverridableNames): OverrideTargetRead {
  const [first = '', second, ...rest] = text.split('/')
  const third = rest.length > 0 ? rest.join('/') : undefined
  if (first === '' || second === '' || third === '') return { problem: `"${text}" has an empty part; ${FORMS}` }
  if (first.startsWith('team:')) return readTeam(text, known)
  if (second === undefined) return readSiteOrService(text, known)
  const service = requireName('service', first, known.services)
  if (service !== undefined) return { problem: service }
  const inner = known.nested?.get(`${first}/${second}`)
  if (inner !== undefined) return readNested(text, { inner, endpoint: third }, known)
  const site = requireName('site', second, known.sites)
  if (site !== undefined) return { problem: site }
  if (third === undefined) return checkPool({ kind: 'pool', service: first, site: second }, known)
  return checkEndpoint({ kind: 'endpoint', service: first, site: second, endpoint: third }, known)
}

function readTeam(text: string, known: OverridableNames): OverrideTargetRead {
  const [team = '', site, ...rest] = text.slice('team:'.length).split('/')
  if (site === undefined || rest.length > 0) return { problem: `invalid target "${text}": write team:${team}/SITE` }
  if (!known.teams.includes(team)) return { problem: `no team is named "${team}"${didYouMean(team, known.teams)}` }
  const problem = requireName('site', site, known.sites)
  return problem === undefined ? warnOfNothing({ kind: 'team', team, site }, known) : { problem }
}

function readSiteOrService(text: string, known: OverridableNames): OverrideTargetRead {
  const prefixed = /^(site|service):(.+)$/.exec(text)
  if (prefixed !== null) return readPrefixed(prefixed[1] as 'site' | 'service', prefixed[2]!, known)
  const isSite = known.sites.some((name) => matchGlob(text, name))
  const isService = known.services.some((name) => matchGlob(text, name))
  if (isSite && isService)
    return { problem: `"${text}" matches both a site and a service; write site:${text} or service:${text}` }
  if (isSite) return { target: { kind: 'site', site: text } }
  if (isService) return refuseOuter(text, known) ?? { target: { kind: 'service', service: text } }
  if (isGlob(text))
    return { problem: `"${text}" matches no site and no service; write site:${text} or service:${text}` }
  return { problem: `no site or service is named "${text}"${didYouMean(text, [...known.sites, ...known.services])}` }
}

function readPrefixed(kind: 'site' | 'service', name: string, known: OverridableNames): OverrideTargetRead {
  const problem = requireName(kind, name, kind === 'site' ? known.sites : known.services)
  if (problem !== undefined) return { problem }
  const outer = kind === 'service' ? refuseOuter(name, known) : undefined
  if (outer !== undefined) return outer
  return warnOfNothing(kind === 'site' ? { kind, site: name } : { kind, service: name }, known)
}

/**
 * Reads a target that names a pool which is another service. Its endpoints are named after that service, and are the same wherever the
 * service is used.
 */
function readNested(
  text: string,
  { inner, endpoint }: { readonly inner: string; readonly endpoint: string | undefined },
  known: OverridableNames,
): OverrideTargetRead {
  const { service, site } = parseServiceReference(inner)
  if (endpoint !== undefined) {
    const own = known.endpoints
      .map(parseEndpointId)
      .find((id) => id.service === service && id.site === (site ?? id.site) && id.endpoint === endpoint)
    const hint = `${service}/${own?.site ?? site ?? 'SITE'}/${own?.endpoint ?? 'ADDRESS'}`
    return { problem: `"${text}" is in the service "${service}"; write ${hint}` }
  }
  const read = site === undefined ? readPrefixed('service', inner, known) : readOverrideTarget(inner, known)
  if ('problem' in read) return read
  const { kind } = read.target
  const name = formatOverrideTarget(read.target).replace('service:', '')
  return { ...read, warning: `${text} is the ${kind} "${name}": this holds wherever ${name} is used` }
}

/** Refuses a service without endpoints of its own: overriding it would have no effect. */
function refuseOuter(service: string, known: OverridableNames): { readonly problem: string } | undefined {
  if (isMatched({ kind: 'service', service }, known)) return undefined
  const pools = [...(known.nested?.keys() ?? [])].filter((pool) => serviceOfId(pool) === service)
  if (pools.length === 0) return undefined
  return { problem: `service "${service}" consists of other services; name one of its pools: ${pools.join(', ')}` }
}

function checkPool(target: OverrideTarget & { kind: 'pool' }, known: OverridableNames): OverrideTargetRead {
  const { service, site } = target
  if (isGlob(service) || isGlob(site) || isMatched(target, known)) return warnOfNothing(target, known)
  const sites = new Set(known.endpoints.map(parseEndpointId).flatMap((id) => (id.service === service ? [id.site] : [])))
  return { problem: `service "${service}" has no pool at site "${site}"; it has ${[...sites].join(', ') || 'none'}` }
}

function checkEndpoint(target: OverrideTarget & { kind: 'endpoint' }, known: OverridableNames): OverrideTargetRead {
  const { service, site, endpoint } = target
  if ([service, site, endpoint].some(isGlob) || isMatched(target, known)) return warnOfNothing(target, known)
  const pool = checkPool({ kind: 'pool', service, site }, known)
  if ('problem' in pool) return pool
  const siblings = known.endpoints
    .map(parseEndpointId)
    .flatMap((id) => (id.service === service && id.site === site ? [id.endpoint] : []))
  return { problem: `pool "${service}/${site}" has no endpoint "${endpoint}"${didYouMean(endpoint, siblings)}` }
}

function warnOfNothing(target: OverrideTarget, known: OverridableNames): OverrideTargetRead {
  if (isMatched(target, known)) return { target }
  return { target, warning: `${formatOverrideTarget(target)} matches no endpoint now` }
}

function isMatched(target: OverrideTarget, known: OverridableNames): boolean {
  // A notification may name thousands of endpoints, and comparing whole ids is much quicker.
  if (target.kind === 'endpoint' && known.endpoints.includes(formatOverrideTarget(target))) return true
  const matches = compileTarget(target, known.teamOf)
  return known.endpoints.some((id) => matches(parseEndpointId(id)))
}

/** An error message if a name without `*` is unknown. */
function requireName(kind: 'site' | 'service', name: string, names: readonly string[]): string | undefined {
  if (isGlob(name) || names.includes(name)) return undefined
  return `no ${kind} is named "${name}"${didYouMean(name, names)}`
}

function didYouMean(name: string, names: readonly string[]): string {
  const suggestion = suggestName(name, names)
  if (suggestion !== undefined) return `; did you mean "${suggestion}"?`
  return names.length > 0 && names.length <= 12 ? `; expected one of ${names.join(', ')}` : ''
}

const FORMS = 'write a site, a service, service/site or service/site/endpoint'

import { type Name, printName } from '@windrose/dns'
import { type Check, type HttpCheck, type HttpsCheck, leavesOf, OWN_HOST } from '@windrose/health'
import { isChallenge } from '@windrose/zone'
import type { Configuration, JoinRule } from '../configuration.ts'
import type { ConfiguredZone } from '../dnssec/sign-zone.ts'

type Probed = Pick<Configuration, 'probeTargets' | 'joinRules'>

/** A probe that fails tries each of them. */
const NAMES_MAX = 3

/** Whether a check sends requests, and leaves their host to windrose. */
export function lacksHost(check: Check): check is HttpCheck | HttpsCheck {
  if (check.type !== 'http' && check.type !== 'https') return false
  return check.host === undefined && !Object.keys(check.headers).some((name) => name.toLowerCase() === 'host')
}

/**
 * Gives each `https` check without a host the names that are steered to the services of its endpoints: a certificate is rarely valid
 * for an address.
 *
 * Services that share an address and a check share its verdict. Their probes ask for the address first, so that the application of one
 * does not speak for the others where the address passes.
 */
export function implyHosts(
  { probeTargets, joinRules, endpoints, checks }: Probed & Pick<Configuration, 'endpoints' | 'checks'>,
  zones: readonly ConfiguredZone[],
): Probed {
  const hostless = new Set(checks.filter(lacksHost).map(({ name }) => name))
  if (hostless.size === 0) return { probeTargets, joinRules }
  const steered = Map.groupBy(
    zones.flatMap((zone) => zone.steered.filter((name) => !isChallenge(name))),
    ({ service }) => service,
  )
  const apexes = new Set(zones.map(({ apex }) => hostOf(apex)))
  const namesOf = (services: readonly number[]): readonly string[] => {
    const owners = services.flatMap((one) => joinRules[one]!.servedBy).flatMap((one) => steered.get(one) ?? [])
    return firstNames(
      owners.map(({ owner }) => hostOf(owner)),
      apexes,
    )
  }

  const users = Map.groupBy(
    endpoints.flatMap(({ targets, service }) => targets.map((id) => ({ id, service }))),
    ({ id }) => id,
  )
  const lists = new Map<string, readonly string[]>()
  const listFor = (services: readonly number[]): readonly string[] => {
    const key = services.join()
    if (!lists.has(key)) lists.set(key, orderHosts(namesOf(services), services.length > 1))
    return lists.get(key)!
  }
  // The addresses of sources are not known yet, so services with a common check may come to share a target.
  const checksOf = ({ rule }: JoinRule): readonly string[] =>
    [...new Set(leavesOf(rule).map(({ check }) => check))].filter((name) => hostless.has(name))
  const uses = Map.groupBy(joinRules.flatMap(checksOf), (name) => name)
  return {
    probeTargets: probeTargets.map((target) => {
      if (target.check.type !== 'https' || !lacksHost(target.check)) return target
      const services = [...new Set(users.get(target.id)?.map(({ service }) => service))]
      return { ...target, check: withImpliedHosts(target.check, listFor(services)) }
    }),
    joinRules: joinRules.map((rule, i) => {
      const own = checksOf(rule)
      if (own.length === 0) return rule
      return { ...rule, implied: { names: namesOf([i]), isShared: own.some((name) => uses.get(name)!.length > 1) } }
    }),
  }
}

/**
 * The check for an endpoint of a source. A check that names no host asks for `routedHost`, the name under which the source knows the
 * application there. Without that, it asks for the host of a template's copy, or for a steered name.
 */
export function checkForSource(check: Check, { host, implied }: JoinRule, routedHost: string | undefined): Check {
  if (!lacksHost(check)) return withHost(check, host)
  const isShared = host === undefined && implied?.isShared === true
  if (routedHost !== undefined && !isShared)
    return { ...check, ...(host !== undefined && { host }), impliedHosts: [routedHost, OWN_HOST], isRouted: true }
  if (host !== undefined) return withHost(check, host)
  const names = check.type === 'https' ? (implied?.names ?? []) : []
  return withImpliedHosts(check, orderHosts(routedHost === undefined ? names : [routedHost], isShared))
}

/** The check for an endpoint of a template's host: HTTP requests that name no host ask for this one. */
export function withHost(check: Check, host: string | undefined): Check {
  if (host === undefined || (check.type !== 'http' && check.type !== 'https') || check.host !== undefined) return check
  const { impliedHosts: _, ...own } = check
  return { ...own, host }
}

function hostOf(name: Name): string {
  return printName(name).toLowerCase().replace(/\.$/, '')
}

/**
 * The apex and `www` come first, because a certificate is most likely to have them. A wildcard stands for `www`, after all whole names.
 * The order is the same on all servers.
 */
function firstNames(all: readonly string[], apexes: ReadonlySet<string>): readonly string[] {
  const names = [...all].sort()
  const main = names.filter((name) => apexes.has(name) || name.startsWith('www.'))
  const below = names.filter((name) => name.startsWith('*.')).map((name) => `www${name.slice(1)}`)
  // Other names, such as those with an escape or an underscore, are in no certificate.
  return [...new Set([...main, ...names, ...below].filter((name) => /^[a-z\d.-]+$/.test(name)))].slice(0, NAMES_MAX)
}

function orderHosts(names: readonly string[], isShared: boolean): readonly string[] {
  return isShared ? [OWN_HOST, ...names] : [...names, OWN_HOST]
}

function withImpliedHosts(check: HttpCheck | HttpsCheck, impliedHosts: readonly string[]): Check {
  if (impliedHosts.length === 1) return check
  const known = IMPLIED.get(check) ?? IMPLIED.set(check, new Map()).get(check)!
  const key = impliedHosts.join()
  return known.get(key) ?? known.set(key, { ...check, impliedHosts }).get(key)!
}

/** Thousands of endpoints share a check, and what is computed from it is cached by its identity. */
const IMPLIED = new WeakMap<Check, Map<string, Check>>()

import { formatName, type Name } from '@windrose/dns'
import {
  type Check,
  findFront,
  type HttpCheck,
  type HttpsCheck,
  leavesOf,
  makeProbeTarget,
  mapLeaves,
  OWN_HOST,
  type ProbeTarget,
} from '@windrose/health'
import { isChallenge } from '@windrose/zone'
import type { Configuration, JoinRule } from '../configuration.ts'
import type { ConfiguredZone } from '../zones/sign-zone.ts'

type Probed = Pick<Configuration, 'probeTargets' | 'joinRules' | 'endpoints'>

/** A probe that fails tries each of them. */
const NAMES_MAX = 3

/** Whether a check sends requests, and leaves their host to windrose. */
export function lacksHost(check: Check): check is HttpCheck | HttpsCheck {
  if (check.type !== 'http' && check.type !== 'https') return false
  return check.host === undefined && !Object.keys(check.headers).some((name) => name.toLowerCase() === 'host')
}

/**
 * Gives the checks without a host the names that are steered to their services. A certificate is rarely valid for an address, and a proxy
 * answers for an address with its default page.
 *
 * Where proxies route by name, each of the services at one address gets a target for its own application. Elsewhere they share one,
 * which asks for the address first, so that the application of one does not speak for the others where the address passes.
 */
export function implyHosts(
  { probeTargets, joinRules, endpoints, checks, services }: Probed & Pick<Configuration, 'checks' | 'services'>,
  zones: readonly ConfiguredZone[],
): Probed {
  const hostless = new Set(checks.filter(lacksHost).map(({ name }) => name))
  if (hostless.size === 0) return { probeTargets, joinRules, endpoints }
  const steered = Map.groupBy(
    zones.flatMap((zone) => zone.steered.filter((name) => !isChallenge(name))),
    ({ service }) => service,
  )
  const apexes = new Set(zones.map(({ apex }) => hostOf(apex)))
  const lists = new Map<string, readonly string[]>()
  const listNames = (users: readonly number[]): readonly string[] =>
    lists.getOrInsertComputed(users.join(), () => {
      const owners = users.flatMap((user) => joinRules[user]!.servedBy).flatMap((outer) => steered.get(outer) ?? [])
      return firstNames(
        owners.map(({ owner }) => hostOf(owner)),
        apexes,
      )
    })

  const uses = Map.groupBy(
    endpoints.flatMap(({ targets, service }) => targets.map((id) => ({ id, service }))),
    ({ id }) => id,
  )
  /** By the id of a shared target and the index of a service. */
  const applications = new Map<string, string>()
  const named = probeTargets.flatMap((target): readonly ProbeTarget[] => {
    const { id, address, family, check, connectTo } = target
    if (!lacksHost(check) || !(check.type === 'https' || isOnWebPort(check))) return [target]
    const users = [...new Set(uses.get(id)?.map(({ service }) => service))]
    const hosts = listSharedHosts(check, listNames(users))
    const reached = users.filter((user) => listNames([user]).length > 0)
    if (users.length === 1 || (reached.length === 1 && takesTurns(check)))
      return [{ ...target, check: withImpliedHosts(check, [...listNames(users), OWN_HOST]) }]
    const split = (takesTurns(check) ? reached : []).map((user) => {
      const own = withImpliedHosts(check, [...listNames([user]), ...hosts], services[user]!.name)
      const application = makeProbeTarget(address, family, own, connectTo)
      applications.set(`${id} ${user}`, application.id)
      return application
    })
    const isUsed = split.length === 0 || split.length < users.length
    return isUsed ? [{ ...target, check: withImpliedHosts(check, hosts) }, ...split] : split
  })

  // The addresses of sources are not known yet, so services with a common check may come to share a target.
  const checksOf = ({ rule }: JoinRule): readonly string[] =>
    [...new Set(leavesOf(rule).map(({ check }) => check))].filter((name) => hostless.has(name))
  const listings = Map.groupBy(joinRules.flatMap(checksOf), (name) => name)
  return {
    probeTargets: named,
    endpoints: endpoints.map((endpoint) => {
      const rename = (id: string): string => applications.get(`${id} ${endpoint.service}`) ?? id
      if (endpoint.targets.every((id) => rename(id) === id)) return endpoint
      const rule = mapLeaves(endpoint.rule, (leaf) => ({ ...leaf, target: rename(leaf.target) }))
      return { ...endpoint, rule, targets: endpoint.targets.map(rename) }
    }),
    joinRules: joinRules.map((rule, i) => {
      const own = checksOf(rule)
      if (own.length === 0) return rule
      const isShared = own.some((name) => listings.get(name)!.length > 1)
      return { ...rule, implied: { service: services[i]!.name, names: listNames([i]), isShared } }
    }),
  }
}

/** The ports on which proxies route by name. */
function isOnWebPort({ port }: HttpCheck | HttpsCheck): boolean {
  return port === 80 || port === 443
}

/** A role and a load are read in every probe, so their checks cannot wait for a turn. */
function takesTurns(check: HttpCheck | HttpsCheck): boolean {
  return isOnWebPort(check) && check.passiveWhen === undefined && check.load === undefined
}

/** What a probe asks that speaks for several services. Only TLS needs a name for that. */
function listSharedHosts({ type }: HttpCheck | HttpsCheck, names: readonly string[]): readonly string[] {
  return type === 'https' ? [OWN_HOST, ...names] : [OWN_HOST]
}

/**
 * The target for an endpoint of a source. A check that names no host asks for `routedHost`, the name under which the source knows the
 * application there. Without that, it asks for the host of a template's copy, or for a steered name.
 */
export function makeSourceTarget(
  { probeTargets }: Pick<Configuration, 'probeTargets'>,
  joinRule: JoinRule,
  { address, family, check }: Pick<ProbeTarget, 'address' | 'family' | 'check'>,
  routedHost: string | undefined,
): ProbeTarget {
  const target = makeProbeTarget(address, family, checkForSource(check, joinRule, routedHost))
  const front = findFront(target)
  const isTaken = front !== undefined && UNSHARED.getOrInsertComputed(probeTargets, listUnshared).has(front.id)
  return isTaken ? makeProbeTarget(address, family, { ...(target.check as HttpCheck), hasOwnFront: true }) : target
}

/** The ids of the targets that ask for the names of one service first. */
function listUnshared(targets: readonly ProbeTarget[]): ReadonlySet<string> {
  return new Set(targets.flatMap(({ id, check }) => ('impliedHosts' in check && check.impliedHosts?.[0] ? id : [])))
}

const UNSHARED = new WeakMap<readonly ProbeTarget[], ReadonlySet<string>>()

function checkForSource(check: Check, { host, implied }: JoinRule, routedHost: string | undefined): Check {
  if (!lacksHost(check)) return withHost(check, host)
  const isShared = host === undefined && implied?.isShared === true
  if (routedHost !== undefined && !isShared)
    return { ...check, ...(host !== undefined && { host }), impliedHosts: [routedHost, OWN_HOST], isRouted: true }
  if (host !== undefined) return withHost(check, host)
  const steered = check.type === 'https' || isOnWebPort(check) ? (implied?.names ?? []) : []
  const names = routedHost === undefined ? steered : [routedHost]
  if (!isShared) return withImpliedHosts(check, [...names, OWN_HOST])
  const hosts = routedHost === undefined ? listSharedHosts(check, names) : [OWN_HOST, routedHost]
  if (names.length === 0 || !takesTurns(check)) return withImpliedHosts(check, hosts)
  const own = withImpliedHosts(check, [...names, ...hosts], implied.service)
  return routedHost === undefined ? own : { ...own, isRouted: true }
}

/** The check for an endpoint of a template's host: HTTP requests that name no host ask for this one. */
export function withHost(check: Check, host: string | undefined): Check {
  if (host === undefined || (check.type !== 'http' && check.type !== 'https') || check.host !== undefined) return check
  const { impliedHosts: _, application: __, ...own } = check
  return { ...own, host }
}

function hostOf(name: Name): string {
  return formatName(name).toLowerCase().replace(/\.$/, '')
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

function withImpliedHosts(
  check: HttpCheck | HttpsCheck,
  impliedHosts: readonly string[],
  application?: string,
): HttpCheck | HttpsCheck {
  if (impliedHosts.length === 1) return check
  return IMPLIED.getOrInsertComputed(check, () => new Map()).getOrInsertComputed(
    `${application} ${impliedHosts}`,
    () => ({ ...check, impliedHosts, ...(application !== undefined && { application }) }),
  )
}

/** Thousands of endpoints share a check, and what is computed from it is cached by its identity. */
const IMPLIED = new WeakMap<Check, Map<string, HttpCheck | HttpsCheck>>()

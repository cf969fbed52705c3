import { formatName, type Name, Rtype } from '@windrose/dns'
import type { Endpoint, Service } from '@windrose/steering'
import { isPoolReference } from '@windrose/text'
import { copyRdataOf, Found, linkZones, lookupName, type Zone, type ZoneSet } from '@windrose/zone'
import { type Compilation, reportAtKey } from '../compilation.ts'
import { servicesWithin } from './nest-services.ts'

/**
 * Reports names of endpoints that lead back to themselves, or through too many others. An alias would be answered with SERVFAIL
 * and is refused. A CNAME is a warning: two services may be each other's last resort.
 */
export function reportCircles(compilation: Compilation, services: readonly Service[], zones: readonly Zone[]): void {
  const endpoints = services.map((service) =>
    servicesWithin(service).flatMap(({ pools }) => pools.flatMap((pool) => pool.endpoints.filter(isName))),
  )
  if (endpoints.every((names) => names.length === 0)) return
  const serviceAt = nameFollower(zones)
  const aliases = endpoints.map((names) => names.filter(isAlias))
  const isLongAlias = chainMeter(aliases, serviceAt)
  const isLongName = chainMeter(endpoints, serviceAt)
  for (const [i, { name: service }] of services.entries()) {
    // `web/fra` has the endpoints of `web`.
    if (isPoolReference(service)) continue
    const alias = aliases[i]!.find(({ target }) => isLongAlias(target, ALIASES_MAX))
    const name = alias ?? endpoints[i]!.find(({ target }) => isLongName(target, CNAMES_MAX))
    if (name === undefined) continue
    const max = alias === undefined ? CNAMES_MAX : ALIASES_MAX
    const message = `${formatName(name.target)} leads back to itself, or through more than ${max} others`
    const hint = 'name a host that has addresses, or one outside these zones'
    const severity = alias === undefined ? 'warning' : 'error'
    reportAtKey(compilation, { severity, path: ['services', service, 'pools'], message, hint })
  }
}

/** Returns whether a name can lead through more than `left` services. */
function chainMeter(
  endpoints: readonly (readonly Endpoint[])[],
  serviceAt: (name: Name) => number | undefined,
): (target: Name, left: number) => boolean {
  /** By service and number of names that may follow. */
  const known = new Map<string, boolean>()
  const isLong = (target: Name, left: number): boolean => {
    const next = serviceAt(target)
    if (next === undefined || left === 0) return next !== undefined
    const key = `${next} ${left}`
    const answer = known.get(key) ?? endpoints[next]?.some((endpoint) => isLong(endpoint.target, left - 1)) ?? false
    known.set(key, answer)
    return answer
  }
  return isLong
}

/** The name server follows as many aliases for an answer. */
const ALIASES_MAX = 4

/** The name server follows as many names for an answer. */
const CNAMES_MAX = 16

function isName({ kind }: Endpoint): boolean {
  return kind === 'name'
}

function isAlias({ isAlias }: Endpoint): boolean {
  return isAlias === true
}

/**
 * Returns a function that finds the service which answers for a name, if any: the name is steered, matches a steered wildcard (RFC
 * 4592), or has a CNAME record that leads to such a name.
 */
function nameFollower(zones: readonly Zone[]): (name: Name) => number | undefined {
  const set = linkZones(zones)
  return (name) => {
    const found = followName(set, name)
    return found.kind === Found.steered ? found.service : undefined
  }
}

/** Looks a name up, through CNAME records. The next look-up overwrites the result. */
export function followName(set: ZoneSet, name: Name): ReturnType<typeof lookupName> {
  let found = lookupName(set, name, Rtype.A)
  for (let i = 0; i < CNAMES_MAX && found.kind === Found.cname; i++) {
    found = lookupName(set, copyRdataOf(found.image, found.rrset, 0), Rtype.A)
  }
  return found
}

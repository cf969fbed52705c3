import { chooseHosts, findHostClash, HOSTS_MAX, templateOf } from '@windrose/config'
import { readName } from '@windrose/dns'
import { type FoundProblem, THIS_SERVER } from '@windrose/fleet'
import { findOpenPool, indexServices, type Served, type TemplateCompiler } from '@windrose/snapshot'
import { findOveruse, limitHolderOf } from '@windrose/system'
import { isPoolReference } from '@windrose/text'
import { findName, nodeService } from '@windrose/zone'
import type { SourceRegistry } from './lists/source-registry.ts'

/**
 * The service whose endpoints answer for a host name. For a name that a template allows, this is the name itself in lower case and
 * without a final dot, also before it has a service. A steered wildcard does not stand for the names that it matches.
 */
export function serviceOfHost(
  { served }: { readonly served: Served },
  given: string,
): { service: string } | { problem: string } {
  const { configuration, zones } = served.current.compiled
  const { services, templates, joinRules } = configuration
  const host = given.toLowerCase().replace(/\.$/, '')
  const name = /^[\w*.-]{1,253}$/.test(host) ? readName(`${host}.`) : undefined
  if (name === undefined || 'problem' in name) {
    return { problem: `invalid host name ${JSON.stringify(given.slice(0, 260))}` }
  }
  const found = findName(zones, name)
  const steered = found === undefined || found.node < 0 ? undefined : services[nodeService(found.image, found.node)]
  if (steered && isPoolReference(steered.name))
    return { problem: `${host} is steered to the single pool ${steered.name}` }
  if (steered !== undefined) return { service: steered.name }
  const template = templateOf(templates, host)
  if (template === undefined) {
    const why = found === undefined ? 'is in none of the zones' : 'is not steered, and no template allows it'
    return { problem: `${host} ${why}` }
  }
  const namesake = indexServices(services).get(host)
  if (namesake !== undefined && joinRules[namesake.index]!.host === undefined) {
    return { problem: `${host} is the name of a service in the configuration, but is not steered to it` }
  }
  const problem = findHostClash(zones, configuration.zones, template, host)
  return problem === undefined ? { service: host } : { problem }
}

/**
 * Returns a function that gives the reason why a list with endpoints cannot be for this service or host at a site. It counts the new hosts
 * that it admits, so make one for each listing.
 */
export function admitLists(
  served: Served,
  registry: SourceRegistry,
  author: string,
): (name: string, site: string) => { readonly problem: string } | undefined {
  const { configuration } = served.current.compiled
  let hosts: Readonly<Record<'all' | 'own', Set<string>>> | undefined
  return (name, site) => {
    const pool = findOpenPool(configuration, name, site)
    if ('problem' in pool) return pool
    const isHost = pool.isOfTemplate || configuration.joinRules[pool.service.index]!.host !== undefined
    if (!isHost) return undefined
    const found = serviceOfHost({ served }, name)
    if ('problem' in found) return found
    if (found.service !== name) return { problem: `${name} is steered to the service ${found.service}` }
    if (!pool.isOfTemplate) return undefined
    if (hosts === undefined) {
      const lists = registry.inForce.map(({ list }) => list)
      const hostsOf = (some: typeof lists): Set<string> =>
        new Set(
          chooseHosts(
            configuration,
            some.map(({ service }) => service),
          ),
        )
      hosts = {
        all: hostsOf(lists),
        own: hostsOf(lists.filter((list) => limitHolderOf(list.author) === limitHolderOf(author))),
      }
    }
    const { all, own } = hosts
    const overuse = all.has(name) ? undefined : findOveruse(WHAT, own.size + 1, HOSTS_MAX, all.size - own.size)
    if (overuse !== undefined) return { problem: `no room for ${name}: ${overuse}` }
    all.add(name)
    own.add(name)
    return undefined
  }
}

const WHAT = 'hosts of templates'

/** The hosts of templates that are not served. */
export function findHostProblems(
  served: Served,
  { failure }: Pick<TemplateCompiler, 'failure'>,
): readonly FoundProblem[] {
  const leftOut = served.current.compiled.configuration.zones.flatMap((zone) => zone.leftOut ?? [])
  const problems = leftOut.slice(0, LISTED_MAX).map(({ host, problem }): FoundProblem => {
    return {
      level: 'warn',
      subject: host,
      about: { services: [host] },
      message: `a source lists a host that is not served: ${problem}`,
    }
  })
  return failure === undefined
    ? problems
    : [{ level: 'error', subject: '', about: THIS_SERVER, message: failure }, ...problems]
}

const LISTED_MAX = 100

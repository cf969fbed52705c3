import { findHostClash, templateOf } from '@windrose/config'
import { readName } from '@windrose/dns'
import { indexServices, type Served } from '@windrose/snapshot'
import { findName, nodeService } from '@windrose/zone'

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
  if (steered?.name.includes('/')) return { problem: `${host} is steered to the single pool ${steered.name}` }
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

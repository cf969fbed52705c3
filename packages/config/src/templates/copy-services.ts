import { type CheckRule, leavesOf, makeProbeTarget, mapLeaves, type ProbeTarget } from '@windrose/health'
import type { Endpoint } from '@windrose/steering'
import { formatEndpointId, parseEndpointId } from '@windrose/text'
import { withHost } from '../checks/implied-hosts.ts'
import type { Configuration, ConfiguredEndpoint } from '../configuration.ts'
import { withServedBy } from '../services/nest-services.ts'
import { HOSTS_MAX, templateOf } from '../values/template.ts'

/** Those of the names that get a service from a template, in the order in which all servers compile them. */
export function chooseHosts(
  { templates, services, hosts }: Pick<Configuration, 'templates' | 'services' | 'hosts'>,
  names: Iterable<string>,
): readonly string[] {
  if (templates.length === 0) return []
  const configured = new Set(services.slice(0, services.length - hosts.length).map(({ name }) => name))
  const allowed = [...new Set(names)].filter((name) => !configured.has(name) && templateOf(templates, name))
  // All callers together stay below this, unless servers took their lists without hearing each other.
  return allowed.sort().slice(0, 2 * HOSTS_MAX)
}

/** Appends a copy of its template's service for each host, with its own rows for the endpoints that the template has. */
export function copyServices(configuration: Configuration, hosts: readonly string[]): Configuration {
  const services = [...configuration.services]
  const endpoints = [...configuration.endpoints]
  const joinRules = [...configuration.joinRules]
  const probes = new Map(configuration.probeTargets.map((probe) => [probe.id, probe]))

  function copyEndpoint({ index: row }: Endpoint, host: string, service: number): Endpoint {
    const original = endpoints[row]!
    const id = formatEndpointId({ ...parseEndpointId(original.endpoint.id), service: host })
    const endpoint = { ...original.endpoint, index: endpoints.length, id }
    const rule = probeForHost(original.rule, host, probes)
    const targets = [...new Set(leavesOf(rule).map(({ target }) => target))]
    endpoints.push({ ...withoutOuter(original), endpoint, service, rule, targets })
    return endpoint
  }

  for (const host of hosts) {
    const template = services[templateOf(configuration.templates, host)!.service]!
    const index = services.length
    const pools = template.pools.map((pool) => ({
      ...pool,
      endpoints: pool.endpoints.map((endpoint) => copyEndpoint(endpoint, host, index)),
    }))
    services.push({ ...template, name: host, index, pools })
    joinRules.push({ ...withoutOuter(joinRules[template.index]!), service: index, host })
  }
  return {
    ...configuration,
    hosts,
    services,
    endpoints: withServedBy(endpoints, services),
    joinRules: withServedBy(joinRules, services),
    probeTargets: [...probes.values()],
  }
}

/** Services that contain the template do not contain its copies. */
function withoutOuter<T extends Pick<ConfiguredEndpoint, 'lastResortOf'>>({ lastResortOf: _, ...rest }: T) {
  return rest
}

function probeForHost(rule: CheckRule, host: string, probes: Map<string, ProbeTarget>): CheckRule {
  return mapLeaves(rule, (leaf) => {
    const { address, family, check, connectTo } = probes.get(leaf.target)!
    const probe = makeProbeTarget(address, family, withHost(check, host), connectTo)
    probes.getOrInsert(probe.id, probe)
    return { ...leaf, target: probe.id }
  })
}

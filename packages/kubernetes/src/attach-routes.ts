import { isDeepStrictEqual } from 'node:util'
import type { LoadBalancer } from './annotations.ts'
import { GATEWAY_GROUP, type HostRouteKind } from './kinds.ts'
import type { GatewayListener, LabelSelector, ParentRef } from './manifest.ts'
import type { AnnotatedObject, ClusterObject } from './objects.ts'

/** Host names, and the load balancer that serves them. */
export interface Frontend {
  readonly hosts: readonly string[]
  readonly balancer: LoadBalancer
  /** If `hosts` come from an annotation: the names, also wildcards, for which requests reach the application. */
  readonly routed?: readonly string[]
  /** Why names or addresses are missing. */
  readonly lack?: string | undefined
  /** What the owner of the route has to change. */
  readonly problem?: string
}

/** Returns a function that follows a route to the listeners and the addresses of its Gateways, which are among `all`. */
export function attachRoutes(all: readonly ClusterObject[]): (route: AnnotatedObject) => readonly Frontend[] {
  const byLabel = new Map(all.filter(({ listeners }) => listeners).map((object) => [labelOf(object, object), object]))
  const attach = (route: AnnotatedObject, reference: ParentRef): Frontend => {
    const label = labelOf(reference, route)
    const parent = byLabel.get(label)
    if (parent === undefined) return nowhere(`${label} ${MISSING}`)
    const [above] = parent.parents ?? [parent]
    if (above === undefined) return nowhere(`no Gateway has accepted ${label}`)
    const gateway = labelOf(above, parent)
    const ofGateway = byLabel.get(gateway)?.balancer
    if (ofGateway === undefined) return nowhere(`${gateway} ${MISSING}`)
    const balancer = route.balancer ?? {
      ...ofGateway,
      ...(ofGateway.problem !== undefined && { problem: `${gateway} has an ${ofGateway.problem}` }),
    }
    if (balancer.targets.length === 0 && balancer.problem === undefined) return nowhere(`${gateway} has no address yet`)
    const { hosts, hasOwnHosts, specHosts = [] } = route.publication
    if (!hasOwnHosts) return { balancer, ...servedHosts(route, hosts, parent, reference) }
    const hasRequests = route.kind in PROTOCOLS && route.backends?.length !== 0
    return { balancer, hosts, routed: hasRequests ? servedHosts(route, specHosts, parent, reference).hosts : [] }
  }
  return (route) =>
    route.parents?.length
      ? route.parents.map((reference) => attach(route, reference))
      : [nowhere('no Gateway has accepted the route')]
}

const MISSING = 'does not exist, or the controller does not watch it'

function nowhere(lack: string): Frontend {
  return { hosts: [], balancer: { targets: [] }, lack }
}

/** `the Gateway shop/edge`, for a reference in the object `from`. */
function labelOf({ kind = 'Gateway', namespace, name }: ParentRef, from: ClusterObject): string {
  return `the ${kind} ${namespace ?? from.namespace}/${name}`
}

function servedHosts(
  route: AnnotatedObject,
  own: readonly string[],
  parent: ClusterObject,
  { sectionName, port }: ParentRef,
): Pick<Frontend, 'hosts' | 'lack' | 'problem'> {
  const hostsOn = ({ hostname }: GatewayListener): readonly string[] => intersect(own, hostname)
  const possible = parent
    .listeners!.filter(
      (listener) => (sectionName ?? listener.name) === listener.name && (port ?? listener.port) === listener.port,
    )
    .filter(
      (listener) => admits(listener, parent, route) !== false && (own.length === 0 || hostsOn(listener).length > 0),
    )
  // The route is accepted, so one of these admits it. If they have the same rule, all do.
  const areAlike = possible.every((listener) =>
    isDeepStrictEqual(listener.allowedRoutes?.namespaces, possible[0]!.allowedRoutes?.namespaces),
  )
  // Where it is unknown, a route gets the names that it lists itself, but none of the listener's.
  const hosts = possible.flatMap((listener) =>
    hostsOn(listener).filter((host) => areAlike || admits(listener, parent, route) || own.includes(host)),
  )
  const label = labelOf(parent, parent)
  const unknown = possible.find((listener) => hostsOn(listener).some((host) => !hosts.includes(host)))
  if (unknown !== undefined) {
    const why = `the listener ${unknown.name} of ${label} selects namespaces by labels, which the controller cannot read`
    return { hosts, problem: `${unknown.hostname} is not published: ${why}; name the listener in sectionName` }
  }
  return hosts.length > 0 ? { hosts } : { hosts, lack: `the route has no host name that a listener of ${label} serves` }
}

const PROTOCOLS: Readonly<Record<HostRouteKind, readonly string[]>> = {
  HTTPRoute: ['HTTP', 'HTTPS'],
  GRPCRoute: ['HTTP', 'HTTPS'],
  TLSRoute: ['TLS'],
}

/** Whether `allowedRoutes` of a listener admits a route; undefined if that depends on labels of its namespace. */
function admits(
  { protocol, allowedRoutes = {} }: GatewayListener,
  parent: ClusterObject,
  route: ClusterObject,
): boolean | undefined {
  const { kinds = [], namespaces: { from = 'Same', selector = {} } = {} } = allowedRoutes
  const isListed = kinds.some(({ group = GATEWAY_GROUP, kind }) => group === GATEWAY_GROUP && kind === route.kind)
  if (!PROTOCOLS[route.kind as HostRouteKind].includes(protocol) || (kinds.length > 0 && !isListed)) return false
  if (from === 'Selector') return selects(selector, route.namespace)
  return from === 'All' || (from === 'Same' && parent.namespace === route.namespace)
}

/** Without the right to read namespaces, the only known label is the one that holds the name. */
function selects({ matchLabels = {}, matchExpressions = [] }: LabelSelector, namespace: string): boolean | undefined {
  const equalities = Object.entries(matchLabels).map(([key, value]) => ({ key, operator: 'In', values: [value] }))
  const results = [...equalities, ...matchExpressions].map(({ key, operator, values = [] }) => {
    if (key !== 'kubernetes.io/metadata.name') return undefined
    return operator === 'Exists' || operator === (values.includes(namespace) ? 'In' : 'NotIn')
  })
  return results.includes(false) ? false : results.includes(undefined) ? undefined : true
}

/** The names that both a route and a listener match, as the Gateway API defines it for `HTTPRoute.spec.hostnames`. */
function intersect(hosts: readonly string[], listener: string | undefined): readonly string[] {
  if (listener === undefined) return hosts
  if (hosts.length === 0) return [listener]
  return hosts.flatMap((host) => (coversHost(listener, host) ? host : coversHost(host, listener) ? listener : []))
}

/** Whether a host name or a wildcard matches a name. */
export function coversHost(pattern: string, name: string): boolean {
  return pattern === name || (pattern.startsWith('*.') && name.endsWith(pattern.slice(1)))
}

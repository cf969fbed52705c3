import { isIP } from 'node:net'
import type { ClusterObject } from './objects.ts'

/** The endpoints of one DNS name, as the control API takes them. */
export interface HostList {
  readonly host: string
  readonly endpoints: readonly (string | { readonly address: string; readonly weight: number })[]
}

/** What is known of the host name of a load balancer. */
export interface ResolvedName {
  /** Undefined until a resolver has answered. */
  readonly addresses?: readonly string[] | undefined
  /** Why the last lookup gave no addresses. */
  readonly problem?: string | undefined
}

/** What one object adds to the lists. */
export interface ObjectPlan {
  readonly object: ClusterObject
  readonly hosts: readonly string[]
  readonly addresses: readonly string[]
  /** Why it has no address, or not all of them. */
  readonly lack: string | undefined
  /** Whether its load balancer is being looked up for the first time. */
  readonly isPending: boolean
}

/** All lists of a cluster, and where they come from. */
export interface ClusterPlan {
  /** Sorted, so that the same objects always give the same request. */
  readonly lists: readonly HostList[]
  readonly objects: readonly ObjectPlan[]
}

/** Objects with the same host add up. If they share an address, the highest weight counts. */
export function planLists(all: readonly ClusterObject[], resolved: (name: string) => ResolvedName): ClusterPlan {
  const gateways = new Map(
    all.flatMap((one) => (one.kind === 'Gateway' ? [[`${one.namespace}/${one.name}`, one]] : [])),
  )
  const weights = new Map<string, Map<string, number>>()
  const plan = (object: ClusterObject): ObjectPlan => {
    const ways = object.parents === undefined ? [object] : waysOfRoute(object, gateways)
    const [hosts, addresses] = [new Set<string>(), new Set<string>()]
    let lack = ways.length === 0 ? 'no Gateway has accepted the route' : undefined
    let isPending = false
    for (const way of ways as readonly Way[]) {
      lack ??= way.lack
      for (const target of way.hosts.length === 0 ? [] : way.addresses) {
        const { addresses: found, problem }: ResolvedName = isIP(target) ? { addresses: [target] } : resolved(target)
        if (!found?.length && problem !== undefined) lack ??= `cannot resolve ${target}: ${problem}`
        isPending ||= found === undefined && problem === undefined
        for (const address of found ?? []) addresses.add(address)
        for (const host of way.hosts) {
          const list = weights.get(host) ?? new Map<string, number>()
          // After a restart, the servers know addresses that the controller does not. They refuse a list with a name in it, and
          // keep the last one, which a list without these addresses would replace.
          for (const address of found ?? [target]) list.set(address, Math.max(object.weight, list.get(address) ?? 0))
          if (list.size === 0) continue
          weights.set(host, list)
          hosts.add(host)
        }
      }
    }
    if (addresses.size === 0 && object.hosts.length > 0) lack ??= 'the load balancer has no address yet'
    return { object, hosts: [...hosts], addresses: [...addresses].sort(), lack, isPending }
  }
  const objects = all.filter(({ kind }) => kind !== 'Gateway').map(plan)
  const lists = sorted(weights).map(([host, list]) => ({
    host,
    endpoints: sorted(list).map(([address, weight]) => (weight === 1 ? address : { address, weight })),
  }))
  return { lists, objects }
}

/** Host names, and the load balancer that serves them. */
interface Way extends Pick<ClusterObject, 'hosts' | 'addresses'> {
  readonly lack?: string | undefined
}

function waysOfRoute(route: ClusterObject, gateways: ReadonlyMap<string, ClusterObject>): readonly Way[] {
  return route.parents!.map(({ namespace = route.namespace, name, sectionName, port }) => {
    const key = `${namespace}/${name}`
    const gateway = gateways.get(key)
    const none = (lack: string): Way => ({ hosts: [], addresses: [], lack })
    if (gateway === undefined)
      return none(`the Gateway ${key} does not exist, or is in a namespace that is not watched`)
    if (gateway.addresses.length === 0) return none(`the Gateway ${key} has no address yet`)
    if (route.hasOwnHosts) return { hosts: route.hosts, addresses: gateway.addresses }
    const hosts = gateway
      .listeners!.filter((one) => (sectionName ?? one.name) === one.name && (port ?? one.port) === one.port)
      .filter(({ protocol }) => protocol === 'HTTP' || protocol === 'HTTPS')
      .flatMap(({ hostname }) => intersect(route.hosts, hostname))
    if (hosts.length === 0) return none(`the route has no host name that a listener of the Gateway ${key} serves`)
    return { hosts, addresses: gateway.addresses }
  })
}

/** The names that both a route and a listener match, as the Gateway API defines it for `HTTPRoute.spec.hostnames`. */
function intersect(hosts: readonly string[], listener: string | undefined): readonly string[] {
  if (listener === undefined) return hosts
  if (hosts.length === 0) return [listener]
  const covers = (pattern: string, name: string): boolean =>
    pattern === name || (pattern.startsWith('*.') && name.endsWith(pattern.slice(1)))
  return hosts.flatMap((host) => (covers(listener, host) ? host : covers(host, listener) ? listener : []))
}

function sorted<T>(map: ReadonlyMap<string, T>): [string, T][] {
  return [...map].sort(([a], [b]) => (a < b ? -1 : 1))
}

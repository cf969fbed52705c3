import { isIP } from 'node:net'
import { ADDRESS_ANNOTATION, type LoadBalancer } from './annotations.ts'
import { attachRoutes, coversHost, type Frontend } from './attach-routes.ts'
import type { AnnotatedObject, ClusterObject } from './objects.ts'
import { readReadiness } from './readiness.ts'

/** The endpoints of one DNS name, as the control API takes them. */
export interface HostList {
  readonly host: string
  readonly endpoints: readonly (
    | string
    | {
        readonly address: string
        readonly weight?: number
        readonly ready?: false | null
        readonly routedHost?: string
      }
  )[]
  /** Without endpoints: an object still asks for the name. A name that is not listed at all has been deleted. */
  readonly lacksAddress?: true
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
  readonly object: AnnotatedObject
  readonly hosts: readonly string[]
  /** Those of `hosts` for which it has no ready endpoint. */
  readonly unready: readonly string[]
  readonly addresses: readonly string[]
  /** What is wrong with it, or with the annotations of its Gateways. */
  readonly problems: readonly string[]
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

/**
 * Makes the lists of a cluster from its objects. Objects with the same host add up. If they share an address, the highest weight counts,
 * and one ready object is enough. `formerHosts` has the names that objects last published, by uid: a route may get them only from its
 * Gateway.
 */
export function planLists(
  all: readonly ClusterObject[],
  resolved: (name: string) => ResolvedName,
  seesSlices: (namespace: string) => boolean,
  formerHosts: ReadonlyMap<string, readonly string[]> = new Map(),
): ClusterPlan {
  const attach = attachRoutes(all)
  const readinessOf = readReadiness(all, seesSlices)
  const byHost = new Map<string, Map<string, Listed>>()
  const list = (object: AnnotatedObject, host: string, addresses: readonly string[], routed: Routed = []): void => {
    const endpoints = byHost.get(host) ?? byHost.set(host, new Map()).get(host)!
    for (const address of addresses) {
      const known = endpoints.get(address)
      const weight = Math.max(object.publication.weight, known?.weight ?? 0)
      const isReady = known?.isReady || (readinessOf(object, host) ?? known?.isReady)
      endpoints.set(address, { weight, isReady, routed: [...(known?.routed ?? []), ...routed] })
    }
  }
  const frontendsOf = (object: AnnotatedObject): readonly Frontend[] => {
    const { state, hosts, hasOwnHosts, specHosts = [] } = object.publication
    if (state !== 'wanted') return []
    if (object.parents !== undefined) return attach(object)
    // A host without a backend only redirects.
    const routed = specHosts.filter((specHost) => object.backends?.some(({ host }) => host === specHost))
    return [{ hosts, balancer: object.balancer!, ...(hasOwnHosts && { routed }) }]
  }
  const plan = (object: AnnotatedObject): ObjectPlan => {
    const hosts = new Set<string>()
    const addresses = new Set<string>()
    const problems = new Set(object.publication.problems)
    let lack: string | undefined
    let isPending = false
    for (const frontend of frontendsOf(object)) {
      lack ??= frontend.lack
      if (frontend.problem !== undefined) problems.add(frontend.problem)
      if (frontend.hosts.length === 0) continue
      if (frontend.balancer.problem !== undefined) problems.add(frontend.balancer.problem)
      const found = findAddresses(frontend.balancer, resolved)
      lack ??= found.lack
      isPending ||= found.isPending
      for (const address of found.addresses) addresses.add(address)
      // The servers may know addresses that the controller does not, as after its restart. They refuse a list with a name in it,
      // and keep the last one, which a list without these addresses would replace.
      const listed = [...found.addresses, ...found.unknown]
      for (const host of listed.length === 0 ? [] : frontend.hosts) {
        list(object, host, listed, frontend.routed ?? [host])
        hosts.add(host)
      }
    }
    const { state, hosts: named } = object.publication
    if (hosts.size === 0 && (state === 'wanted' || state === 'invalid'))
      for (const host of [...named, ...(formerHosts.get(object.uid) ?? [])]) list(object, host, [])
    const unready = [...hosts].filter((host) => readinessOf(object, host) === false)
    return {
      object,
      hosts: [...hosts],
      unready,
      addresses: [...addresses].sort(),
      problems: [...problems],
      lack,
      isPending,
    }
  }
  const objects = all.filter((object): object is AnnotatedObject => object.publication !== undefined).map(plan)
  const lists = sorted(byHost).map(([host, endpoints]) => ({
    host,
    endpoints: sorted(endpoints).map(([address, { weight, isReady = null, routed }]) => {
      const routedHost = chooseRoutedHost(host, routed)
      if (weight === 1 && isReady && routedHost === undefined) return address
      const state = { ...(weight !== 1 && { weight }), ...(!isReady && { ready: isReady }) }
      return { address, ...state, ...(routedHost !== undefined && { routedHost }) }
    }),
    ...(endpoints.size === 0 && { lacksAddress: true as const }),
  }))
  return { lists, objects }
}

type Routed = NonNullable<Frontend['routed']>

interface Listed {
  readonly weight: number
  readonly isReady: boolean | undefined
  readonly routed: Routed
}

/** The name that a check must ask for to reach the application; undefined if that is `host` itself, or is not known. */
function chooseRoutedHost(host: string, routed: Routed): string | undefined {
  if (routed.some((pattern) => coversHost(pattern, host))) return undefined
  const names = routed.toSorted()
  return names.find((name) => !name.startsWith('*')) ?? names[0]?.replace('*', 'www')
}

interface FoundAddresses extends Pick<ObjectPlan, 'addresses' | 'lack' | 'isPending'> {
  /** Names in place of the addresses that are not known. */
  readonly unknown: readonly string[]
}

function findAddresses({ targets, problem }: LoadBalancer, resolved: (name: string) => ResolvedName): FoundAddresses {
  const none = { addresses: [], unknown: [], lack: undefined, isPending: false }
  if (problem !== undefined) return { ...none, unknown: [ADDRESS_ANNOTATION] }
  if (targets.length === 0) return { ...none, lack: 'the load balancer has no address yet' }
  const found = targets.map((target): ResolvedName & { target: string } =>
    isIP(target) ? { target, addresses: [target] } : { target, ...resolved(target) },
  )
  const failed = found.find((resolved) => !resolved.addresses?.length && resolved.problem !== undefined)
  return {
    addresses: found.flatMap(({ addresses = [] }) => addresses),
    unknown: found.flatMap(({ target, addresses }) => (addresses === undefined ? target : [])),
    lack: failed && `cannot resolve ${failed.target}: ${failed.problem}`,
    isPending: found.some((resolved) => resolved.addresses === undefined && resolved.problem === undefined),
  }
}

function sorted<T>(map: ReadonlyMap<string, T>): [string, T][] {
  return [...map].sort(([a], [b]) => (a < b ? -1 : 1))
}

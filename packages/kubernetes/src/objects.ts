import { type LoadBalancer, type Publication, readGivenAddresses, readPublication } from './annotations.ts'
import { GATEWAY_GROUP, WATCHED_KINDS, type WatchedKind } from './kinds.ts'
import type { GatewayListener, IngressBackend, Manifest, ParentRef, WithConditions } from './manifest.ts'

/** What the controller keeps of an object. A change of anything else causes no work. */
export interface ClusterObject {
  readonly apiVersion: string
  readonly kind: WatchedKind
  readonly namespace: string
  readonly name: string
  readonly uid: string
  /** Of an annotated object. */
  readonly publication?: Publication
  readonly backends?: readonly Backend[]
  /** Of an annotated object or a Gateway. A route has one only by annotation. */
  readonly balancer?: LoadBalancer | undefined
  /** Of a route or a ListenerSet: the parents that have accepted it. */
  readonly parents?: readonly ParentRef[]
  /** Of a Gateway or a ListenerSet. */
  readonly listeners?: readonly GatewayListener[]
  /** Of a Service: whether Kubernetes makes its EndpointSlices. */
  readonly selectsPods?: boolean
  /** Of an EndpointSlice. */
  readonly slice?: { readonly service: string; readonly hasReady: boolean }
}

/** An object that has annotations of windrose. */
export type AnnotatedObject = ClusterObject & { readonly publication: Publication }

/** Where requests go. */
export interface Backend {
  /** Only those for this host. */
  readonly host?: string | undefined
  readonly namespace: string
  /** Undefined if it is not a Service. */
  readonly service: string | undefined
}

/** Reads what the controller keeps of an object; undefined if it plays no part. `before` is its last version. */
export function readObject(kind: WatchedKind, manifest: Manifest, before?: ClusterObject): ClusterObject | undefined {
  const { apiVersion = WATCHED_KINDS[kind].apiVersions[0]!, metadata } = manifest
  const { namespace, name, uid } = metadata
  // A finalizer keeps the object while its load balancer is taken down.
  if (metadata.deletionTimestamp !== undefined) return undefined
  const publication = readPublication(kind, manifest, before?.publication)
  const parts = readParts(kind, manifest, publication !== undefined)
  if (parts === undefined && publication === undefined) return undefined
  return { apiVersion, kind, namespace, name, uid, ...parts, ...(publication && { publication }) }
}

function readParts(kind: WatchedKind, manifest: Manifest, isAnnotated: boolean): Partial<ClusterObject> | undefined {
  const { metadata, spec = {}, status = {}, endpoints } = manifest
  const { namespace, name } = metadata
  if (kind === 'EndpointSlice') {
    const service = metadata.labels?.['kubernetes.io/service-name']
    // The API defines a missing condition as ready.
    const hasReady = endpoints?.some(({ conditions }) => conditions?.ready !== false) ?? false
    return service === undefined ? undefined : { slice: { service, hasReady } }
  }
  if (kind === 'Gateway') return { balancer: balancerOf(manifest), listeners: spec.listeners ?? [] }
  if (kind === 'ListenerSet') {
    const refused = status.listeners
      ?.filter((listener) => acceptanceOf(listener) === 'False')
      .map((listener) => listener.name)
    return {
      parents: acceptanceOf(status) === 'True' && spec.parentRef !== undefined ? [spec.parentRef] : [],
      listeners: spec.listeners?.filter((listener) => !refused?.includes(listener.name)) ?? [],
    }
  }
  if (kind === 'Service') {
    const selectsPods = spec.type !== 'ExternalName' && spec.selector !== undefined
    if (!isAnnotated) return { selectsPods }
    return { selectsPods, balancer: balancerOf(manifest), backends: [{ namespace, service: name }] }
  }
  if (!isAnnotated) return undefined
  if (kind === 'Ingress') return { balancer: balancerOf(manifest), backends: backendsOfIngress(manifest) }
  return {
    balancer: readGivenAddresses(manifest),
    backends: backendsOfRoute(manifest),
    parents: acceptingParents(manifest),
  }
}

function balancerOf(manifest: Manifest): LoadBalancer {
  const { loadBalancer, addresses = [] } = manifest.status ?? {}
  const targets =
    loadBalancer?.ingress?.flatMap(({ ip, hostname }) => ip || hostname || []) ??
    addresses.flatMap(({ type = 'IPAddress', value }) => (type === 'IPAddress' || type === 'Hostname' ? value : []))
  return readGivenAddresses(manifest) ?? { targets }
}

/** The default backend mostly serves error pages, so it counts only where there is no other. */
function backendsOfIngress({ metadata: { namespace, annotations }, spec = {} }: Manifest): readonly Backend[] {
  const servicesOf = ({ service }: IngressBackend): readonly Backend['service'][] => {
    if (service?.port?.name !== 'use-annotation') return [service?.name]
    // With this port, the AWS Load Balancer Controller runs an action. Most only redirect.
    return annotations?.[`alb.ingress.kubernetes.io/actions.${service.name}`]?.includes('forward') ? [undefined] : []
  }
  const byDefault = spec.defaultBackend === undefined ? [] : [{ backend: spec.defaultBackend }]
  return (spec.rules ?? [{}]).flatMap(({ host, http }) =>
    (http?.paths ?? byDefault)
      .flatMap(({ backend }) => servicesOf(backend))
      .map((service) => ({ host, namespace, service })),
  )
}

function backendsOfRoute({ metadata, spec }: Manifest): readonly Backend[] {
  return (spec?.rules ?? [])
    .flatMap(({ backendRefs = [] }) => backendRefs.filter(({ weight }) => weight !== 0))
    .map(({ group = '', kind = 'Service', namespace = metadata.namespace, name }) => ({
      namespace,
      service: group === '' && kind === 'Service' ? name : undefined,
    }))
}

/**
 * The status may still name a parent that has left the spec, so both must have it. Gateways do not repeat the reference as it is
 * written: NGINX Gateway Fabric may add a `sectionName`, and neither it nor Kong writes the `port`.
 */
function acceptingParents({ metadata, spec, status }: Manifest): readonly ParentRef[] {
  const refKey = ({
    group = GATEWAY_GROUP,
    kind = 'Gateway',
    namespace = metadata.namespace,
    name,
  }: ParentRef): string => [group, kind, namespace, name].join('/')
  const agree = (a: unknown, b: unknown): boolean => a === undefined || b === undefined || a === b
  const isSame = (a: ParentRef, b: ParentRef): boolean =>
    refKey(a) === refKey(b) && agree(a.sectionName, b.sectionName) && agree(a.port, b.port)
  const accepted = status?.parents?.filter((parent) => acceptanceOf(parent) === 'True') ?? []
  return (spec?.parentRefs ?? [])
    .filter(({ group = GATEWAY_GROUP }) => group === GATEWAY_GROUP)
    .filter((parent) => accepted.some(({ parentRef }) => isSame(parent, parentRef)))
}

function acceptanceOf({ conditions }: WithConditions): string | undefined {
  return conditions?.find(({ type }) => type === 'Accepted')?.status
}

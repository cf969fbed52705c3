/** The API group of the Gateway API. */
export const GATEWAY_GROUP = 'gateway.networking.k8s.io'

/** The kinds that attach to listeners by host name. */
export type HostRouteKind = 'HTTPRoute' | 'GRPCRoute' | 'TLSRoute'
type RouteKind = HostRouteKind | 'TCPRoute' | 'UDPRoute'
/** The kinds of Kubernetes object that the controller watches. */
export type WatchedKind = 'Service' | 'Ingress' | 'EndpointSlice' | 'Gateway' | 'ListenerSet' | RouteKind

interface Resource {
  readonly plural: string
  /** The first one that the cluster serves is watched. */
  readonly apiVersions: readonly string[]
  /** A cluster may lack it. */
  readonly isOptional?: true
  /** What a role without the right to watch it costs. Undefined if the controller cannot work then. */
  readonly withoutRight?: string
}

const ofGatewayApi = (plural: string, versions: readonly string[] = ['v1']): Resource => ({
  plural,
  apiVersions: versions.map((version) => `${GATEWAY_GROUP}/${version}`),
  isOptional: true,
})

/** The kinds that the controller watches. */
export const WATCHED_KINDS: Readonly<Record<WatchedKind, Resource>> = {
  Service: { plural: 'services', apiVersions: ['v1'] },
  Ingress: { plural: 'ingresses', apiVersions: ['networking.k8s.io/v1'] },
  EndpointSlice: {
    plural: 'endpointslices',
    apiVersions: ['discovery.k8s.io/v1'],
    isOptional: true,
    withoutRight: 'applications without a ready pod stay in the answers until their checks fail',
  },
  Gateway: ofGatewayApi('gateways'),
  ListenerSet: { ...ofGatewayApi('listenersets'), withoutRight: 'their routes are not published' },
  HTTPRoute: ofGatewayApi('httproutes'),
  GRPCRoute: { ...ofGatewayApi('grpcroutes'), withoutRight: 'they are not published' },
  TLSRoute: { ...ofGatewayApi('tlsroutes', ['v1', 'v1alpha3', 'v1alpha2']), withoutRight: 'they are not published' },
  TCPRoute: { ...ofGatewayApi('tcproutes', ['v1', 'v1alpha2']), withoutRight: 'they are not published' },
  UDPRoute: { ...ofGatewayApi('udproutes', ['v1', 'v1alpha2']), withoutRight: 'they are not published' },
}

/** The paths of a kind's collection, one for each version. Without a namespace, they have the objects of all. */
export function pathsOf(kind: WatchedKind, namespace: string | undefined): readonly string[] {
  const { apiVersions, plural } = WATCHED_KINDS[kind]
  const scope = namespace === undefined ? '' : `/namespaces/${namespace}`
  return apiVersions.map((version) => `/${version === 'v1' ? 'api' : 'apis'}/${version}${scope}/${plural}`)
}

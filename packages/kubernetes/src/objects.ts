import { printableText } from '@windrose/text'

/** The kinds that the controller watches. Optional ones are custom resources, which a cluster may lack. */
export const KINDS = {
  Service: { apiVersion: 'v1', plural: 'services', isOptional: false },
  Ingress: { apiVersion: 'networking.k8s.io/v1', plural: 'ingresses', isOptional: false },
  HTTPRoute: { apiVersion: 'gateway.networking.k8s.io/v1', plural: 'httproutes', isOptional: true },
  Gateway: { apiVersion: 'gateway.networking.k8s.io/v1', plural: 'gateways', isOptional: true },
} as const
export type WatchedKind = keyof typeof KINDS

/** The fields of all watched kinds that the controller reads. The API server has validated their types. */
export interface Manifest {
  readonly metadata: {
    readonly namespace: string
    readonly name: string
    readonly uid: string
    readonly resourceVersion: string
    readonly deletionTimestamp?: string
    readonly annotations?: Readonly<Record<string, string>>
  }
  readonly spec?: {
    readonly type?: string
    readonly rules?: readonly { readonly host?: string }[]
    readonly hostnames?: readonly string[]
    readonly parentRefs?: readonly ParentRef[]
    readonly listeners?: readonly GatewayListener[]
  }
  readonly status?: {
    readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string; readonly hostname?: string }[] }
    readonly addresses?: readonly { readonly type?: string; readonly value: string }[]
    readonly parents?: readonly {
      readonly parentRef: ParentRef
      readonly conditions?: readonly { readonly type: string; readonly status: string }[]
    }[]
  }
}

interface ParentRef {
  readonly group?: string
  readonly kind?: string
  readonly namespace?: string
  readonly name: string
  readonly sectionName?: string
  readonly port?: number
}

interface GatewayListener {
  readonly name: string
  readonly port: number
  readonly protocol: string
  readonly hostname?: string | undefined
}

/** What the controller keeps of an annotated object, or of a Gateway. */
export interface ClusterObject {
  readonly kind: WatchedKind
  readonly namespace: string
  readonly name: string
  readonly uid: string
  /** In lower case, without the final dot. */
  readonly hosts: readonly string[]
  /** Whether the hosts come from the annotation, and not from the spec. */
  readonly hasOwnHosts: boolean
  readonly weight: number
  /** IP addresses, or host names of load balancers. */
  readonly addresses: readonly string[]
  /** What is wrong with the annotations. */
  readonly problems: readonly string[]
  /** Of a route: the Gateways that have accepted it. */
  readonly parents?: readonly ParentRef[]
  /** Of a Gateway. */
  readonly listeners?: readonly GatewayListener[]
}

const HOSTNAME = 'windrose/hostname'
const PUBLISH = 'windrose/publish'
const WEIGHT = 'windrose/weight'
const HOSTS_MAX = 100

/** Undefined if the object is not to be published. An invalid weight keeps that of `before`, the object's last version. */
export function readObject(kind: WatchedKind, manifest: Manifest, before?: ClusterObject): ClusterObject | undefined {
  const { metadata, spec = {}, status = {} } = manifest
  const { namespace, name, uid, annotations = {} } = metadata
  // A finalizer keeps the object while its load balancer is taken down.
  if (metadata.deletionTimestamp !== undefined) return undefined
  const empty = { kind, namespace, name, uid, hosts: [], hasOwnHosts: false, weight: 1, addresses: [], problems: [] }
  if (kind === 'Gateway') {
    const usable = status.addresses?.filter(({ type = 'IPAddress' }) => type === 'IPAddress' || type === 'Hostname')
    return {
      ...empty,
      addresses: usable?.map(({ value }) => value) ?? [],
      listeners: (spec.listeners ?? []).map(({ name, port, protocol, hostname }) => ({
        name,
        port,
        protocol,
        hostname,
      })),
    }
  }
  const { [HOSTNAME]: named, [PUBLISH]: publish, [WEIGHT]: weightText = '1' } = annotations
  if (publish === 'false' || (named === undefined && publish === undefined)) return undefined
  if (kind === 'Service' && spec.type !== 'LoadBalancer') {
    return { ...empty, problems: [`the Service has the type ${spec.type}: expected LoadBalancer`] }
  }
  const problems: string[] = []
  if (publish !== undefined && publish !== 'true') {
    problems.push(`invalid ${PUBLISH} ${quote(publish)}: expected "true" or "false"`)
    // A typing error neither publishes an object nor withdraws it.
    if (!before?.hosts.length && !before?.parents) return { ...empty, problems }
  }
  const inSpec = spec.hostnames ?? spec.rules?.flatMap(({ host }) => host ?? []) ?? []
  const given = named?.split(/[\s,]+/).filter((word) => word !== '') ?? inSpec
  // A route without hostnames has those of its listeners.
  if (given.length === 0 && (kind !== 'HTTPRoute' || named !== undefined)) {
    problems.push(`no host name: set the annotation ${HOSTNAME}`)
  }
  const isWeight = /^\d{1,5}$/.test(weightText.trim()) && Number(weightText) <= 65_535
  const weight = isWeight ? Number(weightText) : (before?.weight ?? 1)
  if (!isWeight) {
    problems.push(`invalid ${WEIGHT} ${quote(weightText)}: expected a whole number from 0 to 65535; using ${weight}`)
  }
  return {
    ...empty,
    hosts: readHosts(given, problems),
    hasOwnHosts: named !== undefined,
    weight,
    addresses: status.loadBalancer?.ingress?.flatMap(({ ip, hostname }) => ip || hostname || []) ?? [],
    problems,
    ...(kind === 'HTTPRoute' ? { parents: acceptingGateways(manifest) } : {}),
  }
}

function readHosts(given: readonly string[], problems: string[]): readonly string[] {
  const hosts = [...new Set(given.map((text) => text.toLowerCase().replace(/\.$/, '')))]
  const isHost = (text: string): boolean => text.length <= 253 && /^(\*\.)?[\w-]{1,63}(\.[\w-]{1,63})*$/.test(text)
  const invalid = hosts.find((host) => !isHost(host))
  if (invalid !== undefined) {
    problems.push(`invalid host name ${quote(invalid)}: expected a DNS name in ASCII, such as www.gslb.example.com`)
  }
  const valid = hosts.filter(isHost)
  if (valid.length > HOSTS_MAX) problems.push(`${valid.length} host names: only the first ${HOSTS_MAX} are published`)
  return valid.slice(0, HOSTS_MAX)
}

/** The status may still name a parent that has left the spec, so both must have it. */
function acceptingGateways({ metadata, spec, status }: Manifest): readonly ParentRef[] {
  const keyOf = ({ group = GROUP, kind = 'Gateway', namespace, name, sectionName, port }: ParentRef): string =>
    [group, kind, namespace ?? metadata.namespace, name, sectionName, port].join('/')
  const accepted = (status?.parents ?? [])
    .filter(({ conditions }) => conditions?.some(({ type, status }) => type === 'Accepted' && status === 'True'))
    .map(({ parentRef }) => keyOf(parentRef))
  return (spec?.parentRefs ?? []).filter(
    (parent) => keyOf(parent).startsWith(`${GROUP}/Gateway/`) && accepted.includes(keyOf(parent)),
  )
}

const GROUP = 'gateway.networking.k8s.io'

function quote(text: string): string {
  return JSON.stringify(printableText(text, 60))
}

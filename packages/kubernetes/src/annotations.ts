import { isIP } from 'node:net'
import { formatFirst, printableText } from '@windrose/text'
import type { WatchedKind } from './kinds.ts'
import type { Manifest } from './manifest.ts'

/** What the annotations of an object ask for. */
export interface Publication {
  /** All but `wanted` publish nothing, and only get an Event. An `ignored` object has only annotations without effect. */
  readonly state: 'wanted' | 'invalid' | 'withdrawn' | 'ignored'
  /** In lower case, without the final dot. */
  readonly hosts: readonly string[]
  /** Whether the hosts come from the annotation, and not from the spec. */
  readonly hasOwnHosts: boolean
  /** With `hasOwnHosts`: the hosts in the spec. */
  readonly specHosts?: readonly string[]
  readonly weight: number
  /** Whether it is answered also without a ready pod. */
  readonly scalesToZero: boolean
  /** What is wrong with the annotations. */
  readonly problems: readonly string[]
}

/** Where clients connect to. */
export interface LoadBalancer {
  /** IP addresses or host names. */
  readonly targets: readonly string[]
  /** Why the addresses are unknown. */
  readonly problem?: string
}

const HOSTNAME = 'windrose/hostname'
const PUBLISH = 'windrose/publish'
const WEIGHT = 'windrose/weight'
const SCALES_TO_ZERO = 'windrose/scales-to-zero'
/** The annotation that replaces the addresses in a status. */
export const ADDRESS_ANNOTATION = 'windrose/address'
const KNOWN = [HOSTNAME, PUBLISH, WEIGHT, ADDRESS_ANNOTATION, SCALES_TO_ZERO]
/** Of host names, and of addresses. */
const WORDS_MAX = 100
const NOTHING = { hosts: [], hasOwnHosts: false, weight: 1, scalesToZero: false, problems: [] }

/** Reads the annotations of an object; undefined if it has none. An invalid value keeps that of `before`, the object's last version. */
export function readPublication(
  kind: WatchedKind,
  manifest: Manifest,
  before: Publication | undefined,
): Publication | undefined {
  const keys = Object.keys(manifest.metadata.annotations ?? {}).filter((key) => /^windrose\//i.test(key))
  const unknown = keys.filter((key) => !KNOWN.includes(key))
  const isPublishable = kind !== 'Gateway' && kind !== 'ListenerSet' && kind !== 'EndpointSlice'
  const read = isPublishable ? readWish(kind, manifest, before?.state === 'ignored' ? undefined : before) : undefined
  // The other annotations of an object that is turned off wait for its return.
  const isUsed = read !== undefined || (isPublishable && keys.includes(PUBLISH))
  const idle = isUsed
    ? []
    : keys.filter((key) => KNOWN.includes(key) && (kind !== 'Gateway' || key !== ADDRESS_ANNOTATION))
  const advice = isPublishable ? `set ${HOSTNAME} or ${PUBLISH}` : `annotate a route, an Ingress or a Service`
  const problems = [
    ...(unknown.length === 0
      ? []
      : [`unknown annotation ${formatFirst(unknown.map(quote), 3)} ignored: expected one of ${KNOWN.join(', ')}`]),
    ...(idle.length === 0 ? [] : [`${idle.join(', ')} ignored on this ${kind}: ${advice}`]),
  ]
  if (problems.length === 0) return read
  return read ? { ...read, problems: [...read.problems, ...problems] } : { ...NOTHING, state: 'ignored', problems }
}

/** What the known annotations of a Service, an Ingress or a route ask for. */
function readWish(
  kind: WatchedKind,
  { metadata: { annotations = {} }, spec = {} }: Manifest,
  before: Publication | undefined,
): Publication | undefined {
  const { [HOSTNAME]: named, [PUBLISH]: publish, [WEIGHT]: weightText = '1' } = annotations
  if (publish === 'false' || (named === undefined && publish === undefined)) {
    return before && { ...NOTHING, state: 'withdrawn' }
  }
  if (
    kind === 'Service' &&
    spec.type !== 'LoadBalancer' &&
    (spec.type !== 'NodePort' || !(ADDRESS_ANNOTATION in annotations))
  ) {
    const problem = `the Service has the type ${spec.type}: expected LoadBalancer, or NodePort with ${ADDRESS_ANNOTATION}`
    return { ...NOTHING, state: 'invalid', problems: [problem] }
  }
  const problems: string[] = []
  const readSwitch = (key: string, byDefault: boolean): boolean | undefined => {
    const text = annotations[key] ?? `${byDefault}`
    if (text === 'true' || text === 'false') return text === 'true'
    problems.push(`invalid ${key} ${quote(text)}: expected "true" or "false"`)
    return undefined
  }
  // A typing error neither publishes an object nor withdraws it.
  if (!(readSwitch(PUBLISH, true) ?? before?.state === 'wanted')) return { ...NOTHING, state: 'invalid', problems }
  const inSpec = spec.hostnames ?? spec.rules?.flatMap(({ host }) => host ?? []) ?? []
  const given = named === undefined ? inSpec : wordsOf(named)
  // TCP and UDP carry no host name, so only the annotation can name these routes.
  const hasOwnHosts = named !== undefined || kind === 'TCPRoute' || kind === 'UDPRoute'
  // Another route without hostnames has those of its listeners.
  if (given.length === 0 && (!kind.endsWith('Route') || hasOwnHosts)) {
    problems.push(`no host name: set the annotation ${HOSTNAME}`)
  }
  const isWeight = /^\d{1,5}$/.test(weightText.trim()) && Number(weightText) <= 65_535
  const weight = isWeight ? Number(weightText) : (before?.weight ?? 1)
  if (!isWeight) {
    problems.push(`invalid ${WEIGHT} ${quote(weightText)}: expected a whole number from 0 to 65535; using ${weight}`)
  }
  return {
    state: 'wanted',
    hosts: readHosts(given, problems),
    hasOwnHosts,
    ...(hasOwnHosts && inSpec.length > 0 && { specHosts: readHosts(inSpec, []) }),
    weight,
    scalesToZero: readSwitch(SCALES_TO_ZERO, false) ?? before?.scalesToZero ?? false,
    problems,
  }
}

/** The addresses that an annotation gives; undefined without one. */
export function readGivenAddresses({ metadata }: Manifest): LoadBalancer | undefined {
  const text = metadata.annotations?.[ADDRESS_ANNOTATION]
  if (text === undefined) return undefined
  const targets = wordsOf(text)
  const invalid = targets.length === 0 || targets.length > WORDS_MAX ? text : targets.find((word) => !isIP(word))
  if (invalid === undefined) return { targets }
  const problem = `invalid ${ADDRESS_ANNOTATION} ${quote(invalid)}: expected 1 to ${WORDS_MAX} IP addresses, separated by commas`
  return { targets: [], problem }
}

function readHosts(given: readonly string[], problems: string[]): readonly string[] {
  const hosts = [...new Set(given.map((text) => text.toLowerCase().replace(/\.$/, '')))]
  const isHost = (text: string): boolean => text.length <= 253 && /^(\*\.)?[\w-]{1,63}(\.[\w-]{1,63})*$/.test(text)
  const invalid = hosts.find((host) => !isHost(host))
  if (invalid !== undefined) {
    problems.push(`invalid host name ${quote(invalid)}: expected a DNS name in ASCII, such as www.gslb.example.com`)
  }
  const valid = hosts.filter(isHost)
  if (valid.length > WORDS_MAX) problems.push(`${valid.length} host names: only the first ${WORDS_MAX} are published`)
  return valid.slice(0, WORDS_MAX)
}

function wordsOf(text: string): readonly string[] {
  return text.split(/[\s,]+/).filter((word) => word !== '')
}

function quote(text: string): string {
  return JSON.stringify(printableText(text, 60))
}

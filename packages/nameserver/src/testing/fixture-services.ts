/** The services and clients of a Fixture, read from short texts. */

import { type Name, readName } from '@windrose/dns'
import { BinaryTrie, buildPrefixTrie, readAddress, readPrefix } from '@windrose/ip'
import {
  type ClientClass,
  type ClientMap,
  type DrawKind,
  type Endpoint,
  type HealthTable,
  packHealth,
  plainHealth,
  type Service,
  SPECIAL_CLASS,
  type Step,
  UNPLACED,
  Verdict,
} from '@windrose/steering'

/** By prefix: the nearest sites in order, or special-purpose space. Later entries replace earlier ones. */
export type ClientsSource = Readonly<Record<string, readonly string[] | 'special'>>

export interface ServiceSource {
  /** By site: `ADDRESS|NAME. [alias] [wWEIGHT] [up|down|unknown]`. The default is weight 1 and up. */
  readonly pools: Readonly<Record<string, readonly string[]>>
  /** Default `nearest`. Policies with `nearest` depend on the client's class. */
  readonly policy?: 'nearest' | 'failover' | 'weighted' | 'consistent' | 'nearest, consistent' | 'nearest, all' | 'all'
  readonly answers?: number
  readonly ttl?: Service['ttl']
  readonly onAllDown?: Service['onAllDown']
  readonly missingFamily?: Service['missingFamily']
  readonly capacity?: boolean
  /** The service's own client map. Default: that of the fixture. */
  readonly clients?: ClientsSource
}

/** By name. */
export type ServiceSources = Readonly<Record<string, ServiceSource>>

export function sitesOf(sources: ServiceSources): string[] {
  return [...new Set(Object.values(sources).flatMap(({ pools }) => Object.keys(pools)))]
}

export function readServices(sources: ServiceSources): Service[] {
  const sites = sitesOf(sources)
  let endpoints = 0
  return Object.entries(sources).map(([name, service], index) => ({
    name,
    index,
    pools: Object.entries(service.pools).map(([siteName, texts]) => ({
      site: sites.indexOf(siteName),
      siteName,
      endpoints: texts.map((text) => readEndpoint(text, `${name}/${siteName}`, endpoints++)),
    })),
    steps: stepsOf(service),
    answers: service.answers ?? Number.POSITIVE_INFINITY,
    panic: 0.5,
    minAnswers: 1,
    missingFamily: service.missingFamily ?? 'same_site',
    onAllDown: service.onAllDown ?? 'serve_all',
    ttl: service.ttl ?? { max: 30, min: 15 },
    capacity: service.capacity ?? false,
    clientMap: (service.policy ?? 'nearest').startsWith('nearest')
      ? servicesWithClients(sources).indexOf(service) + 1
      : -1,
  }))
}

/** Those with a client map of their own. */
export function servicesWithClients(sources: ServiceSources): ServiceSource[] {
  return Object.values(sources).filter(({ clients }) => clients !== undefined)
}

function stepsOf({ policy = 'nearest', pools }: ServiceSource): Service['steps'] {
  if (policy === 'failover') {
    return [{ kind: 'failover', tiers: Object.keys(pools).map((_, pool) => [pool]), trickle: 0 }, { kind: 'weighted' }]
  }
  const [first, second] = policy.split(', ') as Step['kind'][]
  if (first === 'nearest') return [{ kind: 'nearest' }, { kind: (second ?? 'weighted') as DrawKind }]
  return [{ kind: policy as DrawKind }]
}

function readEndpoint(text: string, path: string, index: number): Endpoint {
  const label = text.split(' ')[0]!
  const address = readAddress(label)
  const weight = Number(/ w(\d+)/.exec(text)?.[1] ?? 1)
  const kind = address === undefined ? 'name' : address.length === 4 ? 'ipv4' : 'ipv6'
  const isAlias = / alias\b/.test(text) ? { isAlias: true } : {}
  return {
    index,
    id: `${path}/${label}`,
    kind,
    target: address ?? (readName(label) as Name),
    label,
    weight,
    ...isAlias,
  }
}

export function endpointsOf(service: Service): Endpoint[] {
  return service.pools.flatMap(({ endpoints }) => endpoints)
}

export function readVerdicts(sources: ServiceSources): HealthTable {
  const cells = Object.values(sources)
    .flatMap(({ pools }) => Object.values(pools).flat())
    .map((text) => {
      const verdict = (/ (up|down|unknown)\b/.exec(text)?.[1] ?? 'up') as keyof typeof Verdict
      return plainHealth(Verdict[verdict])
    })
  return {
    cells: Uint32Array.from(cells, packHealth),
    endpoints: cells.length,
    changesAt: new Float64Array(cells.length).fill(Number.POSITIVE_INFINITY),
    roundTrips: new Uint32Array(cells.length),
    vantages: [],
  }
}

export function readClients(clients: ClientsSource = {}, sites: readonly string[]): ClientMap {
  const classes: ClientClass[] = [UNPLACED]
  const trie = new BinaryTrie()
  const roots = { ipv4: 0, ipv6: 0 }
  for (const [text, nearest] of Object.entries(clients)) {
    const { prefix } = readPrefix(text)!
    const family = prefix.address.length === 4 ? 'ipv4' : 'ipv6'
    roots[family] = trie.withPrefix(
      roots[family],
      prefix,
      nearest === 'special' ? 1 : districtOf(classNumber(classes, nearest, sites)),
    )
  }
  const classOf = Uint32Array.from([...classes.keys()].toSpliced(1, 0, SPECIAL_CLASS))
  return {
    key: JSON.stringify(clients),
    world: buildPrefixTrie(trie, roots),
    surroundings: new Uint32Array(0),
    classOf,
    classes,
  }
}

/** District 1 is special-purpose space. */
const districtOf = (number: number): number => (number === 0 ? 0 : number + 1)

function classNumber(classes: ClientClass[], nearest: readonly string[], sites: readonly string[]): number {
  const wanted = nearest.map((site) => sites.indexOf(site))
  const known = classes.findIndex((known) => known.sites.join() === wanted.join())
  return known >= 0 ? known : classes.push({ rule: -1, view: 0, sites: wanted, areas: [] }) - 1
}

import { type Draft, ValueWithOrigin, valueKey, type YamlSection, type YamlValue } from './draft.ts'

/** A pool of a service, as `addService` has written it into a draft. */
export interface WrittenPool {
  readonly service: YamlSection
  readonly site: string
  /** Its addresses and host names. A pool that is a service has them only if that service has one pool. */
  readonly targets: readonly string[]
  /** Whether the answers depend on its site: on the location, and for clients without one on the order of the sites. */
  readonly isFixed: boolean
  /** Whether it stands for weighted records, whose addresses may be at any sites. */
  readonly isDrawn: boolean
  /** Whether its service is the pool of another. */
  readonly isNested: boolean
}

/** Lists the pools of all services. */
export function listPools(draft: Draft): WrittenPool[] {
  const services = draft.services
    .values()
    .map((service) => unwrap(service) as YamlSection)
    .toArray()
  const findInner = (pool: YamlValue): YamlSection | undefined =>
    pool instanceof Map ? (unwrap(draft.services.get(pool.get('service') as string)!) as YamlSection) : undefined
  const listTargets = (pool: YamlValue): string[] => {
    const inner = findInner(pool)
    if (inner === undefined) return (pool as readonly YamlValue[]).map(readTarget)
    return getPools(inner).size === 1 ? [...getPools(inner).values()].flatMap(listTargets) : []
  }
  const nested = new Set(services.flatMap((service) => getPools(service).values().map(findInner).toArray()))
  return services.flatMap((service) => {
    const isFixed = /"(nearest|latency)"/.test(valueKey(service.get('policy')))
    return [...getPools(service)].map(([site, pool]) => ({
      service,
      site,
      targets: listTargets(pool),
      isFixed,
      isDrawn: isDraw(findInner(pool) ?? service),
      isNested: nested.has(service),
    }))
  })
}

/** Whether the service gives the same answers with the endpoints in several pools. Standbys and thresholds count in each pool. */
export function canSplit({ service, site, targets, isNested }: WrittenPool): boolean {
  const endpoints = getPools(service).get(site)
  if (getPools(service).size > 1 || !Array.isArray(endpoints) || targets.length < 2) return false
  const hasStandby = endpoints.map(unwrap).some((endpoint) => endpoint instanceof Map && endpoint.has('standby'))
  const drawsFromAll = service.get('policy') === 'weighted' || service.get('policy') === 'all'
  // The families of a host name are unknown, so its pool might lack one that the others have.
  const isOneKind = new Set(targets.map((target) => target.endsWith('.'))).size === 1
  return drawsFromAll && isOneKind && !hasStandby && (!isNested || service.get('panic') === 0)
}

/** Makes a pool of the endpoints at each site that `findSite` returns. The pool must pass `canSplit`. */
export function splitPool(
  draft: Draft,
  { service, site, targets }: WrittenPool,
  findSite: (target: string) => object | undefined,
): void {
  const endpoints = getPools(service).get(site) as readonly YamlValue[]
  const parts = Map.groupBy(endpoints, (endpoint) => findSite(readTarget(endpoint)))
  if (parts.size < 2) return
  service.delete('pools')
  const mayHaveBothFamilies =
    targets[0]!.endsWith('.') || new Set(targets.map((target) => target.includes(':'))).size > 1
  if (mayHaveBothFamilies) service.set('missing_family', 'next_site')
  if (parts.size < endpoints.length) service.set('panic', 0)
  const pools: YamlSection = new Map()
  for (const [known, part] of parts) pools.set(draft.site(known === undefined ? site : `part-${pools.size + 1}`), part)
  service.set('pools', pools)
}

/** Moves pools to other sites, also in the policy. `names` has the new site by the old one. */
export function renamePools(service: YamlSection, names: ReadonlyMap<string, string>): void {
  const rename = (site: string): string => names.get(site) ?? site
  const visit = (value: YamlValue, key: string): YamlValue => {
    if (value instanceof ValueWithOrigin) return new ValueWithOrigin(visit(value.value, key), value.origin)
    if (typeof value === 'string') return key === 'areas' || key === 'sites' ? rename(value) : value
    if (Array.isArray(value)) return value.map((item) => visit(item, key))
    if (!(value instanceof Map)) return value
    if (key === 'pools' || key === 'bias') return new Map(value.entries().map(([site, inner]) => [rename(site), inner]))
    // An area has a list of sites, or a mapping with `sites` and `policy`.
    const keyFor = (name: string): string => (key === 'areas' && name !== 'policy' ? key : name)
    return new Map(value.entries().map(([name, inner]) => [name, visit(inner, keyFor(name))]))
  }
  for (const key of ['policy', 'pools']) service.set(key, visit(service.get(key)!, key))
}

function isDraw(service: YamlSection): boolean {
  return service.get('policy') === 'weighted' && getPools(service).size === 1
}

function getPools(service: YamlSection): YamlSection {
  return service.get('pools') as YamlSection
}

/** The address or host name of an endpoint, which is the value of its first key. */
function readTarget(endpoint: YamlValue): string {
  const value = unwrap(endpoint)
  return String(value instanceof Map ? value.values().next().value : value).toLowerCase()
}

function unwrap(value: YamlValue): YamlValue {
  return value instanceof ValueWithOrigin ? value.value : value
}

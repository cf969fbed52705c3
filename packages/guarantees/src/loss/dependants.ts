import {
  allSteps,
  type ClientClass,
  type ClientMap,
  type Endpoint,
  type Family,
  isCandidate,
  type Pool,
  reachPools,
  type Service,
  UNPLACED,
} from '@windrose/steering'
import { serviceTree } from '../pools.ts'

/**
 * The clients of a service that depend on the same pools. Only fences divide clients into such groups, because every other step chooses
 * among these pools.
 */
export interface Dependants {
  readonly service: Service
  /** The area whose fence holds them, such as `country:DE`. */
  readonly area: string | undefined
  readonly clients: readonly ClientClass[]
  /** The pools that these clients can get, with those of nested services and of `on_all_down`. */
  readonly pools: readonly ReachedPool[]
  /** The families that they get while all is up. The first is the one that every client needs. */
  readonly families: readonly Family[]
  /** How many of the services on their way send both families to one site. */
  readonly sameSite: 'all' | 'some' | 'none'
  readonly isNested: boolean
  /** Whether one answer may have addresses of several sites. Each gets a part of the load, and spill cannot take that away. */
  readonly mixesSites: boolean
}

/** A pool, and its endpoints that can be answered for each family. */
export interface ReachedPool extends Readonly<Record<Family, readonly Endpoint[]>> {
  readonly pool: Pool
  readonly isLastResort: boolean
}

/** Both address families. */
export const FAMILIES: readonly Family[] = ['ipv4', 'ipv6']

/** The classes of clients that a service tells apart. */
export function clientClassesOf({ clientMap }: Service, maps: readonly ClientMap[]): readonly ClientClass[] {
  return maps[clientMap]?.classes ?? EVERYBODY
}

const EVERYBODY = [UNPLACED]

/** One class of clients for each view and set of areas. The others differ only in their order of the sites. */
export function representativeClasses(service: Service, maps: readonly ClientMap[]): readonly ClientClass[] {
  const classes = clientClassesOf(service, maps)
  return KINDS.getOrInsertComputed(classes, () => [
    ...new Map(classes.map((client) => [`${client.rule >= 0} ${client.view} ${client.areas}`, client])).values(),
  ])
}

/** The representative classes of a service, each changed so that this site is its nearest. */
export function representativesAt(service: Service, maps: readonly ClientMap[], site: number): readonly ClientClass[] {
  const others = clientClassesOf(service, maps).find(({ sites }) => sites[0] === site)?.others
  return representativeClasses(service, maps).map((kind) => ({ ...kind, sites: [site], others }))
}

const KINDS = new WeakMap<readonly ClientClass[], readonly ClientClass[]>()

/** Splits classes of clients by the fences of a service. Clients of an area that gets no answer are left out. */
export function listDependants(service: Service, classes: readonly ClientClass[]): readonly Dependants[] {
  const known = listed.get(service)
  if (known?.classes === classes) return known.dependants
  const hasAreas = serviceTree(service).some(({ steps }) => allSteps(steps).some(({ kind }) => kind === 'geo'))
  const found = new Map<string, Dependants>()
  for (const clients of hasAreas ? splitByAreas(classes) : [classes]) {
    const { key, ...dependants } = follow(service, clients[0]!)
    const others = found.get(key)?.clients
    if (dependants.pools.length > 0) found.set(key, { ...dependants, clients: others?.concat(clients) ?? clients })
  }
  const dependants = [...found.values()].sort((a, b) => Number(a.area !== undefined) - Number(b.area !== undefined))
  listed.set(service, { classes, dependants })
  return dependants
}

/** The memoized results of `listDependants`. A new configuration, and a change of a source, make new services. */
const listed = new WeakMap<Service, { classes: readonly ClientClass[]; dependants: readonly Dependants[] }>()

/** Groups client classes by their areas. The order of sites and the view do not decide which pools a client can get. */
function splitByAreas(classes: readonly ClientClass[]): readonly (readonly ClientClass[])[] {
  const known = split.get(classes)
  if (known !== undefined) return known
  const groups = new Map<string, ClientClass[]>()
  for (const client of classes) {
    const key = `${client.rule >= 0} ${client.areas}`
    if (groups.get(key)?.push(client) === undefined) groups.set(key, [client])
  }
  split.set(classes, [...groups.values()])
  return [...groups.values()]
}

const split = new WeakMap<readonly ClientClass[], readonly (readonly ClientClass[])[]>()

/** Follows a client through a service to all pools that it can get. `key` is equal for clients with the same fences. */
function follow(service: Service, client: ClientClass): Omit<Dependants, 'clients'> & { readonly key: string } {
  const pools: ReachedPool[] = []
  const services: Service[] = []
  const areas: string[] = []
  let key = ''
  let mixesSites = false
  const visit = (reached: Service, isLastResort: boolean): void => {
    const { positions, fences, mixesPools } = reachPools(reached, client)
    services.push(reached)
    mixesSites ||= mixesPools
    if (!isLastResort && positions.length > 0) areas.push(...fences)
    key += `${fences} ${positions} ${mixesPools};`
    for (const position of positions) {
      const pool = reached.pools[position]!
      const of = (family: Family): Endpoint[] => pool.endpoints.filter((endpoint) => isCandidate(endpoint, family))
      if (pool.nested === undefined) pools.push({ pool, isLastResort, ipv4: of('ipv4'), ipv6: of('ipv6') })
      else visit(pool.nested.service, isLastResort || pool.isLastResort === true)
    }
  }
  visit(service, false)
  const usual = pools.filter(({ isLastResort }) => !isLastResort)
  const families = FAMILIES.filter((family) => usual.some((pool) => pool[family].length > 0))
  const { length } = services.filter(({ missingFamily }) => missingFamily === 'same_site')
  return {
    key,
    service,
    area: areas.at(-1),
    pools: usual.length === 0 ? [] : pools,
    families: families.length === 0 ? ['ipv4'] : families,
    sameSite: length === 0 ? 'none' : length === services.length ? 'all' : 'some',
    isNested: services.length > 1,
    mixesSites,
  }
}

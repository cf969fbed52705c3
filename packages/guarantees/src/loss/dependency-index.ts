import type { Configuration } from '@windrose/config'
import type { ClientMap } from '@windrose/steering'
import { serviceOfId } from '@windrose/text'
import { serviceTree, spills } from '../pools.ts'
import { clientClassesOf, type Dependants, listDependants } from './dependants.ts'
import { noticesFailure } from './loss.ts'

/** The parts of a configuration that predictions of losses read. */
export type PredictedConfiguration = Pick<Configuration, 'services' | 'sites' | 'endpoints'> &
  Partial<Pick<Configuration, 'unsteered' | 'steeredTargets'>>

/** Who depends on what, in one configuration. Only services that a name is steered to have clients. */
export interface DependencyIndex {
  readonly all: readonly Dependants[]
  /** The dependants, by the name of their service. */
  readonly byService: ReadonlyMap<string, readonly Dependants[]>
  /** By site: the dependants that can get an endpoint there. */
  readonly bySite: readonly (readonly Dependants[])[]
  /** The pools that clients can get: by the service in whose `pools` each is written, then by the name of its site. */
  readonly pools: ReadonlyMap<string, ReadonlyMap<string, UsedPool>>
  /** The rows of the endpoints that no check takes down, and those who can get one. */
  readonly unchecked: { readonly rows: ReadonlySet<number>; readonly users: ReadonlySet<Dependants> }
  /** By the row of an endpoint that is a steered name: the name of its service. */
  readonly leads: ReadonlyMap<number, string | undefined>
  /** The rows of the steered names that outlive their site. One with a `check_address` goes down with that address. */
  readonly siteless: ReadonlySet<number>
}

/** A pool with endpoints, and the clients that can get it. */
export interface UsedPool {
  readonly site: number
  readonly users: Dependants[]
  /** Whether some of them leave a site that is full. */
  spills: boolean
  /** Whether all do, and for any other site that they can get. */
  spillsFreely: boolean
}

/** Builds the dependency index of a configuration and its client maps. The result is memoized. */
export function indexDependencies(configuration: PredictedConfiguration, maps: readonly ClientMap[]): DependencyIndex {
  const known = indexed.get(configuration)
  if (known?.maps === maps) return known.index
  const { services, sites, endpoints, steeredTargets } = configuration
  const unsteered = new Set(configuration.unsteered)
  const byService = new Map<string, readonly Dependants[]>()
  const bySite = sites.map(() => new Set<Dependants>())
  const rows = new Set(endpoints.flatMap(({ endpoint, rule }) => (noticesFailure(rule) ? [] : endpoint.index)))
  const unchecked = { rows, users: new Set<Dependants>() }
  const pools = new Map<string, Map<string, UsedPool>>()
  for (const service of services.filter(({ index }) => !unsteered.has(index))) {
    const all = listDependants(service, clientClassesOf(service, maps))
    const spillsAtAll = serviceTree(service).some(({ capacity }) => capacity === true)
    byService.set(service.name, all)
    for (const dependants of all) {
      for (const { pool, ipv4, ipv6 } of dependants.pools) {
        if (ipv4.length + ipv6.length === 0) continue
        bySite[pool.site]!.add(dependants)
        if (pool.endpoints.some(({ index }) => rows.has(index))) unchecked.users.add(dependants)
        const own = pools.getOrInsertComputed(serviceOfId(pool.endpoints[0]!.id), () => new Map())
        const used = own.getOrInsert(pool.siteName, { site: pool.site, users: [], spills: false, spillsFreely: true })
        used.users.push(dependants)
        used.spills ||= spillsAtAll
        used.spillsFreely &&= spills(service) && !dependants.mixesSites
      }
    }
  }
  const leads = new Map<number, string | undefined>()
  const siteless = new Set<number>()
  for (const { endpoint, checkAddress } of steeredTargets?.size ? endpoints : []) {
    if (!steeredTargets!.has(endpoint.label)) continue
    leads.set(endpoint.index, steeredTargets!.get(endpoint.label))
    if (checkAddress === undefined || rows.has(endpoint.index)) siteless.add(endpoint.index)
  }
  const index = {
    all: [...byService.values()].flat(),
    byService,
    bySite: bySite.map((some) => [...some]),
    pools,
    unchecked,
    leads,
    siteless,
  }
  indexed.set(configuration, { maps, index })
  return index
}

const indexed = new WeakMap<PredictedConfiguration, { maps: readonly ClientMap[]; index: DependencyIndex }>()

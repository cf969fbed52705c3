import type { Fleet } from '@windrose/fleet'
import { indexServices } from '@windrose/snapshot'
import { cellVerdict, type Endpoint, Verdict } from '@windrose/steering'
import { familyOf, type ListedEndpoint, listedIn, listKey, type SourceList } from './source-list.ts'

/** The time and the verdicts of this server, as the rules for leases and grace periods need them. */
export interface HealthView {
  /** By the SteadyClock. */
  readonly now: number
  /** False while a server reads its journal. Only time ends anything then. */
  readonly hasVerdicts: boolean
  readonly isUp: (list: SourceList, address: string) => boolean
  /** Up or flapping. An isolated server cannot trust its probes, so it takes every endpoint for healthy and none for down. */
  readonly isHealthy: (list: SourceList, address: string) => boolean
  readonly isDown: (list: SourceList, address: string) => boolean
  readonly hasChecks: (list: SourceList, address: string) => boolean
  /** Whether the service of the list has an endpoint of the same family up that is not merely held. */
  readonly hasListedUp: (list: SourceList, address: string) => boolean
  /**
   * Whether listed endpoints of the same pool and family can take the place of `one`. One of them must be up, or `min_healthy`
   * while others await their first verdict. A standby endpoint replaces only another standby endpoint.
   */
  readonly isReplaced: (list: SourceList, one: ListedEndpoint) => boolean
}

/** The verdicts of a server. A registry has none before the server has started. */
export type Verdicts = Pick<Fleet, 'endpointIndex' | 'prober'>

/**
 * What a server sees at this moment. `isListed` tells whether a list still wants an address: the health table follows the lists a
 * moment later. It remembers its results, so make a new one after each change of what is listed.
 */
export function viewHealth(
  verdicts: Verdicts | undefined,
  isListed: (key: string, address: string) => boolean,
  now: number,
): HealthView {
  const services = new Map<string, ServiceHealth>()
  const serviceOf = ({ service }: SourceList): ServiceHealth => {
    if (!services.has(service)) services.set(service, lookAt(service))
    return services.get(service)!
  }
  const verdictOf = (endpoint: Endpoint | undefined): Verdict =>
    endpoint === undefined ? Verdict.unknown : cellVerdict(verdicts!.endpointIndex.table.health.cells[endpoint.index]!)

  function lookAt(service: string): ServiceHealth {
    const health: ServiceHealth = { endpoints: new Map(), up: new Set(), pools: new Map() }
    const pools = verdicts && indexServices(verdicts.endpointIndex.configuration.services).get(service)?.pools
    for (const { siteName: site, endpoints, minHealthy = 1 } of pools ?? []) {
      for (const endpoint of endpoints) {
        const { source, label, kind, weight, standby } = endpoint
        health.endpoints.set(label, endpoint)
        const verdict = verdictOf(endpoint)
        if (weight === 0 || (verdict !== Verdict.up && verdict !== Verdict.unknown)) continue
        if (source !== undefined && !isListed(listKey({ service, site, source }), label)) continue
        for (const family of kind === 'ipv4' ? [0] : kind === 'ipv6' ? [1] : [0, 1]) {
          const pool = health.pools.get(`${family} ${site}`) ?? { up: 0, standby: 0, unknown: 0, minHealthy }
          health.pools.set(`${family} ${site}`, pool)
          if (verdict === Verdict.up) {
            health.up.add(family)
            pool[standby ? 'standby' : 'up']++
          } else if (!standby) pool.unknown++
        }
      }
    }
    return health
  }

  const find = (list: SourceList, address: string): Endpoint | undefined => serviceOf(list).endpoints.get(address)
  const inTable = new Map<SourceList, boolean>()
  const isInTable = (list: SourceList): boolean => {
    if (!inTable.has(list))
      inTable.set(
        list,
        listedIn(list).every(({ address }) => find(list, address) !== undefined),
      )
    return inTable.get(list)!
  }
  return {
    now,
    hasVerdicts: verdicts !== undefined,
    isUp: (list, address) => verdictOf(find(list, address)) === Verdict.up,
    isHealthy: (list, address) => verdicts?.prober.isCut || HEALTHY.includes(verdictOf(find(list, address))),
    isDown: (list, address) => !verdicts?.prober.isCut && verdictOf(find(list, address)) === Verdict.down,
    hasChecks: (list, address) => {
      const endpoint = find(list, address)
      return (
        endpoint !== undefined && verdicts!.endpointIndex.configuration.endpoints[endpoint.index]!.targets.length > 0
      )
    },
    hasListedUp: (list, address) => serviceOf(list).up.has(familyOf(address)),
    isReplaced: (list, { address, standby }) => {
      const pool = serviceOf(list).pools.get(`${familyOf(address)} ${list.site}`)
      if (pool === undefined) return false
      if (standby || pool.up === 0) return standby === true && pool.up + pool.standby > 0
      return pool.up >= pool.minHealthy || (pool.unknown === 0 && isInTable(list))
    },
  }
}

interface ServiceHealth {
  /** By address. */
  readonly endpoints: Map<string, Endpoint>
  /** The families that have a listed endpoint up. */
  readonly up: Set<number>
  /** By `FAMILY SITE`: the numbers of listed endpoints. `standby` counts those that are up. */
  readonly pools: Map<string, Record<'up' | 'standby' | 'unknown' | 'minHealthy', number>>
}

const HEALTHY: readonly Verdict[] = [Verdict.up, Verdict.flapping]

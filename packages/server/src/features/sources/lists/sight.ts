import type { Fleet } from '@windrose/fleet'
import { indexServices } from '@windrose/snapshot'
import { cellVerdict, type Endpoint, Verdict } from '@windrose/steering'
import { familyOf, listKey, type SourceList } from './source-list.ts'
import type { Sight } from './standing.ts'

/** The verdicts of a server. A registry has none before the server has started. */
export type Verdicts = Pick<Fleet, 'endpointIndex' | 'prober'>

/**
 * What a server sees at this moment. `isListed` tells whether a list still wants an address: the health table follows the lists a
 * moment later. It remembers its results, so make a new one after each change of what is listed.
 */
export function sightOf(
  verdicts: Verdicts | undefined,
  isListed: (key: string, address: string) => boolean,
  now: number,
): Sight {
  const services = new Map<string, ServiceSight>()
  const serviceOf = ({ service }: SourceList): ServiceSight => {
    if (!services.has(service)) services.set(service, lookAt(service))
    return services.get(service)!
  }
  const verdictOf = (endpoint: Endpoint | undefined): Verdict =>
    endpoint === undefined ? Verdict.unknown : cellVerdict(verdicts!.endpointIndex.table.health.cells[endpoint.index]!)

  function lookAt(service: string): ServiceSight {
    const sight: ServiceSight = { endpoints: new Map(), up: new Set() }
    const pools = verdicts && indexServices(verdicts.endpointIndex.configuration.services).get(service)?.pools
    for (const { siteName: site, endpoints } of pools ?? []) {
      for (const endpoint of endpoints) {
        const { source, label, kind, weight } = endpoint
        sight.endpoints.set(label, endpoint)
        if (weight === 0 || verdictOf(endpoint) !== Verdict.up) continue
        if (source !== undefined && !isListed(listKey({ service, site, source }), label)) continue
        for (const family of kind === 'ipv4' ? [0] : kind === 'ipv6' ? [1] : [0, 1])
          sight.up.add(`${family} ${site}`).add(`${family}`)
      }
    }
    return sight
  }

  const find = (list: SourceList, address: string): Endpoint | undefined => serviceOf(list).endpoints.get(address)
  return {
    now,
    hasVerdicts: verdicts !== undefined,
    // What a server sees while it is cut off takes nothing away.
    isHealthy: (list, address) => verdicts?.prober.isCut || HEALTHY.includes(verdictOf(find(list, address))),
    isDown: (list, address) => !verdicts?.prober.isCut && verdictOf(find(list, address)) === Verdict.down,
    hasChecks: (list, address) => {
      const endpoint = find(list, address)
      return (
        endpoint !== undefined && verdicts!.endpointIndex.configuration.endpoints[endpoint.index]!.targets.length > 0
      )
    },
    hasListedUp: (list, address, where) =>
      serviceOf(list).up.has(`${familyOf(address)}${where === 'pool' ? ` ${list.site}` : ''}`),
  }
}

interface ServiceSight {
  /** By address. */
  readonly endpoints: Map<string, Endpoint>
  /** The families that have a listed endpoint up, alone and with its site. */
  readonly up: Set<string>
}

const HEALTHY: readonly Verdict[] = [Verdict.up, Verdict.flapping]

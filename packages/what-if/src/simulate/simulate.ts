import type { SimulatedServiceBody, SimulatedSiteBody, SimulationBody, WhatIf } from '@windrose/api'
import type { Family } from '@windrose/steering'
import type { RecentByService } from '../compare-states.ts'
import { readQueryLog } from '../read-query-log.ts'
import type { Side } from '../side.ts'
import { Census } from './census.ts'
import type { ClientSpace } from './client-space.ts'
import { compareServices } from './compared-services.ts'
import { type ComparedSides, measureDemand } from './measure-demand.ts'
import { ServiceKinds } from './service-kinds.ts'
import { BRIEF, type SimulatedKind, simulateService } from './simulate-service.ts'
import { SiteNumbers } from './site-numbers.ts'

/** The part of a simulation that is computed from both states. */
type SimulatedClients = Pick<SimulationBody, 'type' | 'sites' | 'services' | 'demand'>

/**
 * Computes where the clients of services go in two states, or says what is wrong with the question. It is a pure function, and exact: each
 * class is decided once, and its clients are counted, not sampled.
 */
export function simulateClients(
  before: Side,
  after: Side,
  space: ClientSpace,
  asked: Pick<WhatIf, 'service' | 'name' | 'type' | 'queries'>,
  recent?: RecentByService,
): SimulatedClients | { readonly problem: string } {
  const numbers = new SiteNumbers()
  const sides: ComparedSides = {
    before: { side: before, siteOf: numbers.reader(before.configuration) },
    after: { side: after, siteOf: numbers.reader(after.configuration) },
  }
  const compared = compareServices(asked, sides)
  if ('problem' in compared) return compared
  const family: Family = asked.type === 'AAAA' ? 'ipv6' : 'ipv4'
  const census = new Census(() => space)
  const demand = asked.queries === undefined ? undefined : measureDemand(readQueryLog(asked.queries), sides, numbers)
  const kinds = new ServiceKinds(before, after, recent)
  const firsts = new Map<string, { readonly name: string; readonly simulated: SimulatedKind }>()
  const services = compared.map((pair): SimulatedServiceBody => {
    const was = pair.before.service
    const is = pair.after.service
    const { name } = (was ?? is)!
    const kind = kinds.of(was, is)
    if (!firsts.has(kind)) {
      const clients = census.of(pair.before, pair.after)
      const own = { ...pair, recent: was && recent?.get(was.name), isBrief: firsts.size >= DETAILED_MAX }
      firsts.set(kind, { name, simulated: simulateService(own, family, space, clients, numbers) })
    }
    const first = firsts.get(kind)!
    const queries = demand?.services.get(name)?.toBody((site) => numbers.name(site))
    return {
      service: name,
      serviceAfter: is?.name ?? null,
      ...first.simulated,
      ...(first.name !== name && compared.length > DETAILED_MAX && { ...BRIEF, sameAs: first.name }),
      queries: queries ?? (demand === undefined ? null : NO_QUERIES),
    }
  })
  return { type: asked.type, sites: sitesOf(before, after), services, demand: demand?.body ?? null }
}

/** The most kinds of services whose countries a simulation lists. Those of one service take 80 kB of JSON. */
const DETAILED_MAX = 200

const NO_QUERIES = { units: 0, before: [], after: [], moved: 0, moves: [] } as const

/** The sites of both states. If both have a site of the same name, the location after the change counts. */
function sitesOf(before: Side, after: Side): readonly SimulatedSiteBody[] {
  const sites = new Map(
    [...before.configuration.sites, ...after.configuration.sites].map(({ name, country, latitude, longitude }) => [
      name,
      { name, country: country ?? null, latitude: latitude ?? null, longitude: longitude ?? null },
    ]),
  )
  return [...sites.values()]
}

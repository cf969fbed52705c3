import type { FamiliesBody, SimulatedServiceBody } from '@windrose/api'
import type { Family, Service } from '@windrose/steering'
import type { ClientCounts } from './census.ts'
import { checkCapacity } from './check-capacity.ts'
import type { ClientSpace } from './client-space.ts'
import type { CountByClass } from './count-classes.ts'
import type { ClassCount } from './count-clients.ts'
import { mapRegions } from './map-regions.ts'
import type { MoveSums } from './move-sums.ts'
import { ServiceMoves, type SidedService } from './service-moves.ts'
import type { SiteNumbers } from './site-numbers.ts'
import { sumNetworks } from './sum-networks.ts'

/** A service in both states. */
export interface ComparedService {
  readonly before: SidedService
  readonly after: SidedService
  /** Its recent queries, by class number before the change. */
  readonly recent?: Float64Array | undefined
  /** Whether to leave out countries and networks, which are nearly all of the work and of the result. */
  readonly isBrief?: boolean
}

/** All that alike services have in common. */
export type SimulatedKind = Omit<SimulatedServiceBody, 'service' | 'serviceAfter' | 'queries'>

/** Computes where the clients of a service go before and after the change, by location. `family` is the family of the answers. */
export function simulateService(
  { before, after, recent, isBrief }: ComparedService,
  family: Family,
  space: ClientSpace,
  clients: ClientCounts,
  sites: SiteNumbers,
): SimulatedKind {
  const moves = new ServiceMoves(before, after, family)
  const counts = { ipv4: clients.count(4), ipv6: clients.count(6) }
  const sumFamilies = (pick: (count: CountByClass) => readonly ClassCount[]): SummedFamilies => ({
    ipv4: moves.sum(pick(counts.ipv4)),
    ipv6: moves.sum(pick(counts.ipv6)),
  })
  const toFamiliesBody = ({ ipv4, ipv6 }: SummedFamilies): FamiliesBody => ({
    ipv4: ipv4.toBody((site) => sites.name(site)),
    ipv6: ipv6.toBody((site) => sites.name(site)),
  })
  const all = sumFamilies(({ countries }) => countries.flat())
  const { by, sums: weighted, movedByCountry } = clients.weigh(moves, recent)
  const totals = {
    sites: [...new Set([before.service, after.service].flatMap((service) => (service ? siteNamesOf(service) : [])))],
    ...toFamiliesBody(all),
    weighted: {
      by,
      ...weighted.toBody((site) => sites.name(site)),
      capacity: checkCapacity(weighted, [before, after], sites),
    },
    named: toFamiliesBody(sumFamilies(({ named }) => named)),
    capacity: checkCapacity(all.ipv4, [before, after], sites),
  }
  if (isBrief) return { ...totals, ...BRIEF }
  const countries = space.countries.map((country, index) => ({
    country,
    index,
    sums: sumFamilies((count) => count.countries[index]!),
  }))
  const movedWeights = movedByCountry()
  const networkCounts = { ipv4: counts.ipv4.networks, ipv6: counts.ipv6.networks }
  const networks = sumNetworks(space.networks, networkCounts, moves, NETWORKS_MAX)
  return {
    ...totals,
    countries: countries
      .filter(({ sums: { ipv4, ipv6 } }) => ipv4.units > 0 || ipv6.units > 0)
      .map(({ country, index, sums }) => {
        const families = toFamiliesBody(sums)
        const regions = mapRegions(() => counts.ipv4.regionsOf(index), families.ipv4, moves, sites)
        return { country, ...families, movedWeight: movedWeights.get(country)!, regions }
      })
      .sort((a, b) => b.ipv4.units - a.ipv4.units || (a.country < b.country ? -1 : 1)),
    networks: networks.first.map(({ network, ...sums }) => ({ ...network, ...toFamiliesBody(sums) })),
    networksLeftOut: networks.leftOut,
  }
}

/** The fields of a service whose countries and networks are left out. */
export const BRIEF = { countries: [], networks: [], networksLeftOut: 0, isBrief: true } as const

/** The sites of its own pools, and of those of its nested services. */
function siteNamesOf({ pools }: Service): string[] {
  return pools.flatMap(({ endpoints, siteName, nested }) => [
    ...(endpoints.length > 0 ? [siteName] : []),
    ...(nested === undefined ? [] : siteNamesOf(nested.service)),
  ])
}

interface SummedFamilies {
  readonly ipv4: MoveSums
  readonly ipv6: MoveSums
}

/** The most networks that a simulation lists. A large database has far more than are useful to an operator. */
const NETWORKS_MAX = 1000

import type { CapacityBody } from '@windrose/api'
import { NOBODY } from '@windrose/steering'
import type { MoveSums } from './move-sums.ts'
import type { SidedService } from './service-moves.ts'
import type { SiteNumbers } from './site-numbers.ts'

/**
 * Compares the sites' shares of clients with their capacities. The whole demand is unknown here. So this reports which sites
 * have a larger share of the clients than of the remaining capacity, and the demand at which each site is full.
 */
export function checkCapacity(
  clients: MoveSums,
  sides: readonly SidedService[],
  sites: SiteNumbers,
): readonly CapacityBody[] {
  const capacities = capacitiesOf(sides, sites)
  const shares = (when: 'before' | 'after'): Map<number, number> =>
    new Map([...clients.bySite(when)].map(([site, units]) => [site, units / clients.units]))
  const before = shares('before')
  const after = shares('after')
  const serving = [...new Set([...before.keys(), ...after.keys()])].filter((site) => site !== NOBODY)
  const left = serving.filter((site) => (after.get(site) ?? 0) > 0)
  const known = left.flatMap((site) => capacities.get(site) ?? [])
  const whole = known.length === left.length ? known.reduce((sum, capacity) => sum + capacity, 0) : undefined
  return serving
    .sort((a, b) => a - b)
    .flatMap((site): CapacityBody[] => {
      const capacity = capacities.get(site)
      if (capacity === undefined) return []
      const had = before.get(site) ?? 0
      const has = after.get(site) ?? 0
      const capacityShare = whole === undefined ? null : has > 0 ? capacity / whole : 0
      return [
        {
          site: sites.name(site)!,
          capacity,
          capacityShare,
          before: had,
          after: has,
          holdsBefore: had > 0 ? capacity / had : null,
          holdsAfter: has > 0 ? capacity / has : null,
          over: capacityShare === null ? null : has > capacityShare,
        },
      ]
    })
}

/**
 * Capacities in queries a second, by site number. If both states have one, the later one counts. Capacities with reported load
 * are left out, because their units differ.
 */
export function capacitiesOf(sides: readonly Pick<SidedService, 'side'>[], sites: SiteNumbers): Map<number, number> {
  const capacities = new Map<number, number>()
  for (const { side } of sides) {
    for (const { name, capacity } of side.configuration.sites) {
      if (capacity !== undefined && capacity.reported === undefined) capacities.set(sites.number(name), capacity.value)
    }
  }
  return capacities
}

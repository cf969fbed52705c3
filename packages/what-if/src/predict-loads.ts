import type { MoveBody, SiteShareBody } from '@windrose/api'
import { fillSites, type LoadDemand, type MeasuredLoads } from '@windrose/guarantees'

/** A site with its measured load; null if it is unknown. */
export interface LoadedSite {
  readonly name: string
  readonly load: { readonly value: number | null; readonly unit: string } | null
  /** The load above which clients spill; left out if it has no capacity. */
  readonly limit?: number | undefined
}

/** Where the clients of a service are before a change, and which of them move. */
export interface MovingClients {
  readonly before: readonly SiteShareBody[]
  readonly moves: readonly MoveBody[]
  /** The part of a site's load that this service makes, 0 to 1. */
  readonly partOf: (site: string) => number
  /** The sites to which clients go on if this one is full. */
  readonly spillsTo?: (site: string) => readonly string[]
}

/**
 * The load of each site after a change, in the unit of its capacity: clients take their load along, and spill on if they come
 * to a full site. Sites are left out if their load is unknown, or if clients come from a site whose load is unknown or has another
 * unit.
 */
export function predictLoads(
  sites: readonly LoadedSite[],
  services: readonly MovingClients[],
): ReadonlyMap<string, number> {
  const known = sites.flatMap(({ name, load, limit }) => (load?.value == null ? [] : { name, ...load, limit }))
  const numbers = new Map(known.map(({ name }, number) => [name, number]))
  const staying = known.map(({ value }) => value!)
  const unknown = new Set<string | null>()
  const demands: LoadDemand[] = []
  for (const { before, moves, partOf, spillsTo } of services) {
    const shares = new Map(before.map(({ site, share }) => [site, share]))
    for (const { from, to, share } of moves) {
      const leaving = known[numbers.get(from ?? '') ?? -1]
      const load = leaving === undefined ? 0 : (leaving.value! * partOf(from!) * share) / shares.get(from)!
      if (leaving !== undefined) staying[numbers.get(from!)!]! -= load
      if (to === null) continue
      const isLike = (site: string): boolean =>
        leaving !== undefined && known[numbers.get(site) ?? -1]?.unit === leaving.unit
      // What spills to a site with another unit is gone from these sums.
      const numberOf = (site: string): number => (isLike(site) ? numbers.get(site)! : known.length)
      const onward = spillsTo?.(to).filter((site) => site !== from) ?? []
      if (isLike(to)) demands.push({ load, sites: [...new Set([to, ...onward].map(numberOf))] })
      else unknown.add(to)
    }
  }
  const limits = [...known, {}].map(({ limit }: Partial<LoadedSite>) => limit ?? Number.POSITIVE_INFINITY)
  const fixed = staying.map((load, site) => ({ load: Math.max(0, load), sites: [site] }))
  const { loads } = fillSites(limits, [...fixed, ...demands])
  return new Map(known.flatMap(({ name }, site) => (unknown.has(name) ? [] : [[name, loads[site]!] as const])))
}

/** The part of each site's answers that come from a service. At a site without answers, all `services` have the same. */
export function serviceLoadShares(
  answers: MeasuredLoads['answers'],
  services: number,
): (service: string, site: string) => number {
  const sums = new Map<string, number>()
  for (const { service, site, answers: rate } of answers) {
    for (const key of [site, `${service} ${site}`]) sums.set(key, (sums.get(key) ?? 0) + rate)
  }
  return (service, site) => (sums.get(site) ? (sums.get(`${service} ${site}`) ?? 0) / sums.get(site)! : 1 / services)
}

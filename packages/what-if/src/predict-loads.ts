import type { MoveBody, SiteShareBody } from '@windrose/api'

/** A site with its measured load; null if it is unknown. */
export interface LoadedSite {
  readonly name: string
  readonly load: { readonly value: number | null; readonly unit: string } | null
}

/** Where the clients of a service are before a change, and which of them move. */
export interface MovingClients {
  readonly before: readonly SiteShareBody[]
  readonly moves: readonly MoveBody[]
  /** The part of a site's load that this service makes, 0 to 1. */
  readonly partOf: (site: string) => number
}

/**
 * The load of each site after a change, in the unit of its capacity: clients take their load along. Sites are left out if their
 * load is unknown, or if clients come from a site whose load is unknown or has another unit.
 */
export function predictLoads(
  sites: readonly LoadedSite[],
  services: readonly MovingClients[],
): ReadonlyMap<string, number> {
  const known = new Map(sites.flatMap(({ name, load }) => (load?.value == null ? [] : [[name, load] as const])))
  const changes = new Map<string, number>()
  const add = (site: string | null, load: number): void => {
    if (site !== null) changes.set(site, (changes.get(site) ?? 0) + load)
  }
  for (const { before, moves, partOf } of services) {
    const shares = new Map(before.map(({ site, share }) => [site, share]))
    for (const { from, to, share } of moves) {
      const leaving = known.get(from ?? '')
      const isLike = leaving !== undefined && (to === null || known.get(to)?.unit === leaving.unit)
      const load = leaving === undefined ? 0 : (leaving.value! * partOf(from!) * share) / shares.get(from)!
      add(from, -load)
      add(to, isLike ? load : Number.NaN)
    }
  }
  return new Map(
    [...known].flatMap(([name, { value }]) => {
      const load = value! + (changes.get(name) ?? 0)
      return Number.isNaN(load) ? [] : [[name, Math.max(0, load)] as const]
    }),
  )
}

/** Load that may go to any of some sites. It goes to the first as far as that has room. */
export interface LoadDemand {
  readonly load: number
  readonly sites: readonly number[]
}

/** Sites that are all full, one of them over its limit, and whose load can go nowhere else. */
export interface Bottleneck {
  readonly sites: readonly number[]
  readonly load: number
  readonly limit: number
}

/** The result of `fillSites`. */
export interface FilledSites {
  /** The load of each site. */
  readonly loads: readonly number[]
  readonly bottlenecks: readonly Bottleneck[]
}

/**
 * Says how full each site gets. Load above a limit spills to another site of its demand, and may push the load of other demands on
 * from there. So a site stays over its limit only if no distribution avoids that: this is a maximum flow, by augmenting paths.
 */
export function fillSites(limits: readonly number[], demands: readonly LoadDemand[]): FilledSites {
  const loads = limits.map(() => 0)
  /** By site: the load of each demand that could go elsewhere. */
  const movable = limits.map(() => new Map<LoadDemand, number>())
  const add = (site: number, demand: LoadDemand, load: number): void => {
    loads[site]! += load
    if (demand.sites.length > 1) movable[site]!.set(demand, (movable[site]!.get(demand) ?? 0) + load)
  }
  for (const demand of demands) if (demand.sites.length > 0) add(demand.sites[0]!, demand, demand.load)
  const rounding = ROUNDING * loads.reduce((sum, load) => sum + load, 0)

  /** Moves load from a site to the nearest one with room. If there is none, returns the sites that were tried. */
  const relieve = (from: number): readonly number[] | undefined => {
    const paths = new Map<number, readonly Hop[]>([[from, []]])
    for (const [site, path] of paths) {
      const room = limits[site]! - loads[site]!
      if (room > rounding) {
        const movables = path.map((hop) => movable[hop.from]!.get(hop.demand)!)
        const load = Math.min(room, loads[from]! - limits[from]!, ...movables)
        for (const hop of path) {
          add(hop.from, hop.demand, -load)
          add(hop.to, hop.demand, load)
        }
        return undefined
      }
      for (const [demand, load] of movable[site]!) {
        if (load <= rounding) continue
        for (const to of demand.sites) if (!paths.has(to)) paths.set(to, [...path, { from: site, to, demand }])
      }
    }
    return [...paths.keys()]
  }

  let stuck: (readonly number[])[] = []
  for (const site of limits.keys()) {
    let tried: readonly number[] | undefined
    while (tried === undefined && loads[site]! > limits[site]! + rounding) tried = relieve(site)
    if (tried === undefined) continue
    const touching = stuck.filter((sites) => sites.some((site) => tried.includes(site)))
    stuck = [...stuck.filter((sites) => !touching.includes(sites)), [...new Set([...tried, ...touching.flat()])]]
  }
  const sum = (sites: readonly number[], of: readonly number[]): number =>
    sites.reduce((all, site) => all + of[site]!, 0)
  return { loads, bottlenecks: stuck.map((sites) => ({ sites, load: sum(sites, loads), limit: sum(sites, limits) })) }
}

interface Hop {
  readonly from: number
  readonly to: number
  readonly demand: LoadDemand
}

const ROUNDING = 1e-12

/** The largest factor by which all demands can grow before a site is over its limit. */
export function findHeadroom(limits: readonly number[], demands: readonly LoadDemand[]): number {
  const limitOf = ({ sites }: LoadDemand): number => sites.reduce((sum, site) => sum + limits[site]!, 0)
  const placed = demands.filter(({ sites, load }) => sites.length > 0 && load > 0)
  let factor = placed.reduce((min, demand) => Math.min(min, limitOf(demand) / demand.load), Number.POSITIVE_INFINITY)
  while (Number.isFinite(factor)) {
    const scaled = placed.map(({ sites, load }) => ({ sites, load: load * factor }))
    const [bottleneck] = fillSites(limits, scaled).bottlenecks
    if (bottleneck === undefined) break
    factor *= bottleneck.limit / bottleneck.load
  }
  return factor
}

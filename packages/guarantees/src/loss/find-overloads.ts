import type { Site } from '@windrose/config'
import { fillSites, type LoadDemand } from './fill-sites.ts'
import { bestLeft, type Flow } from './flows.ts'

/** Sites that get more load than they hold together. */
export interface Overload {
  readonly sites: readonly string[]
  readonly load: number
  readonly limit: number
  readonly unit: string
  /** The flows that can go nowhere else. */
  readonly flows: readonly Flow[]
}

/**
 * Finds the sites that are over their limits when some sites are lost. Load that has to move is put wherever its clients may go,
 * so an overload is certain. Load that reaches a site with another unit counts as absorbed.
 */
export function findOverloads(flows: readonly Flow[], sites: readonly Site[], lost: readonly number[]): Overload[] {
  const limits = [...siteLoadLimits(sites), Number.POSITIVE_INFINITY]
  const demands = flows.map((flow): LoadDemand => {
    const open = openTo(flow, lost).map((site) => (sites[site]!.capacity?.unit === flow.unit ? site : sites.length))
    return { load: flow.load, sites: [...new Set(open)] }
  })
  return fillSites(limits, demands).bottlenecks.map(({ sites: full, load, limit }) => ({
    sites: full.map((site) => sites[site]!.name).sort(),
    load,
    limit,
    unit: sites[full[0]!]!.capacity!.unit,
    flows: flows.filter(
      (_, i) => demands[i]!.sites.length > 0 && demands[i]!.sites.every((site) => full.includes(site)),
    ),
  }))
}

/**
 * Finds sites that may get too full. Some load that has to move can go only there, or does not spill. Such sites cannot turn it away,
 * and a site's own clients do not make room for it. So they must hold their own load and all moving load that can reach them.
 */
export function findPossibleOverload(
  flows: readonly Flow[],
  sites: readonly Site[],
  lost: readonly number[],
): Overload | undefined {
  const limits = siteLoadLimits(sites)
  const staying = sites.map(() => 0)
  const moving: (readonly [Flow, readonly number[]])[] = []
  const corners = new Map<string, { readonly corner: readonly number[]; readonly unit: string }>()
  for (const flow of flows) {
    const open = openTo(flow, lost)
    if (open[0] === flow.at) {
      staying[flow.at]! += flow.load
      continue
    }
    moving.push([flow, open])
    for (const corner of flow.spillsFreely
      ? flow.choices.map((some) => bestLeft(some, lost))
      : open.map((site) => [site])) {
      corners.set(`${flow.unit} ${corner}`, { corner, unit: flow.unit })
    }
  }
  for (const { corner, unit } of corners.values()) {
    if (corner.length === 0 || corner.some((site) => sites[site]!.capacity?.unit !== unit)) continue
    const coming = moving.flatMap(([flow, open]) =>
      flow.unit === unit && open.some((site) => corner.includes(site)) ? flow : [],
    )
    const load =
      coming.reduce((sum, flow) => sum + flow.load, 0) + corner.reduce((sum, site) => sum + staying[site]!, 0)
    const limit = corner.reduce((sum, site) => sum + limits[site]!, 0)
    if (load > limit) return { sites: corner.map((site) => sites[site]!.name).sort(), load, limit, unit, flows: coming }
  }
  return undefined
}

/** The sites that a flow can go to, first the one where it is. */
function openTo({ at, spills, choices }: Flow, lost: readonly number[]): readonly number[] {
  const best = choices.flatMap((some) => bestLeft(some, lost))
  const stays = !lost.includes(at) && (spills ? best : choices.flat(2)).includes(at)
  return [...new Set(stays ? [at, ...(spills ? best : [])] : best)]
}

/** By site: the load up to which it is filled. */
export function siteLoadLimits(sites: readonly Site[]): readonly number[] {
  return sites.map(({ capacity }) => (capacity ? capacity.value * capacity.maxUtilization : Number.POSITIVE_INFINITY))
}

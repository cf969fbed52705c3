import type { Site } from '@windrose/config'
import type { HealthTable } from '@windrose/steering'
import { printList } from '@windrose/text'
import type { Dependants } from './dependants.ts'
import type { DependencyIndex } from './dependency-index.ts'
import { type Demand, fillSites } from './fill-sites.ts'
import { isHealthy, isTaken, type Loss } from './loss.ts'
import type { PoolLoad } from './measured-load.ts'

/** The sites at which some clients have healthy endpoints: those in service, those on standby, and those of the last resort. */
export type Choices = readonly (readonly number[])[]

/** Measured load, and where it can go. */
export interface Flow {
  load: number
  readonly unit: string
  /** The site where it is now; -1 if it has no pool there any more. */
  readonly at: number
  /** Whether it leaves a site that is full. */
  readonly spills: boolean
  /** Whether all of it does, and for any other site of its choice. */
  readonly spillsFreely: boolean
  /** Of all clients that it may belong to. */
  readonly choices: readonly Choices[]
  readonly users: (readonly Dependants[])[]
}

/** Sites that get more load than they hold together. */
export interface Overload {
  readonly sites: readonly string[]
  readonly load: number
  readonly limit: number
  readonly unit: string
  /** The flows that can go nowhere else. */
  readonly flows: readonly Flow[]
}

/** Answers are counted by pool, so the load of a pool may belong to any clients that can get it. Pools that are alike make one flow. */
export function listFlows(index: DependencyIndex, loads: readonly PoolLoad[], health: HealthTable, loss: Loss): Flow[] {
  const known = new Map<Dependants, { readonly key: string; readonly choices: Choices }>()
  const read = (dependants: Dependants): { readonly key: string; readonly choices: Choices } => {
    if (!known.has(dependants)) {
      const choices = choicesOf(dependants, health, loss)
      known.set(dependants, { key: choices.join(';'), choices })
    }
    return known.get(dependants)!
  }
  const flows = new Map<string, Flow>()
  for (const { service, site, load, unit } of loads) {
    // A plan may take a pool away that has load now.
    const {
      site: at = -1,
      spills = true,
      spillsFreely = true,
      users = index.byService.get(service) ?? [],
    } = index.pools.get(service)?.get(site) ?? {}
    const key = users.reduce((text, one) => `${text}/${read(one).key}`, `${unit} ${at} ${spills} ${spillsFreely}`)
    if (!flows.has(key))
      flows.set(key, {
        load: 0,
        unit,
        at,
        spills,
        spillsFreely,
        choices: users.map((one) => read(one).choices),
        users: [],
      })
    flows.get(key)!.load += load
    flows.get(key)!.users.push(users)
  }
  return [...flows.values()]
}

export function choicesOf({ pools, families }: Dependants, { cells }: HealthTable, loss: Loss): Choices {
  const tiers: number[][] = [[], [], []]
  for (const reached of pools) {
    const { site } = reached.pool
    for (const { index, standby } of reached[families[0]!]) {
      if (!isHealthy(cells[index]!) || isTaken(loss, site, index)) continue
      const tier = tiers[reached.isLastResort ? 2 : standby ? 1 : 0]!
      if (!tier.includes(site)) tier.push(site)
      if (!standby) break
    }
  }
  return tiers
}

/** The sites that serve these clients when some are lost. */
export function bestLeft(choices: Choices, lost: readonly number[]): readonly number[] {
  return choices.map((tier) => tier.filter((site) => !lost.includes(site))).find(({ length }) => length > 0) ?? []
}

/**
 * Finds the sites that are over their limits when some sites are lost. Load that has to move is put wherever its clients may go,
 * so an overload is certain. Load that reaches a site with another unit counts as absorbed.
 */
export function findOverloads(flows: readonly Flow[], sites: readonly Site[], lost: readonly number[]): Overload[] {
  const limits = [...limitsOf(sites), Number.POSITIVE_INFINITY]
  const demands = flows.map((flow): Demand => {
    const open = openTo(flow, lost).map((site) => (sites[site]!.capacity?.unit === flow.unit ? site : sites.length))
    return { load: flow.load, sites: [...new Set(open)] }
  })
  return fillSites(limits, demands).bottlenecks.map(({ sites: full, load, limit }) => ({
    sites: full.map((site) => sites[site]!.name).sort(),
    load,
    limit,
    unit: sites[full[0]!]!.capacity!.unit,
    flows: flows.filter((_, i) => demands[i]!.sites.length > 0 && demands[i]!.sites.every((one) => full.includes(one))),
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
  const limits = limitsOf(sites)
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
export function limitsOf(sites: readonly Site[]): readonly number[] {
  return sites.map(({ capacity }) => (capacity ? capacity.value * capacity.maxUtilization : Number.POSITIVE_INFINITY))
}

/** `iad lacks room: its load would be 4000 of 3200 queries`. */
export function printOverload({ sites, load, limit, unit }: Omit<Overload, 'flows'>): string {
  const lacks = sites.length === 1 ? 'lacks room: its' : 'lack room: their'
  return `${printList(sites, 5)} ${lacks} load would be ${printUse(load, limit, unit)}`
}

/** `iad may lack room: its load could reach 4000 of 3200 queries; ...`. */
export function printPossibleOverload({ sites, load, limit, unit }: Overload): string {
  const reach = `${sites.length === 1 ? 'its' : 'their'} load could reach ${printUse(load, limit, unit)}`
  return `${printList(sites, 5)} may lack room: ${reach}; "windrose drill --dry-run" says where clients go`
}

/** `4200 of 4000 queries`. */
export function printUse(load: number, limit: number, unit: string): string {
  return `${Number(load.toFixed(2))} of ${Number(limit.toFixed(2))} ${unit}`
}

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
  return fillWith(flows, sites, (flow) => openTo(flow, lost))
}

/**
 * Finds a site that may get too full, depending on which clients the load belongs to and on where their policy sends them. Only a
 * count of the clients can tell.
 */
export function findPossibleOverload(
  flows: readonly Flow[],
  sites: readonly Site[],
  lost: readonly number[],
): Overload | undefined {
  const known = new Map(flows.map((flow) => [flow, openTo(flow, lost)]))
  const unsure = new Map(
    flows.flatMap((flow) => {
      const open = known.get(flow)!
      const each = flow.choices.map((some) => bestLeft(some, lost)).sort((a, b) => a.length - b.length)
      return open.length > 1 && (!flow.spillsFreely || each[0]!.length < open.length) ? [[flow, each]] : []
    }),
  )
  const [limits, reaching] = [limitsOf(sites), sites.map(() => 0)]
  for (const [{ load }, open] of known) for (const site of open) reaching[site]! += load
  const isTight = (site: number): boolean => reaching[site]! > limits[site]!
  if (![...unsure.values()].flat(2).some(isTight)) return undefined
  // Each tight site in turn gets all load that has to move and can reach it.
  const moving = [...unsure].flatMap(([flow, each]) => (known.get(flow)![0] === flow.at ? [] : each.flat()))
  for (const site of moving.some(isTight) ? new Set(moving.filter(isTight)) : [-1]) {
    const [overload] = fillWith(flows, sites, (flow) => {
      const open = known.get(flow)!
      const stays = open[0] === flow.at
      const narrowest = unsure.get(flow)?.find((some) => some.includes(stays ? flow.at : site))
      if (narrowest === undefined) return open
      return flow.spillsFreely ? narrowest : [stays ? flow.at : site]
    })
    if (overload !== undefined) return overload
  }
  return undefined
}

/** The sites that a flow can go to, first the one where it is. */
function openTo({ at, spills, choices }: Flow, lost: readonly number[]): readonly number[] {
  const best = choices.flatMap((some) => bestLeft(some, lost))
  const stays = !lost.includes(at) && (spills ? best : choices.flat(2)).includes(at)
  return [...new Set(stays ? [at, ...(spills ? best : [])] : best)]
}

function fillWith(
  flows: readonly Flow[],
  sites: readonly Site[],
  openTo: (flow: Flow) => readonly number[],
): Overload[] {
  const limits = [...limitsOf(sites), Number.POSITIVE_INFINITY]
  const demands = flows.map((flow): Demand => {
    const open = openTo(flow).map((site) => (sites[site]!.capacity?.unit === flow.unit ? site : sites.length))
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

import type { Site } from '@windrose/config'
import type { HealthTable, Pool } from '@windrose/steering'
import { printList } from '@windrose/text'
import { treeOf } from '../pools.ts'
import { type Dependants, groupByService } from './dependants.ts'
import { type Demand, fillSites } from './fill-sites.ts'
import { isHealthy, isTaken, type Loss } from './loss.ts'
import { divideLoads, type MeasuredLoads } from './measured-load.ts'

/** Measured load, and where it can go. Sites are indexes. */
export interface Flow {
  load: number
  readonly unit: string
  /** Where it is now; -1 if that site is gone. */
  readonly at: number
  /** Whether it leaves a site that is full. */
  readonly spills: boolean
  /** For each group of its clients, the sites with healthy endpoints: those in service, on standby, and of the last resort. */
  readonly choices: readonly (readonly (readonly number[])[])[]
  /** The indexes of the services that it may belong to. */
  readonly services: Set<number>
}

/** Sites that get more load than they hold together. */
export interface Overload {
  readonly sites: readonly string[]
  readonly load: number
  readonly limit: number
  readonly unit: string
  /** The indexes of the services with clients that can go nowhere else. */
  readonly services: ReadonlySet<number>
}

/** Answers are counted by pool, so the load of a pool may belong to any clients that can get it. */
export function listFlows(
  all: readonly Dependants[],
  sites: readonly Site[],
  { health, measured }: { readonly health: HealthTable; readonly measured: MeasuredLoads },
  loss: Loss,
): readonly Flow[] {
  const users = listUsers(all)
  // A plan may take a pool away that has load now.
  const byName = groupByService(all)
  for (const { service, site, answers } of measured.answers) {
    const key = `${service} ${site}`
    if (answers > 0 && !users.has(key)) users.set(key, { service, site, dependants: new Set(byName.get(service)) })
  }
  const choices = new Map(all.map((one) => [one, choicesOf(one, health, loss)]))
  const indexes = new Map(sites.map(({ name }, index) => [name, index]))
  const pools = [...users.values()]
  const flows = new Map<string, Flow>()
  for (const [i, { site, load, unit }] of divideLoads(measured, pools).entries()) {
    const dependants = [...pools[i]!.dependants]
    const shape = {
      unit,
      at: indexes.get(site) ?? -1,
      spills: dependants.some(({ service }) => treeOf(service).some(({ capacity }) => capacity === true)),
      choices: dependants.map((one) => choices.get(one)!),
    }
    const key = `${unit} ${shape.at} ${shape.spills} ${shape.choices.map((tiers) => tiers.join(';')).join('/')}`
    const flow = flows.get(key) ?? { ...shape, load: 0, services: new Set() }
    flows.set(key, flow)
    flow.load += load
    for (const { service } of dependants) flow.services.add(service.index)
  }
  return [...flows.values()]
}

/** The clients that can get each pool, by `SERVICE SITE`. */
export function listUsers(all: readonly Dependants[]): Map<string, PoolUsers> {
  const users = new Map<string, PoolUsers>()
  for (const one of all) {
    for (const { pool } of one.pools) {
      if (pool.endpoints.length === 0) continue
      const [service, site] = [ownerOf(pool), pool.siteName]
      const key = `${service} ${site}`
      if (!users.has(key)) users.set(key, { service, site, dependants: new Set() })
      users.get(key)!.dependants.add(one)
    }
  }
  return users
}

interface PoolUsers {
  readonly service: string
  readonly site: string
  readonly dependants: Set<Dependants>
}

/** The service in whose `pools` it is written. */
export function ownerOf({ endpoints: [first] }: Pool): string {
  return first?.id.slice(0, first.id.indexOf('/')) ?? ''
}

export function choicesOf(
  { pools, families }: Dependants,
  { cells }: HealthTable,
  loss: Loss,
): Flow['choices'][number] {
  const tiers = [new Set<number>(), new Set<number>(), new Set<number>()] as const
  for (const { pool, isLastResort, [families[0]!]: candidates } of pools) {
    for (const { index, standby } of candidates) {
      if (!isHealthy(cells[index]!) || isTaken(loss, pool.site, index)) continue
      tiers[isLastResort ? 2 : standby ? 1 : 0].add(pool.site)
      if (!standby) break
    }
  }
  return tiers.map((sites) => [...sites])
}

/**
 * Finds the sites that are over their limits when some sites are lost. Load that has to move is put wherever its clients may go,
 * so an overload is certain. Load that reaches a site with another unit counts as absorbed.
 */
export function findOverloads(flows: readonly Flow[], sites: readonly Site[], lost: readonly number[]): Overload[] {
  const limits = [...limitsOf(sites), Number.POSITIVE_INFINITY]
  const demands = flows.map(({ load, unit, at, spills, choices }): Demand => {
    const left = choices.map((tiers) => tiers.map((tier) => tier.filter((site) => !lost.includes(site))))
    const best = left.flatMap((tiers) => tiers.find(({ length }) => length > 0) ?? [])
    const stays = (spills ? best : left.flat(2)).includes(at)
    const open = stays ? [at, ...(spills ? best : [])] : best
    return {
      load,
      sites: [...new Set(open.map((site) => (sites[site]!.capacity?.unit === unit ? site : sites.length)))],
    }
  })
  return fillSites(limits, demands).bottlenecks.map(({ sites: full, load, limit }) => {
    const caught = flows.filter(
      (_, i) => demands[i]!.sites.length > 0 && demands[i]!.sites.every((one) => full.includes(one)),
    )
    return {
      sites: full.map((site) => sites[site]!.name).sort(),
      load,
      limit,
      unit: sites[full[0]!]!.capacity!.unit,
      services: new Set(caught.flatMap(({ services }) => [...services])),
    }
  })
}

/** By site: the load up to which it is filled. */
export function limitsOf(sites: readonly Site[]): readonly number[] {
  return sites.map(({ capacity }) => (capacity ? capacity.value * capacity.maxUtilization : Number.POSITIVE_INFINITY))
}

/** `iad lacks room: its load would be 4000 of 3200 queries`. */
export function printOverload({ sites, load, limit, unit }: Omit<Overload, 'services'>): string {
  const lacks = sites.length === 1 ? 'lacks room: its' : 'lack room: their'
  return `${printList(sites, 5)} ${lacks} load would be ${printUse(load, limit, unit)}`
}

/** `4200 of 4000 queries`. */
export function printUse(load: number, limit: number, unit: string): string {
  return `${Number(load.toFixed(2))} of ${Number(limit.toFixed(2))} ${unit}`
}

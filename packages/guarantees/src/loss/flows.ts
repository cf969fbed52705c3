import type { HealthTable } from '@windrose/steering'
import { healthOf, isHealthy, takesLoad } from '@windrose/steering'
import type { Dependants } from './dependants.ts'
import type { DependencyIndex } from './dependency-index.ts'
import { isLostIn, type Loss } from './loss.ts'
import type { PoolLoad } from './measured-load.ts'

/** The sites at which some clients have healthy endpoints: in service, on standby, in a pool that flaps, and of the last resort. */
export type SiteChoices = readonly (readonly number[])[]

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
  /** The site choices of all clients that this load may belong to. */
  readonly choices: readonly SiteChoices[]
  readonly users: (readonly Dependants[])[]
}

/**
 * Turns the measured load of pools into flows. Answers are counted by pool, so the load of a pool may belong to any clients that can get
 * it. Pools that are alike make one flow.
 */
export function listFlows(index: DependencyIndex, loads: readonly PoolLoad[], health: HealthTable, loss: Loss): Flow[] {
  const known = new Map<Dependants, { readonly key: string; readonly choices: SiteChoices }>()
  const read = (dependants: Dependants): { readonly key: string; readonly choices: SiteChoices } => {
    if (!known.has(dependants)) {
      const choices = findSiteChoices(dependants, health, loss)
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
    const key = users.reduce((text, user) => `${text}/${read(user).key}`, `${unit} ${at} ${spills} ${spillsFreely}`)
    flows.getOrInsertComputed(key, () => ({
      load: 0,
      unit,
      at,
      spills,
      spillsFreely,
      choices: users.map((user) => read(user).choices),
      users: [],
    })).load += load
    flows.get(key)!.users.push(users)
  }
  return [...flows.values()]
}

/** The sites at which these clients have healthy endpoints after a loss, in tiers of preference. */
export function findSiteChoices({ pools, families }: Dependants, health: HealthTable, loss: Loss): SiteChoices {
  const tiers: number[][] = [[], [], [], []]
  for (const reached of pools) {
    const { site } = reached.pool
    for (const { index, standby } of reached[families[0]!]) {
      if (!isHealthy(healthOf(health, index)) || isLostIn(loss, site, index)) continue
      const tier = tiers[reached.isLastResort ? 3 : !takesLoad(healthOf(health, index)) ? 2 : standby ? 1 : 0]!
      if (!tier.includes(site)) tier.push(site)
      if (tier === tiers[0]) break
    }
  }
  return tiers
}

/** The sites that serve these clients when some are lost. */
export function bestLeft(choices: SiteChoices, lost: readonly number[]): readonly number[] {
  return choices.map((tier) => tier.filter((site) => !lost.includes(site))).find(({ length }) => length > 0) ?? []
}

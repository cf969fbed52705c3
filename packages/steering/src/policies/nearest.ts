import type { ClientClass } from '../client-map.ts'
import type { PoolState } from '../health/pool-state.ts'
import type { Step } from '../service.ts'
import type { StepRule, Tier } from './tier.ts'

/**
 * Nearest: one tier for each pool, in the site order of the client's class.
 *
 * Distances are not known here: the client map was compiled from them, and the class has the result. A client that could not be
 * placed gets the configuration's order: it is never placed at 0 degrees, 0 degrees.
 *
 * Neighbours share a tier. They are the same for all clients, so they add no class and change no scope. A client in `geo.networks`
 * keeps the order that is written there.
 */
export const nearest: StepRule<Extract<Step, { kind: 'nearest' }>> = {
  readsClient: true,
  split(tier, { neighbours }, { client }) {
    const ordered = bySites(tier, client)
    return neighbours === undefined || client.rule >= 0 ? ordered : joinNeighbours(ordered, neighbours)
  },
}

/** Moves each pool into the tier of its first neighbour. */
function joinNeighbours(ordered: readonly Tier[], neighbours: readonly (readonly number[])[]): readonly Tier[] {
  const tiers = new Map<object, PoolState[]>()
  for (const alone of ordered) {
    const state = alone[0]!
    const group = neighbours.find((sites) => sites.includes(state.pool.site)) ?? state
    tiers.getOrInsert(group, []).push(state)
  }
  return tiers
    .values()
    .map((tier) => tier.sort((a, b) => a.position - b.position))
    .toArray()
}

/** One tier for each pool, in the order of the class; pools at sites that it lacks follow in the configuration's order. */
export function bySites(tier: Tier, client: ClientClass): readonly Tier[] {
  const sites = client.sites.concat(client.others ?? [])
  const rank = (site: number): number => {
    const listed = sites.indexOf(site)
    return listed < 0 ? sites.length + siteOrder(site) : listed
  }
  return tier
    .map((state) => ({ state, place: rank(state.pool.site) }))
    .sort((a, b) => a.place - b.place)
    .map(({ state }) => [state])
}

/** The rank of a site in the configuration's order. Nested services without a site come after all that have one, in file order. */
function siteOrder(site: number): number {
  return site < 0 ? 2 ** 32 : site
}

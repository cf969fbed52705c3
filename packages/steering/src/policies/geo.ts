import { type ClientClass, DEFAULT_AREA } from '../client-map.ts'
import type { PoolState } from '../health/pool-state.ts'
import type { GeoArea, Step } from '../service.ts'
import { bySites } from './nearest.ts'
import { byGroups, type StepRule } from './tier.ts'

type GeoStep = Extract<Step, { kind: 'geo' }>

/**
 * By area: first the pools that the client's area lists, in its order, then all others in one tier, which the next step may
 * split. With a fence there are no others: clients only ever get the pools that the area lists.
 *
 * The client's area was found when the client map was compiled: the most specific one that the step has (prefix, ASN, city,
 * subdivision, country, continent), as in gdnsd and Amazon Route 53. A client in none of them is in the area `default`. A client
 * in `geo.networks` gets the sites written there instead, but never leaves a fence.
 */
export const geo: StepRule<GeoStep> = {
  readsClient: true,
  split(tier, step, { client }) {
    const area = clientAreaIn(step, client)
    const isListed = ({ position }: PoolState) => area.tiers.some((group) => group.includes(position))
    if (client.rule >= 0) {
      const isFenced = area.isClosed ?? (area.fence && !getsNothing(area))
      return bySites(isFenced ? tier.filter(isListed) : tier, client)
    }
    const { listed, rest } = byGroups(tier, area.tiers)
    return [...listed, area.fence ? [] : rest].filter((group) => group.length > 0)
  },
}

/** Whether an area is written as `nodata`: a fence without pools. */
export function getsNothing({ fence, tiers }: GeoArea): boolean {
  return fence && tiers.length === 0
}

/** The client's area in a step. If the client's class was made for fewer areas, it is the default one. */
export function clientAreaIn(step: GeoStep, client: ClientClass): GeoArea {
  return step.areas[client.areas[step.table] ?? DEFAULT_AREA] ?? step.areas[DEFAULT_AREA]!
}

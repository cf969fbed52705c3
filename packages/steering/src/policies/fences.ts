import type { ClientClass } from '../client-map.ts'
import type { HealthTable } from '../health-table.ts'
import { emptyState } from '../pools/pool-state.ts'
import { allSteps, type Pool, type Service } from '../service.ts'
import { getsNothing } from './geo.ts'
import { splitTiers } from './tiers.ts'

/** The areas whose clients never get other pools than these. Areas that get nothing are left out. */
export function listFences({ steps, pools }: Pick<Service, 'steps' | 'pools'>): readonly Fence[] {
  return allSteps(steps).flatMap((step) =>
    step.kind === 'geo'
      ? step.areas
          .filter((area) => area.fence && !getsNothing(area))
          .map(({ label, tiers }) => ({ label, pools: tiers.flat().map((position) => pools[position]!) }))
      : [],
  )
}

export interface Fence {
  readonly label: string
  readonly pools: readonly Pool[]
}

/**
 * The pools that a client can ever get, by their positions, and the areas whose fences keep it from others. Health, load and round
 * trips only choose among these pools.
 */
export function reachPools(
  { steps, pools }: Pick<Service, 'steps' | 'pools'>,
  client: ClientClass,
): { readonly positions: readonly number[]; readonly fences: readonly string[] } {
  const states = pools.flatMap((pool, position) => (pool.nested?.weight === 0 ? [] : emptyState(pool, position)))
  const { tiers, areas } = splitTiers(steps, states, { client, health: NO_HEALTH })
  const positions = tiers.flatMap((tier) => tier.map(({ position }) => position)).sort((a, b) => a - b)
  const fences = areas.flatMap(({ fence, label }) => (fence ? label : []))
  const lastResort = fences.length > 0 ? -1 : pools.findIndex(({ isLastResort }) => isLastResort)
  return { positions: lastResort < 0 ? positions : [...positions, lastResort], fences }
}

const NO_HEALTH: HealthTable = {
  cells: new Uint32Array(0),
  endpoints: 0,
  changesAt: new Float64Array(0),
  roundTrips: new Uint32Array(0),
  vantages: [],
}

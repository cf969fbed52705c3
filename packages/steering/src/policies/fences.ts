import type { ClientClass } from '../client-map.ts'
import { createHealthTable } from '../health/health-table.ts'
import { emptyState } from '../health/pool-state.ts'
import type { Pool, Service } from '../service.ts'
import { splitTiers } from './tiers.ts'

/** The pools that a client can ever get, by their positions. */
export interface PoolReach {
  readonly positions: readonly number[]
  /** The areas whose fences keep the client from other pools. */
  readonly fences: readonly string[]
  /** Whether one answer may have addresses of several pools. */
  readonly mixesPools: boolean
}

/** The pools that a client can ever get. Health, load and round trips only choose among them. */
export function reachPools({ steps, pools, answers, minAnswers }: Service, client: ClientClass): PoolReach {
  const states = pools.flatMap((pool, position) => (pool.nested?.weight === 0 ? [] : emptyState(pool, position)))
  const { tiers, areas, readsVerdicts } = splitTiers(steps, states, { client, health: NO_HEALTH })
  const positions = tiers.flatMap((tier) => tier.map(({ position }) => position)).sort((a, b) => a - b)
  const fences = areas.flatMap(({ fence, label }) => (fence ? label : []))
  const lastResort = fences.length > 0 ? -1 : pools.findIndex(({ isLastResort }) => isLastResort)
  const hasTies = readsVerdicts || minAnswers > 1 || tiers.length < positions.length
  const mixesPools = answers > 1 && positions.length > 1 && hasTies
  return { positions: lastResort < 0 ? positions : [...positions, lastResort], fences, mixesPools }
}

/** The pools that a client gets only after the one at `position`. There are none if a fence keeps the client from that one. */
export function poolsAfter({ steps, pools }: Service, client: ClientClass, position: number): readonly Pool[] {
  const states = pools.map((pool, i) => emptyState(pool, i))
  const { tiers } = splitTiers(steps, states, { client, health: NO_HEALTH })
  const own = tiers.findIndex((tier) => tier.some((state) => state.position === position))
  return own < 0 ? [] : tiers.slice(own + 1).flatMap((tier) => tier.map(({ pool }) => pool))
}

const NO_HEALTH = createHealthTable(0)

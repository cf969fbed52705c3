import type { ClientClass } from '../client-map.ts'
import type { HealthTable } from '../health/health-table.ts'
import type { PoolState } from '../health/pool-state.ts'

/** Pools that are equally preferred, in the order of the file. A policy makes a list of tiers, most preferred first. */
export type Tier = readonly PoolState[]

/** What a step may use besides the pools. */
export interface StepContext {
  readonly client: ClientClass
  readonly health: HealthTable
}

/** What one kind of step does: it splits a tier into tiers, most preferred first. It drops pools only behind a fence. */
export interface StepRule<S> {
  split(tier: Tier, step: S, circumstances: StepContext): readonly Tier[]
  /** Whether the order of the new tiers depends on the client. */
  readonly readsClient: boolean
}

/** The pools of a tier in each group of positions, and those in none. No position is in two groups. */
export function byGroups(tier: Tier, groups: readonly (readonly number[])[]): { listed: readonly Tier[]; rest: Tier } {
  const listed = groups.map((): PoolState[] => [])
  const groupAt: PoolState[][] = []
  for (const [i, group] of groups.entries()) for (const position of group) groupAt[position] = listed[i]!
  const rest: PoolState[] = []
  for (const state of tier) (groupAt[state.position] ?? rest).push(state)
  return { listed, rest }
}

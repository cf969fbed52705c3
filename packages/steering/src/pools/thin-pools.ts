import type { Choice } from '../answers/choice.ts'
import { isTooFew, type PoolState, weighPool } from '../health/pool-state.ts'
import { mayServeTogether } from '../policies/share-clients.ts'
import type { StepContext, Tier } from '../policies/tier.ts'
import type { Tiers } from '../policies/tiers.ts'
import type { Family, Service } from '../service.ts'

/** The pools of one tier that are below `panic`, and keep some of their clients. */
export interface ThinPools {
  readonly states: readonly PoolState[]
  /** Of the clients that reach the tier: the part for which these pools count as healthy. Above 0, and at most 1. */
  readonly share: number
  /** The positions of those that are below `panic`, by family. */
  readonly positions: Readonly<Record<Family, readonly number[]>>
}

/** A choice that has passed over every pool below `panic`, and what it was made from. */
export interface PassedOver extends StepContext {
  readonly service: Service
  readonly family: Family
  readonly plan: Tiers
  readonly choice: Choice
  /** The pools of the serving tier that were not avoided for their IPv6. */
  readonly serving: Tier
  /** The IPv6 pools for which a site is avoided, if one site serves both families. */
  readonly failing: readonly PoolState[]
}

/** The shared empty list of thin pools. */
export const NO_THIN_POOLS: readonly ThinPools[] = []

/**
 * The pools that keep a share of their clients, most preferred first: those that may serve at the same time as a pool that takes the
 * others. If no pool has enough endpoints up, no client moves, and there is nothing to share.
 */
export function findThinPools(passed: PassedOver): readonly ThinPools[] {
  const { service, family, plan, choice, serving, failing } = passed
  if (choice.basis !== 'up' || service.movesAllBelowPanic) return NO_THIN_POOLS
  const ipv6Of = ({ position }: PoolState): PoolState | undefined =>
    failing.find((state) => state.position === position)
  const shareOf = (state: PoolState): number =>
    Math.min(carriedShare(state, service), carriedShare(ipv6Of(state) ?? state, service))
  const takers = serving.filter(({ condition }) => condition === 'ok')
  const keeps = (state: PoolState): boolean =>
    !takers.includes(state) &&
    (ipv6Of(state) ?? state).condition === 'panic' &&
    shareOf(state) > 0 &&
    takers.some(({ position }) =>
      plan.steps.every((step) => mayServeTogether(step, [state.position, position], passed)),
    )
  const found: ThinPools[] = []
  for (let tier = 0; tier <= choice.tier; tier++) {
    const states = plan.tiers[tier]!.filter(keeps)
    if (states.length === 0) continue
    // Beside a healthy pool, each endpoint gets clients by its own weight, so the failed ones have taken their share with them.
    const isByWeight = (state: PoolState): boolean =>
      state.nested === undefined &&
      state.inService.up.every(({ group }) => group === undefined) &&
      shareOf(state) === carriedShare(state, service)
    const share = tier === choice.tier && states.every(isByWeight) ? 1 : meanShare(states, shareOf)
    const positions = {
      ipv4: [],
      ipv6: states.flatMap((state) => ipv6Of(state)?.position ?? []),
      [family]: states.map(({ position }) => position),
    }
    found.push({ states, share, positions })
  }
  return found
}

/** The share of its clients that a tier can carry, if none of its pools has enough endpoints up. */
export function carriedByTier(tier: Tier, service: Service): number {
  const states = tier.filter(({ condition }) => condition === 'panic')
  if (states.length === 0 || service.movesAllBelowPanic) return 0
  return meanShare(states, (state) => carriedShare(state, service))
}

/**
 * The share of its clients that a pool can carry. `panic` says how much of a pool can carry all its clients, so less of it carries as much
 * less. This is the overprovisioning factor of Envoy's priority levels. A pool below its `minHealthy` carries none.
 */
function carriedShare(state: PoolState, { panic }: Service): number {
  const { condition, nested, pool, healthy, inService } = state
  if (condition !== 'panic') return condition === 'ok' ? 1 : 0
  if (nested !== undefined) return nested.decision.carries ?? 0
  if (isTooFew(pool, healthy) || inService.up.length === 0) return 0
  const { alive, whole } = weighPool(inService)
  return alive / (panic * whole)
}

/** The weighted mean of a share over some pools. Each pool counts with the weight that it has while all is up. */
function meanShare(states: readonly PoolState[], shareOf: (state: PoolState) => number): number {
  const weigh = ({ nested, inService }: PoolState): number => nested?.weight ?? weighPool(inService).whole
  const carried = states.reduce((sum, state) => sum + weigh(state) * shareOf(state), 0)
  return carried / states.reduce((sum, state) => sum + weigh(state), 0)
}

import type { DrawKind, Pool, Service, Step } from '@windrose/steering'

/** Pools that some client may find equally good, and how an answer is drawn from them. */
export interface PossibleTier {
  readonly pools: readonly Pool[]
  readonly draw: DrawKind
}

/**
 * The tiers that a policy can make, for any client. `latency` can join any pools, so it splits none here. `onNearest` gets each tier
 * that a step `nearest` splits, with the neighbours that it keeps together.
 */
export function possibleTiers(
  { pools, steps: policy }: Service,
  onNearest?: (tier: readonly Pool[], neighbours: readonly Indexes[]) => void,
): readonly PossibleTier[] {
  const all = pools.flatMap(({ isLastResort }, pool) => (isLastResort ? [] : pool))
  const unlisted = (groups: readonly Indexes[]): Indexes => all.filter((pool) => !groups.flat().includes(pool))
  const found = new Map<string, PossibleTier>()
  const follow = (tiers: readonly Indexes[], [step, ...following]: readonly Step[], draw: DrawKind): void => {
    const split = (groups: readonly Indexes[]): readonly Indexes[] =>
      tiers
        .flatMap((tier) => groups.map((group) => group.filter((pool) => tier.includes(pool))))
        .filter((tier) => tier.length > 0)
    if (step === undefined) {
      for (const tier of tiers) found.set(`${draw} ${tier}`, { pools: tier.map((pool) => pools[pool]!), draw })
    } else if (step.kind === 'nearest') {
      const { neighbours = [] } = step
      for (const tier of tiers)
        onNearest?.(
          tier.map((pool) => pools[pool]!),
          neighbours,
        )
      const joined = neighbours.map((sites) => all.filter((pool) => sites.includes(pools[pool]!.site)))
      follow(split([...joined, ...unlisted(joined).map((pool) => [pool])]), following, draw)
    } else if (step.kind === 'failover') {
      follow(split([...step.tiers, ...unlisted(step.tiers).map((pool) => [pool])]), following, draw)
    } else if (step.kind === 'geo') {
      for (const { tiers: listed, fence, steps } of step.areas)
        follow(split(fence ? listed : [...listed, unlisted(listed)]), steps ?? following, draw)
    } else follow(tiers, following, step.kind === 'latency' ? draw : step.kind)
  }
  follow([all], policy, 'weighted')
  return [...found.values()]
}

type Indexes = readonly number[]

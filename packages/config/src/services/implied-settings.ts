import { type Endpoint, type Family, losesWeights, type Pool, type Service } from '@windrose/steering'
import { type PossibleTier, possibleTiers } from './possible-tiers.ts'

/**
 * The service with the settings that follow from its endpoints. Sources change those, so call it for each new list, after the
 * nested services.
 */
export function withImpliedSettings(service: Service): Service {
  const { implied, pools } = service
  if (implied === undefined) return service
  const whole = { ...service, answers: Number.POSITIVE_INFINITY }
  const isSplit =
    pools.some((pool) => poolHasFamily(pool, 'ipv4')) &&
    pools.some((pool) => poolHasFamily(pool, 'ipv6')) &&
    !pools.some((pool) => poolHasFamily(pool, 'ipv4') && poolHasFamily(pool, 'ipv6'))
  return {
    ...service,
    ...(implied.answers && { answers: findOrderedTier(whole) === undefined ? whole.answers : 1 }),
    ...(implied.missingFamily && { missingFamily: isSplit ? 'next_site' : 'same_site' }),
  }
}

/** Whether a pool, or the service nested in it, can ever answer a family. */
export function poolHasFamily({ endpoints, nested }: Pool, family: Family): boolean {
  if (nested !== undefined) return nested.weight > 0 && nested.service.pools.some((pool) => poolHasFamily(pool, family))
  return endpoints.some(({ kind, weight }) => weight > 0 && (kind === family || kind === 'name'))
}

/** Pools that serve together, and whose weights decide only which address is first in an answer. */
export interface OrderedTier {
  readonly tier: PossibleTier
  /** Addresses in an answer. */
  readonly size: number
  readonly heaviest: Endpoint
}

/** Finds a tier whose weights only order an answer. Resolvers shuffle an answer, so those weights are lost. */
export function findOrderedTier(service: Service): OrderedTier | undefined {
  const weights = new Set(service.pools.flatMap(({ endpoints }) => endpoints.map(({ weight }) => weight)))
  if (weights.size < 2) return undefined
  return possibleTiers(service)
    .flatMap((tier) => (['ipv4', 'ipv6'] as const).map((family) => findOrdered(service, tier, family)))
    .find((found) => found !== undefined)
}

function findOrdered({ answers }: Service, tier: PossibleTier, family: Family): OrderedTier | undefined {
  if (tier.draw === 'round_robin') return undefined
  const serving = tier.pools
    .flatMap(({ endpoints }) => endpoints)
    .filter((endpoint) => endpoint.weight > 0 && !endpoint.standby)
  // If a name is among them, every answer has one endpoint.
  if (serving.some(({ kind }) => kind === 'name')) return undefined
  const own = serving.filter(({ kind }) => kind === family)
  // With `distinct_by`, a group chooses one of its members by weight.
  const groups = new Map<number | string, { weight: number; readonly first: Endpoint }>()
  for (const endpoint of own) {
    const key = endpoint.group ?? endpoint.id
    groups.getOrInsertComputed(key, () => ({ weight: 0, first: endpoint })).weight += endpoint.weight
  }
  const weights = groups
    .values()
    .map(({ weight }) => weight)
    .toArray()
  const size = Math.min(tier.draw === 'all' ? Number.POSITIVE_INFINITY : answers, groups.size)
  if (own.every(({ weight }) => weight === own[0]!.weight) || !losesWeights(weights, size)) return undefined
  const { first: heaviest } = groups.values().reduce((most, group) => (group.weight > most.weight ? group : most))
  return { tier, size, heaviest }
}

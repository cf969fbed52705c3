import { allSteps, type Endpoint, type Family, losesWeights, type Service } from '@windrose/steering'
import { type Compilation, reportAtKey } from '../compilation.ts'
import { type PossibleTier, possibleTiers } from '../services/possible-tiers.ts'

/** Warns of weights that decide only which address is first in an answer: resolvers shuffle it, and the weights are lost. */
export function warnOfOrderingWeights(compilation: Compilation, services: readonly Service[]): void {
  for (const service of services) {
    const found = findOrderingWeights(service)
    if (found !== undefined)
      reportAtKey(compilation, { severity: 'warning', path: ['services', service.name, 'policy'], ...found })
  }
}

/** That warning for one service, which may have endpoints of sources. */
export function findOrderingWeights(service: Service): { readonly message: string; readonly hint: string } | undefined {
  const weights = new Set(service.pools.flatMap(({ endpoints }) => endpoints.map(({ weight }) => weight)))
  if (weights.size < 2) return undefined
  const ordered = possibleTiers(service)
    .flatMap((tier) => (['ipv4', 'ipv6'] as const).map((family) => findOrdered(service, tier, family)))
    .find((found) => found !== undefined)
  if (ordered === undefined) return undefined
  const { tier, size, heaviest } = ordered
  const sites = tier.pools.map(({ siteName }) => siteName).join(', ')
  const message =
    `the weights at ${sites} only order an answer of ${size} addresses, which resolvers shuffle: ` +
    `${heaviest.label} gets no more clients than the others in it`
  return { message, hint: `to split clients by weight, ${adviceFor(service, tier)}` }
}

interface Ordered {
  readonly tier: PossibleTier
  /** Addresses in an answer. */
  readonly size: number
  readonly heaviest: Endpoint
}

function findOrdered({ answers }: Service, tier: PossibleTier, family: Family): Ordered | undefined {
  if (tier.draw === 'round_robin') return undefined
  const serving = tier.pools.flatMap(({ endpoints }) => endpoints).filter((one) => one.weight > 0 && !one.standby)
  // If a name is among them, every answer has one endpoint.
  if (serving.some(({ kind }) => kind === 'name')) return undefined
  const own = serving.filter(({ kind }) => kind === family)
  // With `distinct_by`, a group chooses one of its members by weight.
  const groups = new Map<number | string, { weight: number; readonly first: Endpoint }>()
  for (const endpoint of own) {
    const key = endpoint.group ?? endpoint.id
    if (!groups.has(key)) groups.set(key, { weight: 0, first: endpoint })
    groups.get(key)!.weight += endpoint.weight
  }
  const weights = [...groups.values()].map(({ weight }) => weight)
  const size = Math.min(tier.draw === 'all' ? Number.POSITIVE_INFINITY : answers, groups.size)
  if (own.every(({ weight }) => weight === own[0]!.weight) || !losesWeights(weights, size)) return undefined
  const { first: heaviest } = [...groups.values()].reduce((most, one) => (one.weight > most.weight ? one : most))
  return { tier, size, heaviest }
}

function adviceFor({ minAnswers, answers, steps }: Service, { draw }: PossibleTier): string {
  if (draw === 'all') return 'write weighted in place of all'
  if (minAnswers > 1) return 'remove min_answers, and write answers: 1'
  const hasDraw = allSteps(steps).some(({ kind }) => kind === draw)
  if (hasDraw || Number.isFinite(answers)) return 'write answers: 1'
  return 'end the policy with weighted, as in [nearest, weighted], and leave "answers" out'
}

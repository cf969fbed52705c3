import type { Endpoint, Service } from '@windrose/steering'
import { type Compilation, reportAtKey } from '../compilation.ts'
import { findOrderedTier } from '../services/implied-settings.ts'
import { type PossibleTier, possibleTiers } from '../services/possible-tiers.ts'

/** Warns of weights in a service that asks for several addresses in an answer. Either may be the mistake. */
export function warnOfOrderingWeights(compilation: Compilation, services: readonly Service[]): void {
  for (const service of services) {
    const found = findOrderingWeights(service)
    if (found !== undefined)
      reportAtKey(compilation, { severity: 'warning', path: ['services', service.name, 'policy'], ...found })
  }
}

/** That warning for one service, which may have endpoints of sources. */
export function findOrderingWeights(service: Service): { readonly message: string; readonly hint: string } | undefined {
  const ordered = findOrderedTier(service)
  if (ordered === undefined) return undefined
  const { tier, size, heaviest } = ordered
  const sites = tier.pools.map(({ siteName }) => siteName).join(', ')
  const message =
    `the weights at ${sites} only order an answer of ${size} addresses, which resolvers shuffle: ` +
    `${heaviest.label} gets no more clients than the others in it`
  return { message, hint: `to split clients by weight, ${adviceFor(service, tier)}` }
}

/** Why the policy of a service does not follow the weight of one of its endpoints. Weight 0 takes an endpoint out under any policy. */
export function findIgnoredWeight(service: Service, { id, weight }: Endpoint): string | undefined {
  const hasIt = ({ pools }: PossibleTier): boolean =>
    pools.some(({ endpoints }) => endpoints.some((one) => one.id === id))
  if (weight === 0) return undefined
  const tiers = possibleTiers(service).filter(hasIt)
  if (tiers.length > 0 && tiers.every(({ draw }) => draw === 'round_robin')) {
    const others = tiers.flatMap(({ pools }) => pools.flatMap(({ endpoints }) => endpoints))
    if (weight === 1 && others.every((one) => one.weight <= 1)) return undefined
    return 'round_robin gives all endpoints equal chances; to split clients by weight, write weighted in its place'
  }
  const ordered = findOrderedTier(service)
  if (ordered === undefined || !hasIt(ordered.tier)) return undefined
  const hint = `to split clients by weight, ${adviceFor(service, ordered.tier)}`
  return `weights only order an answer of ${ordered.size} addresses, which resolvers shuffle; ${hint}`
}

function adviceFor({ minAnswers }: Service, { draw }: PossibleTier): string {
  if (draw === 'all') return 'write weighted in place of all'
  return minAnswers > 1 ? 'remove min_answers, and write answers: 1' : 'write answers: 1'
}

import type { Service } from '@windrose/steering'
import { type Compilation, reportAtKey } from '../compilation.ts'
import { findOrderedTier } from '../services/implied-settings.ts'
import type { PossibleTier } from '../services/possible-tiers.ts'

/** Warns of weights in a service that asks for several addresses in an answer. Either may be the mistake. */
export function warnOfOrderingWeights(compilation: Compilation, services: readonly Service[]): void {
  for (const service of services) {
    const found = findOrderingWeights(service)
    if (found !== undefined)
      reportAtKey(compilation, { severity: 'warning', path: ['services', service.name, 'policy'], ...found })
  }
}

/** The warning of `warnOfOrderingWeights` for one service, which may have endpoints of sources. */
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

function adviceFor({ minAnswers }: Service, { draw }: PossibleTier): string {
  if (draw === 'all') return 'write weighted in place of all'
  return minAnswers > 1 ? 'remove min_answers, and write answers: 1' : 'write answers: 1'
}

import type { Variant } from '../decision.ts'
import { orderByTieBreak } from '../policies/tie-break.ts'
import type { Tiers } from '../policies/tiers.ts'
import type { Endpoint, Service } from '../service.ts'
import { type Choice, serveUp } from './choice.ts'
import { targetKey } from './variants.ts'

/** Variants with what was added to them. */
export interface Filled {
  readonly variants: readonly Variant[]
  /** What the next tiers added to every answer, in order. */
  readonly added: readonly Endpoint[]
  /** The last tier that was asked; -1 if none was. */
  readonly lastTier: number
}

/**
 * If the serving tier has fewer addresses than `minAnswers`, every answer is filled up from the next tiers that are up, in order.
 * Added addresses come last, because most clients try the first address first. Names (CNAME targets) stand alone: they are not
 * added, and nothing is added to them. An answer that is meant to have no address stays empty.
 */
export function fillUp(
  service: Service,
  variants: readonly Variant[],
  { plan, choice, isRefused }: { plan: Pick<Tiers, 'tiers'>; choice: Choice; isRefused: boolean },
): Filled {
  const lengths = variants.map(({ endpoints }) => endpoints.length || Number.POSITIVE_INFINITY)
  const missing = service.minAnswers - Math.min(...lengths)
  const isAlone = variants.some(({ endpoints }) => endpoints.some(({ kind }) => kind === 'name'))
  if (!(missing > 0) || choice.basis !== 'up' || isRefused || isAlone) return { variants, added: [], lastTier: -1 }
  const { tiers } = plan
  const served = new Set(variants.flatMap(({ endpoints }) => endpoints.map(targetKey)))
  const groups = new Set(variants.flatMap(({ endpoints }) => endpoints.flatMap(({ group }) => group ?? [])))
  const added: Endpoint[] = []
  let lastTier = choice.tier
  while (added.length < missing && lastTier < tiers.length - 1) {
    lastTier++
    const next = serveUp(tiers[lastTier]!)?.endpoints ?? []
    for (const endpoint of orderByTieBreak(service.name, next)) {
      const isNew = !served.has(targetKey(endpoint)) && (endpoint.group === undefined || !groups.has(endpoint.group))
      if (added.length === missing || endpoint.kind === 'name' || !isNew) continue
      added.push(endpoint)
      served.add(targetKey(endpoint))
      if (endpoint.group !== undefined) groups.add(endpoint.group)
    }
  }
  const filled = variants.map((variant) => {
    const { length } = variant.endpoints
    const max = length === 0 ? 0 : Math.max(length, service.answers)
    return { ...variant, endpoints: [...variant.endpoints, ...added].slice(0, max) }
  })
  return { variants: added.length === 0 ? variants : filled, added, lastTier }
}

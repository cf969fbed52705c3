import type { Variant } from '../decision.ts'
import type { Tiers } from '../policies/tiers.ts'
import type { Endpoint } from '../service.ts'
import { append } from './append.ts'
import { type Choice, serveUp } from './choice.ts'
import type { Spread } from './fill-buckets.ts'
import { type SpreadRule, spreadFollowers } from './spread-members.ts'
import { targetKey } from './variants.ts'

/** Answers with what was added to them. */
export interface Filled {
  readonly spread: Spread
  /** The endpoints of the next tiers that are added to some answer. */
  readonly added: readonly Endpoint[]
  /** The last tier that was asked; -1 if none was. */
  readonly lastTier: number
}

/**
 * Fills short answers up. If the serving tier has fewer addresses than `minAnswers`, every answer is filled up from the next tiers that are
 * up, in order. A tier that has more than are missing shares them out by the policy's draw.
 *
 * Added addresses come last, because most clients try the first address first. Names (CNAME targets) stand alone: they are not
 * added, and nothing is added to them. An answer that is meant to have no address stays empty.
 */
export function fillUp(
  rule: SpreadRule,
  spread: Spread,
  { plan, choice, isRefused }: { plan: Pick<Tiers, 'tiers'>; choice: Choice; isRefused: boolean },
): Filled {
  const { minAnswers, answers } = rule.service
  const { variants } = spread
  const missing = variants.reduce((most, { endpoints: { length } }) => Math.max(most, length && minAnswers - length), 0)
  if (missing === 0 || choice.basis !== 'up' || isRefused || variants.some(hasName)) {
    return { spread, added: [], lastTier: -1 }
  }
  const { tiers } = plan
  const served = listEndpoints(spread)
  const targets = new Set(served.map(targetKey))
  const groups = new Set(served.flatMap(({ group }) => group ?? []))
  const isNew = (endpoint: Endpoint): boolean =>
    !targets.has(targetKey(endpoint)) && (endpoint.group === undefined || !groups.has(endpoint.group))
  const followers: Spread[] = []
  let lastTier = choice.tier
  for (let left = missing; left > 0 && lastTier < tiers.length - 1;) {
    const tier = tiers[++lastTier]!
    const more = spreadFollowers(rule, serveUp(tier)?.endpoints.filter(isNew) ?? [], tier, left)
    const { length } = more.variants[0]!.endpoints
    if (length === 0) continue
    followers.push(more)
    left -= length
    for (const endpoint of listEndpoints(more)) {
      targets.add(targetKey(endpoint))
      if (endpoint.group !== undefined) groups.add(endpoint.group)
    }
  }
  if (followers.length === 0) return { spread, added: [], lastTier }
  const wanted = variants.map(({ endpoints: { length }, turn }) =>
    length > 0 && length < answers && !turn ? followers : [],
  )
  const join = (variant: Variant, { endpoints }: Variant): Variant => ({
    ...variant,
    endpoints: [...variant.endpoints, ...endpoints].slice(0, answers),
  })
  return {
    spread: append(spread, { byClient: rule.byClient, wanted, join, madeOf: [variants, answers] }),
    added: followers.flatMap(listEndpoints),
    lastTier,
  }
}

function hasName({ endpoints }: Variant): boolean {
  return endpoints.some(({ kind }) => kind === 'name')
}

function listEndpoints({ variants }: Spread): readonly Endpoint[] {
  return [...new Set(variants.flatMap(({ endpoints }) => endpoints))]
}

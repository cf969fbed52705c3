import type { ExplainedDecisionBody } from '@windrose/api'
import type { ExplainedDecision, Snapshot } from '@windrose/nameserver'
import {
  copyHealth,
  createSiteShares,
  decide,
  type Family,
  fillHealth,
  type HealthTable,
  healthOf,
  UNPLACED,
  UP,
  wholeAnswer,
} from '@windrose/steering'
import { parsePoolId } from '@windrose/text'

/**
 * The facts about health that a decision does not show by itself. If all endpoints are down, it answers them like healthy ones. And a site
 * that it leaves out as down is a reason only if the client would get that site otherwise.
 */
export function explainHealth(
  { service, family, classOf = UNPLACED, decision }: ExplainedDecision & { readonly family: Family },
  { health, shares }: Pick<Snapshot, 'health' | 'shares'>,
): Pick<ExplainedDecisionBody, 'usualSites' | 'down'> {
  const answered = decision.variants.flatMap((variant, i) =>
    variant.turn === undefined || i === 0 ? wholeAnswer(variant) : [],
  )
  const down = [...new Set([...answered, ...decision.leftOut.map(({ endpoint }) => endpoint)])].filter(({ index }) => {
    const cell = healthOf(health, index, classOf.view)
    return cell.state === 'down' && !cell.isForced
  })
  const usual = decide(service, family, classOf, allUpLike(health), createSiteShares(shares.keeps.length))
  const usualSites = new Set(usual.variants.flatMap(({ endpoints }) => endpoints.map(({ id }) => parsePoolId(id).site)))
  return { usualSites: [...usualSites], ...(down.length > 0 && { down: down.map(({ id }) => id) }) }
}

/** The memoized copy of each health table with all endpoints up, because an area has many networks to explain. */
const ALL_UP = new WeakMap<HealthTable, HealthTable>()

function allUpLike(health: HealthTable): HealthTable {
  return ALL_UP.getOrInsertComputed(health, () => fillHealth(copyHealth(health), UP))
}

import { joinFamilies } from '../join-families.ts'
import type { AnswerPlan } from '../plan.ts'
import type { FindingSubject } from '../plan-by-area.ts'

/** The plan of one or more records with answers of one type. */
export interface TypedPlan {
  readonly type: string
  readonly plan: AnswerPlan
}

/** Joins the plans of the records of a name; undefined if there are none. PowerDNS answers with the results of all of them. */
export function joinRecords(
  { draft, position, name }: FindingSubject,
  plans: readonly TypedPlan[],
): AnswerPlan | undefined {
  const byType = [...Map.groupBy(plans, ({ type }) => type)].sort(([a], [b]) => a.localeCompare(b))
  const ofTypes = byType.map(([type, same]) => {
    const joined = same.map(({ plan }) => plan).reduce(joinFamilies)
    const isWhole = 'draw' in joined && joined.draw === 'all'
    const isSame = isWhole && joined.endpoints.every(({ checks = [] }) => checks.length === 0)
    if (same.length > 1 && !isSame) {
      const what = isWhole ? 'leaves out addresses that are down' : 'chooses among the answers of these records'
      const hint = isWhole ? undefined : 'use policy: all to answer with all addresses'
      draft.change(position, `${name} ${type}: windrose ${what}; PowerDNS gave one of each`, hint)
    }
    return joined
  })
  return ofTypes.length === 0 ? undefined : ofTypes.reduce(joinFamilies)
}

import type { Position } from '@windrose/text'
import { areasAround } from './areas.ts'
import { type Draft, valueKey } from './draft.ts'
import { freeName } from './names.ts'
import type { AnswerPlan, Area, PlanPart } from './plan.ts'

/** A record of the source, as findings name it. */
export interface FindingSubject {
  readonly draft: Draft
  readonly position: Position
  /** Its name and type, such as `www.example.com A`. */
  readonly name: string
}

/**
 * Joins the answers for the clients of each area, `default` among them, into one plan. Areas with the same answer share a site,
 * which is named after the first of them. Areas without an answer are reported.
 */
export function planByArea(
  { draft, position, name }: FindingSubject,
  answers: ReadonlyMap<string, AnswerPlan | undefined>,
): AnswerPlan | undefined {
  const areas = new Map<string, Area>()
  const sites = new Map<string, PlanPart>()
  const names = new Map<string, string>()
  for (const [area, plan] of answers) {
    if (plan === undefined) {
      const outer = areasAround(area).find((around) => answers.has(around)) ?? 'default'
      if (area === 'default' || answers.get(outer) !== undefined) draft.noAnswer(position, name, area)
      continue
    }
    const key = valueKey(plan)
    const site = names.getOrInsertComputed(key, () => siteFor(area, sites))
    sites.set(site, { plan })
    areas.set(area, { sites: [site] })
  }
  const last = areas.get('default') ?? { sites: [...sites.keys()] }
  areas.delete('default')
  return sites.size === 0 ? undefined : { by: areas.set('default', last), sites }
}

/** Returns `de` for country:DE; a network gets a general name. */
function siteFor(area: string, sites: ReadonlyMap<string, unknown>): string {
  const code = /^(?:continent|country|subdivision|city):(.*)/.exec(area)?.[1]
  const wanted = area === 'default' ? 'main' : (code?.toLowerCase() ?? 'network')
  return freeName(wanted, (name) => sites.has(name))
}

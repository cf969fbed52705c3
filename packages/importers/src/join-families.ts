import { valueKey } from './draft.ts'
import type { AnswerPlan, Area, EndpointDraw, PlanPart, SiteSelection } from './plan.ts'
import { isSingle, plannedEndpointType, simplifyPlan, styleKey } from './simplify-plan.ts'

/** Joins the plans for IPv4 and IPv6, which the source may steer in different ways. */
export function joinFamilies(a: AnswerPlan, b: AnswerPlan): AnswerPlan {
  const first = simplifyPlan(a)
  const second = simplifyPlan(b)
  if (first === undefined || second === undefined) return first ?? second ?? a
  const joined = joinAlike(first, second) ?? withLast(first, second) ?? withLast(second, first)
  if (joined !== undefined) return joined
  const sites = new Map([
    ['ipv4', { plan: first }],
    ['ipv6', { plan: second }],
  ])
  return { by: 'order', sites }
}

/** Merges the endpoints of two plans that choose in the same way. */
export function joinAlike(a: AnswerPlan, b: AnswerPlan): AnswerPlan | undefined {
  if ('draw' in a && 'draw' in b) return joinDraws(a, b)
  if ('draw' in a || 'draw' in b || valueKey(a.by) !== valueKey(b.by)) return undefined
  const shared = a.sites
    .keys()
    .filter((name) => b.sites.has(name))
    .toArray()
  if (
    shared.join('\n') !==
    b.sites
      .keys()
      .filter((name) => a.sites.has(name))
      .toArray()
      .join('\n')
  )
    return undefined
  const sites = new Map([...a.sites, ...b.sites])
  for (const name of shared) {
    const own = a.sites.get(name)!
    const their = b.sites.get(name)!
    const plan = own.weight === their.weight && own.bias === their.bias ? joinAlike(own.plan, their.plan) : undefined
    if (plan === undefined) return undefined
    sites.set(name, { ...own, plan })
  }
  return { ...a, sites }
}

/** Joins two draws, if they select endpoints in the same way. A single endpoint fits any way of selection. */
function joinDraws(a: EndpointDraw, b: EndpointDraw): EndpointDraw | undefined {
  const [style, rest] = isSingle(a.endpoints) ? [b, a] : [a, b]
  const isAlike = isSingle(rest.endpoints) || styleKey(a) === styleKey(b)
  return isAlike ? { ...style, endpoints: [...a.endpoints, ...b.endpoints] } : undefined
}

/** Adds a family that is not steered as one more site, the last choice for all clients. */
function withLast(choice: AnswerPlan, last: AnswerPlan): SiteSelection | undefined {
  if ('draw' in choice || !('draw' in last) || choice.keepsSite === true) return undefined
  const { by } = choice
  const site = plannedEndpointType(last.endpoints[0]!)
  const sites = new Map<string, PlanPart>([...choice.sites, [site, { plan: last }]])
  if (by === 'order') return { by, sites }
  if (!(by instanceof Map)) return undefined
  const areas = [...(by as ReadonlyMap<string, Area>)]
  return { by: new Map(areas.map(([area, rule]) => [area, { ...rule, sites: [...rule.sites, site] }])), sites }
}

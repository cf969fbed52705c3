import { valueKey } from './draft.ts'
import type { Area, Draw, Plan, PlanPart, SiteSelection } from './plan.ts'
import { familyOf, isSingle, simplifyPlan, styleKey } from './simplify-plan.ts'

/** Joins the plans for IPv4 and IPv6, which the source may steer in different ways. */
export function joinFamilies(one: Plan, other: Plan): Plan {
  const first = simplifyPlan(one)
  const second = simplifyPlan(other)
  if (first === undefined || second === undefined) return first ?? second ?? one
  const joined = joinAlike(first, second) ?? withLast(first, second) ?? withLast(second, first)
  if (joined !== undefined) return joined
  const sites = new Map([
    ['ipv4', { plan: first }],
    ['ipv6', { plan: second }],
  ])
  return { by: 'order', sites }
}

/** Merges the endpoints of two plans that choose in the same way. */
export function joinAlike(one: Plan, other: Plan): Plan | undefined {
  if ('draw' in one && 'draw' in other) return joinDraws(one, other)
  if ('draw' in one || 'draw' in other || valueKey(one.by) !== valueKey(other.by)) return undefined
  const shared = one.sites
    .keys()
    .filter((name) => other.sites.has(name))
    .toArray()
  if (
    shared.join('\n') !==
    other.sites
      .keys()
      .filter((name) => one.sites.has(name))
      .toArray()
      .join('\n')
  )
    return undefined
  const sites = new Map([...one.sites, ...other.sites])
  for (const name of shared) {
    const own = one.sites.get(name)!
    const their = other.sites.get(name)!
    const plan = own.weight === their.weight && own.bias === their.bias ? joinAlike(own.plan, their.plan) : undefined
    if (plan === undefined) return undefined
    sites.set(name, { ...own, plan })
  }
  return { ...one, sites }
}

/** Joins two draws, if they select endpoints in the same way. A single endpoint fits any way of selection. */
function joinDraws(one: Draw, other: Draw): Draw | undefined {
  const [style, rest] = isSingle(one.endpoints) ? [other, one] : [one, other]
  const isAlike = isSingle(rest.endpoints) || styleKey(one) === styleKey(other)
  return isAlike ? { ...style, endpoints: [...one.endpoints, ...other.endpoints] } : undefined
}

/** Adds a family that is not steered as one more site, the last choice for all clients. */
function withLast(choice: Plan, last: Plan): SiteSelection | undefined {
  if ('draw' in choice || !('draw' in last) || choice.keepsSite === true) return undefined
  const { by } = choice
  const site = familyOf(last.endpoints[0]!)
  const sites = new Map<string, PlanPart>([...choice.sites, [site, { plan: last }]])
  if (by === 'order') return { by, sites }
  if (!(by instanceof Map)) return undefined
  const areas = [...(by as ReadonlyMap<string, Area>)]
  return { by: new Map(areas.map(([area, rule]) => [area, { ...rule, sites: [...rule.sites, site] }])), sites }
}

import { areasAround } from './areas.ts'
import { valueKey } from './draft.ts'
import type { AnswerPlan, Area, Areas, EndpointDraw, PlannedEndpoint, PlanPart, SiteSelection } from './plan.ts'

/**
 * Simplifies a plan: removes empty sites and duplicates, and choices where all clients get the same. Undefined if nothing is
 * left.
 */
export function simplifyPlan(plan: AnswerPlan): AnswerPlan | undefined {
  if ('draw' in plan) return plan.endpoints.length === 0 ? undefined : { ...plan, endpoints: eachOnce(plan) }
  const { by } = plan
  const sites = new Map<string, PlanPart>()
  const names = new Map<string, string>()
  const byContent = new Map<string, string>()
  // In these choices, equal endpoints at two sites have a meaning: another distance, or a second chance in a draw.
  const isByPosition = by instanceof Map ? (by as Areas).values().some(({ byDistance }) => byDistance) : by !== 'order'
  for (const [name, part] of plan.sites) {
    const simple = simplifyPlan(part.plan)
    if (simple === undefined) continue
    const content = valueKey(withoutComments(simple))
    const same = isByPosition ? name : (byContent.get(content) ?? name)
    byContent.set(content, same)
    names.set(name, same)
    if (same === name) sites.set(name, { ...part, plan: simple })
  }
  if (sites.size < 2) return onlySite(sites, by)
  if (by === 'weight') return byWeight({ ...plan, sites })
  if (!(by instanceof Map)) return { ...plan, sites }
  const areas = new Map<string, Area>()
  for (const [area, rule] of by as ReadonlyMap<string, Area>) {
    const listed = [...new Set(rule.sites.flatMap((name) => names.get(name) ?? []))]
    if (listed.length > 0) areas.set(area, { ...rule, sites: listed })
  }
  const last = areas.get('default')
  if (last === undefined) return undefined
  const isListed = (name: string): boolean => areas.values().some((area) => area.sites.includes(name))
  for (const name of sites.keys()) if (!isListed(name)) sites.delete(name)
  if (areas.values().some((area) => listKey(area) !== listKey(last))) {
    return { ...plan, by: withoutRepeats(areas), sites }
  }
  const inOrder = new Map(last.sites.map((name) => [name, sites.get(name)!]))
  return simplifyPlan({ ...plan, by: last.byDistance === true ? 'distance' : 'order', sites: inOrder })
}

function listKey({ sites, byDistance }: Area): string {
  return valueKey([sites, byDistance === true])
}

/** Removes areas whose clients get the same as those of the surrounding area, unless the area has a comment. */
function withoutRepeats(areas: Areas): Areas {
  const outerOf = (area: string): string => areasAround(area).find((outer) => areas.has(outer)) ?? 'default'
  const isNeeded = ([area, rule]: [string, Area]): boolean =>
    !/^(continent|country|subdivision):/.test(area) ||
    rule.origin?.beside !== undefined ||
    listKey(rule) !== listKey(areas.get(outerOf(area))!)
  return new Map(areas.entries().filter(isNeeded))
}

function onlySite(sites: ReadonlyMap<string, PlanPart>, by: SiteSelection['by']): AnswerPlan | undefined {
  const [[site, part] = []] = sites
  if (site === undefined || part === undefined) return undefined
  return 'draw' in part.plan && by !== 'weight' ? { site, ...part.plan } : part.plan
}

function withoutComments({ own: _, ...plan }: AnswerPlan): AnswerPlan {
  if (!('draw' in plan)) return plan
  return { ...plan, endpoints: plan.endpoints.map(({ comment: _, ...endpoint }) => endpoint) }
}

/** Merges single endpoints with weights into one pool. Endpoints with weight 0 become standby. */
function byWeight(plan: SiteSelection): AnswerPlan {
  const isEven = plan.sites.values().every(({ weight }) => weight === 0)
  const parts = [...plan.sites].map(([name, part]) => ({ name, ...part, weight: isEven ? 1 : (part.weight ?? 1) }))
  const draws = parts.flatMap(({ plan: inner, ...part }) => ('draw' in inner ? [{ ...part, ...inner }] : []))
  if (draws.length === parts.length && draws.every(({ endpoints }) => isSingle(endpoints))) {
    const endpoints = draws.flatMap(({ name, weight, endpoints: [...own] }) =>
      own.map(
        (endpoint): PlannedEndpoint => ({
          comment: name,
          ...endpoint,
          ...(weight === 0 ? { standby: true } : { weight }),
        }),
      ),
    )
    const draw: EndpointDraw = { draw: 'weighted', endpoints, panic: Math.max(...draws.map(({ panic }) => panic)) }
    return { ...draw, endpoints: eachOnce(draw) }
  }
  const choose = (of: typeof parts): SiteSelection => ({
    ...plan,
    sites: new Map(of.map(({ name, plan: inner, weight }) => [name, { plan: inner, weight: weight || 1 }])),
  })
  const idle = parts.filter(({ weight }) => weight === 0)
  if (idle.length === 0) return choose(parts)
  const [main, standby] = [choose(parts.filter(({ weight }) => weight > 0)), choose(idle)].map(simplifyPlan)
  const sites = Object.entries({ main, standby }).map(([name, inner]) => [name, { plan: inner! }] as const)
  return { by: 'order', sites: new Map(sites) }
}

/** Merges duplicate addresses, and adds their weights. One that serves has precedence over a standby. */
function eachOnce({ draw, endpoints }: EndpointDraw): PlannedEndpoint[] {
  const byTarget = new Map<string, PlannedEndpoint>()
  for (const endpoint of endpoints) {
    const known = byTarget.get(endpoint.target)
    if (known === undefined || (known.standby && !endpoint.standby)) byTarget.set(endpoint.target, endpoint)
    else if (draw !== 'all' && !endpoint.standby) {
      byTarget.set(endpoint.target, { ...known, weight: (known.weight ?? 1) + (endpoint.weight ?? 1) })
    }
  }
  return [...byTarget.values()]
}

/** The type of an endpoint: ipv4, ipv6, cname or alias. */
export function plannedEndpointType({ target, as }: PlannedEndpoint): string {
  return as ?? (target.includes(':') ? 'ipv6' : 'ipv4')
}

/** Returns the key of the endpoints that compete for an answer: the family, or the same for all if a name is among them. */
export function rivalKey(endpoints: readonly PlannedEndpoint[]): (endpoint: PlannedEndpoint) => string {
  return endpoints.some(({ as }) => as !== undefined) ? () => 'any' : plannedEndpointType
}

/** Whether an answer can contain only one of the endpoints. */
export function isSingle(endpoints: readonly PlannedEndpoint[]): boolean {
  return new Set(endpoints.map(rivalKey(endpoints))).size === endpoints.length
}

/** A key that is equal for draws that can be merged. */
export function styleKey({ draw, answers, panic }: EndpointDraw): string {
  return valueKey([draw, answers, panic])
}

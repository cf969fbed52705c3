import { formatDuration } from '@windrose/text'
import {
  type Draft,
  type SourceOrigin,
  section,
  ValueWithOrigin,
  valueKey,
  type YamlSection,
  type YamlValue,
} from './draft.ts'
import { entryName } from './names.ts'
import type { AnswerPlan, Areas, EndpointDraw, PlannedEndpoint, SiteSelection } from './plan.ts'
import { isSingle, plannedEndpointType, rivalKey, simplifyPlan, styleKey } from './simplify-plan.ts'

/** What an importer says about a service that it wants to add. */
export interface ServiceRequest {
  /** The wanted name; it gets a number if it is taken. */
  readonly name: string
  /** The service's `ttl`, as `ttlValue` makes it. */
  readonly ttl: YamlValue | undefined
  readonly origin: SourceOrigin
  /** The name of the service in the source. Equal services without such a name are merged. */
  readonly own?: string | undefined
}

/** Adds a service for a plan and returns its name. Undefined if the plan has no endpoints. */
export function addPlannedService(draft: Draft, plan: AnswerPlan, request: ServiceRequest): string | undefined {
  const simple = simplifyPlan(plan)
  return simple === undefined ? undefined : writeService(draft, simple, request)
}

/** The TTL bounds in seconds for `ttl`, limited to one second and one week; undefined for the default. */
export function ttlValue(max: number, min: number = max / 2): YamlValue | undefined {
  const format = (seconds: number): string => formatDuration(Math.min(Math.max(1, Math.trunc(seconds)), WEEK) * 1000)
  if (format(min) !== format(max / 2)) return section({ max: format(max), min: format(Math.min(min, max)) })
  return max === 30 ? undefined : format(max)
}

const WEEK = 7 * 86_400

function writeService(draft: Draft, plan: AnswerPlan, request: ServiceRequest, isNested = false): string {
  const { name, ttl, origin, own } = request
  const choice: SiteSelection =
    'draw' in plan ? { by: 'order', sites: new Map([[plan.site ?? 'main', { plan }]]) } : plan
  const { by, sites } = choice
  const style = styleOf(choice)
  const pools = splitPools(draft, choice, { style, request })
  const draws = [...pools.values()].flatMap((pool) => ('draw' in pool ? [pool] : []))
  const checks = mostCommon(draws.flatMap(({ endpoints }) => endpoints.map((endpoint) => endpoint.checks ?? [])))
  const hasNext = by instanceof Map ? (by as Areas).values().some((area) => area.sites.length > 1) : sites.size > 1
  const entries = [...pools].map(([site, pool]): [string, YamlValue] => {
    return [site, 'draw' in pool ? pool.endpoints.map((endpoint) => endpointValue(endpoint, checks)) : pool]
  })
  const service = section({
    policy: 'draw' in plan ? plan.draw : policyOf(choice, style.draw),
    checks: checks.length === 0 ? undefined : checks,
    answers: by === 'each' ? sites.size : style.answers,
    distinct_by: by === 'each' ? 'site' : undefined,
    missing_family: crossesSites(draft, choice, request) ? 'next_site' : undefined,
    panic: (isNested || hasNext) && draws.some(needsPanic) ? style.panic : undefined,
    below_panic: hasNext && by !== 'order' && mayPanic(choice) ? 'move_all' : undefined,
    ttl,
    pools: new Map(entries),
  })
  return draft.service(name, service, origin, own)
}

/** How the service selects endpoints in all pools: like its first site with several endpoints. */
function styleOf({ by, sites }: SiteSelection): EndpointDraw {
  const draws = [...sites.values()].flatMap(({ plan }) => ('draw' in plan ? [plan] : []))
  const style = draws.find(({ endpoints }) => !isSingle(endpoints)) ?? draws[0]
  if (by === 'weight' || by === 'each' || style === undefined) return DRAWN
  // `answers` does not reach into a pool that is a service. If there is one, the sites that need the key become services too.
  const targets = draws.flatMap(({ endpoints }) => endpoints.map(({ target }) => target))
  const isAlike = (draw: EndpointDraw): boolean => isSingle(draw.endpoints) || styleKey(draw) === styleKey(style)
  const isFlat = draws.length === sites.size && draws.every(isAlike) && new Set(targets).size === targets.length
  return isFlat ? style : { ...style, answers: undefined }
}

const DRAWN: EndpointDraw = { draw: 'weighted', endpoints: [], panic: 0 }

interface PoolSource {
  readonly style: EndpointDraw
  readonly request: ServiceRequest
}

/** Sites that select endpoints like the service become pools; the others become nested services. */
function splitPools(
  draft: Draft,
  { by, sites }: SiteSelection,
  { style, request }: PoolSource,
): Map<string, EndpointDraw | YamlSection> {
  const { name, own, origin } = request
  const taken = new Set<string>()
  const most = Math.max(...[...sites.values()].map(({ weight = 0 }) => weight))
  const pools = [...sites].map(([site, { plan, ...part }]): [string, EndpointDraw | YamlSection] => {
    const weight = part.weight && fitWeight(part.weight, most)
    const isAlike = (draw: EndpointDraw): boolean =>
      by === 'each' || isSingle(draw.endpoints) || (by !== 'weight' && styleKey(draw) === styleKey(style))
    // An address can be in a service only once.
    if ('draw' in plan && isAlike(plan) && !plan.endpoints.some(({ target }) => taken.has(target))) {
      for (const { target } of plan.endpoints) taken.add(target)
      const endpoints =
        by === 'weight' ? plan.endpoints.map((endpoint) => ({ ...endpoint, weight })) : fitWeights(plan.endpoints)
      return [draft.site(site), { ...plan, endpoints }]
    }
    const nested = {
      ...request,
      name: plan.own?.replace(/^.*!/, '') ?? `${name}-${site}`,
      own: plan.own ?? (own && `${own}/${site}`),
      origin: { position: origin.position },
    }
    const placed = 'draw' in plan && by !== 'weight' ? { site, ...plan } : plan
    return [entryName(site), section({ service: writeService(draft, placed, nested, true), weight })]
  })
  return new Map(pools)
}

/** Whether clients go to another site if theirs lacks their address family; the default is to stay. */
function crossesSites(draft: Draft, { sites, keepsSite }: SiteSelection, { name, origin }: ServiceRequest): boolean {
  const served = sites
    .values()
    .map(({ plan }) => familiesOf(plan))
    .toArray()
  // The families of a name are unknown: it counts like the addresses beside it.
  const known = ['ipv4', 'ipv6'].filter((family) => served.some((kinds) => kinds.includes(family))).join(' ')
  const families = served.map((kinds) => (/cname|alias/.test(kinds) ? known : kinds))
  // Other programs evaluate each family separately, even if a site has both.
  if (new Set(families).size === 1) return sites.size > 1 && families[0] === 'ipv4 ipv6'
  if (keepsSite !== true) return true
  // windrose decides each family alone if no site has both.
  const lacking = families.includes('ipv4 ipv6') ? 'IPv4 address' : 'address of a family'
  const what = `where a site has no ${lacking}, its clients get that of the next site`
  if (families.includes('ipv6') && origin.position !== undefined) draft.change(origin.position, `${name}: ${what}`)
  return false
}

function policyOf({ by, sites }: SiteSelection, draw: EndpointDraw['draw']): YamlValue {
  if (by === 'weight' || by === 'each') return 'weighted'
  const draws = draw === 'all' ? [] : [draw]
  const steps = [stepOf({ by, sites }, draws), ...draws]
  return steps.length === 1 && typeof steps[0] === 'string' ? steps[0] : steps
}

function stepOf({ by, sites }: SiteSelection, draws: readonly string[]): YamlValue {
  if (by === 'order') return 'failover'
  if (by === 'latency') return 'latency'
  if (by instanceof Map) return section({ geo: geoStep(by as Areas, sites.keys().map(entryName).toArray(), draws) })
  const bias = section(
    Object.fromEntries(sites.entries().map(([site, part]) => [entryName(site), part.bias || undefined])),
  )
  return nearestStep(bias.size === 0 ? undefined : bias)
}

/** A `nearest` step. It measures along great circles, as all programs do that are imported from. */
function nearestStep(bias?: YamlValue): YamlValue {
  return section({ nearest: section({ distance: 'great_circle', bias }) })
}

/** A `geo` step, in which the clients of an area get only the sites of that area. */
function geoStep(by: Areas, all: readonly string[], draws: readonly string[]): YamlSection {
  const areas = new Map<string, YamlValue>()
  for (const [area, { sites, byDistance, origin = {} }] of by) {
    const listed = sites.map(entryName)
    const nearest = section({ sites: [listed], policy: [nearestStep(), ...draws] })
    areas.set(area, new ValueWithOrigin(byDistance === true ? nearest : listed, origin))
  }
  const isFenced = by.values().some(({ sites }) => sites.length < all.length)
  return section({ areas, fence: isFenced || undefined })
}

/** The address families of a plan's endpoints. */
function familiesOf(plan: AnswerPlan): string {
  const families =
    'draw' in plan
      ? plan.endpoints.map(plannedEndpointType)
      : plan.sites
          .values()
          .map((part) => familiesOf(part.plan))
          .toArray()
  return [...new Set(families.join(' ').split(' '))].sort().join(' ')
}

function mostCommon(lists: readonly (readonly YamlValue[])[]): readonly YamlValue[] {
  const counts = new Map<string, number>()
  for (const list of lists) counts.set(valueKey(list), (counts.get(valueKey(list)) ?? 0) + 1)
  const [most] = [...counts].sort((a, b) => b[1] - a[1])
  return lists.find((list) => valueKey(list) === most?.[0]) ?? []
}

/** Whether the required share of healthy endpoints has another effect than windrose's default of one half. */
function needsPanic({ panic, endpoints }: EndpointDraw): boolean {
  if (panic === 0.5) return false
  const active = endpoints.filter(({ standby }) => standby !== true)
  return Map.groupBy(active, rivalKey(active))
    .values()
    .some((family) => {
      const isEven = family.every(({ weight }) => weight === undefined)
      return family.some((_, up) => up > 0 && (!isEven || up / family.length < panic !== up / family.length < 0.5))
    })
}

/** Whether a site can have too few endpoints up while it has some. The other programs then move all its clients. */
function mayPanic(plan: AnswerPlan): boolean {
  if (!('draw' in plan)) return plan.sites.values().some((part) => mayPanic(part.plan))
  const active = plan.endpoints.filter(({ standby }) => standby !== true)
  return Map.groupBy(active, rivalKey(active))
    .values()
    .some((family) => {
      const weights = family.map(({ weight = 1 }) => weight).filter((weight) => weight > 0)
      return Math.min(...weights) < plan.panic * weights.reduce((sum, weight) => sum + weight, 0)
    })
}

/** Converts weights to what windrose accepts: whole numbers up to 65,535, and none if all are equal. */
function fitWeights(endpoints: readonly PlannedEndpoint[]): PlannedEndpoint[] {
  const rivalGroup = rivalKey(endpoints)
  const groups = Map.groupBy(endpoints, rivalGroup)
  return endpoints.map((endpoint) => {
    const weights = groups.get(rivalGroup(endpoint))!.map(({ weight = 1 }) => weight)
    const most = Math.max(...weights)
    const { weight = 1 } = endpoint
    if (weights.every((other) => other === most) && most > 0) return { ...endpoint, weight: undefined }
    return { ...endpoint, weight: fitWeight(weight, most) }
  })
}

/** Scales a weight if the largest one beside it is above what windrose accepts. */
function fitWeight(weight: number, most: number): number {
  return most <= WEIGHT_MAX || weight === 0 ? weight : Math.max(1, Math.round((weight * WEIGHT_MAX) / most))
}

/** The largest weight of an endpoint. */
const WEIGHT_MAX = 65_535

function endpointValue(
  { target, as, weight, standby, checks = [], comment }: PlannedEndpoint,
  common: readonly YamlValue[],
): YamlValue {
  const own = valueKey(checks) === valueKey(common) ? undefined : checks
  const options = section({ weight: weight === 1 ? undefined : weight, standby, checks: own })
  const isPlain = as === undefined && options.size === 0
  return new ValueWithOrigin(isPlain ? target : new Map([[as ?? 'address', target], ...options]), { beside: comment })
}

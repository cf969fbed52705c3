import { readEndpointTarget } from '../names.ts'
import type { AnswerPlan, EndpointDraw, PlannedEndpoint, PlanPart } from '../plan.ts'
import type { FindingSubject } from '../plan-by-area.ts'
import { addProbe, type Probe } from '../probe.ts'
import type { SiteOf } from './locate-sites.ts'
import { asLuaTable, asLuaText, itemsOf, LuaFault, LuaTable, type LuaValue } from './lua/values.ts'
import { CheckOptions, externalProbe, portProbe, probeTiming, urlProbe } from './probes.ts'

/** The record for which answers are selected. */
export interface PickContext extends FindingSubject {
  readonly type: string
  /** How names in an answer are served. */
  readonly as: 'cname' | 'alias'
  readonly siteOf: SiteOf
}

/** Converts a value to a plan: the value itself, or what a function selected. Undefined for no answer. */
export function planOfValue(picking: PickContext, value: LuaValue): AnswerPlan | undefined {
  if (typeof value === 'object' && ('draw' in value || 'by' in value)) return value as AnswerPlan
  const endpoints = endpointsOf(picking, value)
  return endpoints.length === 0 ? undefined : { draw: 'all', endpoints, panic: 0 }
}

function endpointsOf({ type, as }: PickContext, value: LuaValue): PlannedEndpoint[] {
  // An empty text is no answer.
  return itemsOf(value === '' ? undefined : value).map((item) => {
    const text = asLuaText(item)
    const isName = type === 'CNAME'
    const target = readEndpointTarget(isName && !text.endsWith('.') ? `${text}.` : text)
    const isOfType = isName ? target?.as !== undefined : target?.target.includes(':') === (type === 'AAAA')
    if (target === undefined || !isOfType) throw new LuaFault(`"${text}" is not of the type ${type}`)
    return isName ? { ...target, as } : target
  })
}

const DRAWS: ReadonlyMap<string, EndpointDraw['draw']> = new Map([
  ['all', 'all'],
  ['pickrandom', 'weighted'],
  ['pickhashed', 'consistent'],
  ['pickwrandom', 'weighted'],
  ['pickwhashed', 'consistent'],
  ['pickchashed', 'consistent'],
  ['random', 'weighted'],
  ['hashed', 'consistent'],
])

/**
 * Converts a call of a PowerDNS function that selects answers. With a hash, clients keep their answer in windrose too, but it may
 * be another one than before.
 */
export function pick(picking: PickContext, name: string, values: readonly LuaValue[]): AnswerPlan {
  const [first, second, third] = values
  const draw = DRAWS.get(name)
  if (draw !== undefined && /^pick(w|ch)/.test(name)) {
    const endpoints = itemsOf(first).flatMap((pair) => {
      const [weight, value] = itemsOf(pair)
      return endpointsOf(picking, value).map((endpoint) => ({ ...endpoint, weight: Number(weight) || 0 }))
    })
    return { draw, endpoints, panic: 0 }
  }
  if (draw !== undefined) return { draw, endpoints: endpointsOf(picking, first), panic: 0 }
  switch (name) {
    case 'pickrandomsample':
      return { draw: 'weighted', answers: Number(first) || 1, endpoints: endpointsOf(picking, second), panic: 0 }
    case 'pickclosest':
      return closest(picking, endpointsOf(picking, first))
    case 'ifportup':
      return pickUp(picking, itemsOf(second), third, (options) => portProbe(first, options))
    case 'ifurlup':
      return pickUp(picking, itemsOf(second), third, (options) => urlProbe(picking, first, options))
    case 'ifurlextup': {
      const urls = new Map(itemsOf(first).flatMap((group) => [...asLuaTable(group).fields]))
      const sets = itemsOf(first).map((group) => new LuaTable([...asLuaTable(group).fields.keys()]))
      return pickUp(picking, sets, second, (options, address) => externalProbe(picking, urls.get(address), options))
    }
    default:
      throw new LuaFault(REASONS.get(name) ?? `${name}() has no counterpart in windrose`)
  }
}

const FROM_NAME = 'the answer depends on the queried name'
const REASONS: ReadonlyMap<string, string> = new Map([
  ['closestMagic', FROM_NAME],
  ['createForward', FROM_NAME],
  ['createForward6', FROM_NAME],
  ['createReverse', FROM_NAME],
  ['createReverse6', FROM_NAME],
  ['filterForward', FROM_NAME],
  ['picknamehashed', 'windrose chooses by the client, not by the queried name'],
  ['latlon', 'steer a name to "whoami" to see where a client is'],
  ['latlonloc', 'steer a name to "whoami" to see where a client is'],
])

/** Selects among healthy endpoints, from the first set that has any. */
function pickUp(
  picking: PickContext,
  values: readonly LuaValue[],
  table: LuaValue,
  probeOf: (options: CheckOptions, address: string) => Probe,
): AnswerPlan {
  const { draft, position } = picking
  const options = new CheckOptions(table)
  const times = probeTiming(picking, options)
  const selector = options.text('selector') ?? 'random'
  const backup = options.text('backupSelector') ?? selector
  if (backup !== selector) {
    const hint = backup === 'empty' ? 'set "on_all_down: nodata" in the service' : undefined
    const what = `backupSelector='${backup}': when all are down, windrose chooses as if all were up`
    draft.change(position, `${picking.name}: ${what}`, hint)
  }
  const sets = values.every((value) => typeof value === 'string') ? [new LuaTable(values)] : values
  if (sets.length > 1) {
    draft.change(position, `${picking.name}: when all sets are down, windrose answers from the first one, not from all`)
  }
  const plans = sets.map((set): AnswerPlan => {
    const endpoints = endpointsOf(picking, set).map((endpoint) => {
      const probe = probeOf(options, endpoint.target)
      return { ...endpoint, checks: [addProbe(draft, { ...times, ...probe }, { position })] }
    })
    if (selector === 'pickclosest') return closest(picking, endpoints)
    const draw = DRAWS.get(selector)
    if (draw === undefined) throw new LuaFault(`the selector ${selector} has no counterpart in windrose`)
    return { draw, endpoints, panic: 0 }
  })
  options.reportUnread(picking)
  const names = ['main', 'backup']
  return { by: 'order', sites: new Map(plans.map((plan, i) => [names[i] ?? `backup-${i}`, { plan }])) }
}

/** The plan of `pickclosest`. PowerDNS looks up the location of each address; here each location becomes a site with coordinates. */
function closest({ siteOf }: PickContext, endpoints: readonly PlannedEndpoint[]): AnswerPlan {
  const sites = new Map<string, PlanPart & { readonly plan: EndpointDraw }>()
  for (const endpoint of endpoints) {
    const site = siteOf(endpoint.target)
    if (site === undefined) throw new LuaFault(`no database knows where ${endpoint.target} is`)
    const known = sites.get(site)?.plan.endpoints ?? []
    sites.set(site, { plan: { draw: 'weighted', endpoints: [...known, endpoint], panic: 0 } })
  }
  return { by: 'distance', sites }
}

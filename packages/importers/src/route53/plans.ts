import { equalNames, formatName, type Name, nameKey } from '@windrose/dns'
import { areaFromCodes, areasAround } from '../areas.ts'
import type { Draft, YamlValue } from '../draft.ts'
import { entryName, freeName, readEndpointTarget } from '../names.ts'
import type { AnswerPlan, Area, PlannedEndpoint, PlanPart } from '../plan.ts'
import { outsideAlias, plannedEndpoints, planWithAliases, type ServedAs } from './aliases.ts'
import { guessTargetHealth, healthCheckRules } from './health-checks.ts'
import { type HealthChecks, type RecordSet, readRoute53Name, type SetsByOwner } from './record-sets.ts'
import { AWS_REGIONS } from './regions.ts'

/** The data of a hosted zone. */
export interface HostedZone {
  readonly draft: Draft
  readonly apex: Name
  readonly owners: SetsByOwner
  readonly checks: HealthChecks
  /** The prefixes of each location in CIDR collections. */
  readonly blocks: ReadonlyMap<string, readonly string[]>
}

/** The types of Route 53 records that can become steered names. */
export const ROUTE53_STEERED_TYPES: readonly string[] = ['A', 'AAAA', 'CNAME']

/** The plan of a name; undefined if it has no answer. */
export function planOfRoute53Name(zone: HostedZone, owner: Name): AnswerPlan | undefined {
  const sets = zone.owners.get(nameKey(owner)) ?? []
  return planWithAliases({
    draft: zone.draft,
    position: (sets.find(({ type }) => type === 'AAAA') ?? sets.at(-1)!).position,
    name: formatName(owner).slice(0, -1),
    canBeCname: !equalNames(owner, zone.apex) && sets.every(({ type }) => ROUTE53_STEERED_TYPES.includes(type)),
    plansOf: (as) => ROUTE53_STEERED_TYPES.flatMap((type) => planOfType({ zone, type, as, open: [] }, owner) ?? []),
  })
}

interface Question {
  readonly zone: HostedZone
  readonly type: string
  readonly as: ServedAs
  /** The chain of aliases that leads to this name, to detect loops. */
  readonly open: readonly string[]
}

function planOfType(question: Question, owner: Name): AnswerPlan | undefined {
  const { zone, type, open } = question
  const key = nameKey(owner)
  const sets = (zone.owners.get(key) ?? []).filter((set) => set.type === type)
  if (sets.length === 0 || open.includes(key)) return undefined
  const sites = new Map<string, PlanPart & { readonly set: RecordSet }>()
  for (const set of sets) {
    const plan = planOfSet({ ...question, open: [...open, key] }, set)
    const site = freeName(siteOf(set), (name) => sites.has(name))
    if (plan !== undefined) sites.set(site, { set, plan })
  }
  return route(zone, sites)
}

/** Routing policies, by the key that a record set has for them. If no endpoint is healthy, Route 53 treats all as healthy. */
function route(
  { draft, blocks }: HostedZone,
  sites: Map<string, PlanPart & { readonly set: RecordSet }>,
): AnswerPlan | undefined {
  const parts = [...sites]
  const [first] = parts
  if (first === undefined) return undefined
  const { view } = first[1].set
  const has = (key: string): boolean => view.at(key) !== undefined
  if (has('Weight')) {
    const weighted = parts.map(
      ([site, part]) => [site, { ...part, weight: part.set.view.numberAt('Weight') ?? 0 }] as const,
    )
    return { by: 'weight', sites: new Map(weighted) }
  }
  if (has('Failover')) {
    const isSecond = ([, { set }]: (typeof parts)[number]): boolean => /^sec/i.test(set.view.textAt('Failover') ?? '')
    return { by: 'order', sites: new Map([...parts.filter((part) => !isSecond(part)), ...parts.filter(isSecond)]) }
  }
  if (has('Region') || has('GeoProximityLocation')) return nearestPlan(draft, parts)
  if (has('GeoLocation') || has('CidrRoutingConfig')) {
    const areas = new Map<string, string[]>()
    for (const [site, { set }] of parts) {
      for (const area of areasOf(draft, blocks, set)) areas.getOrInsert(area, []).push(site)
    }
    return { by: withFallbacks(draft, areas, first[1].set, [...sites.keys()]), sites }
  }
  if (!has('MultiValueAnswer')) return first[1].plan
  const endpoints = parts.flatMap(([, { plan }]) => ('draw' in plan ? plan.endpoints : []))
  return endpoints.length > 8
    ? { draw: 'weighted', answers: 8, endpoints, panic: 0 }
    : { draw: 'all', endpoints, panic: 0 }
}

/** Routing by latency, or by distance with a bias. Each site needs a location. */
function nearestPlan(
  draft: Draft,
  parts: readonly (readonly [string, PlanPart & { readonly set: RecordSet }])[],
): AnswerPlan {
  const sites = new Map<string, PlanPart>()
  const isMeasured = parts[0]![1].set.view.at('Region') !== undefined
  for (const [site, { plan, set }] of parts) {
    const { view, position } = set
    const proximity = view.at('GeoProximityLocation')
    const [latitude, longitude] = ['Latitude', 'Longitude'].map((key) => proximity?.numberAt('Coordinates', key))
    const at =
      latitude === undefined || longitude === undefined ? AWS_REGIONS.get(site) : ([latitude, longitude] as const)
    const bias = proximity?.numberAt('Bias')
    if (at !== undefined) sites.set(draft.site(site, at), { plan, ...(bias === undefined ? {} : { bias }) })
    else
      draft.leaveOut(
        position,
        `${recordSetTitle(set)}: unknown location of ${site}`,
        'add a site with "at", and the pool',
      )
  }
  if (isMeasured) {
    const hint = 'run an agent near your users in each region; without agents the nearest site serves'
    draft.toDo(
      parts[0]![1].set.position,
      `${recordSetTitle(parts[0]![1].set)}: windrose measures latency from your own agents`,
      hint,
    )
  }
  return { by: isMeasured ? 'latency' : 'distance', sites }
}

function areasOf(draft: Draft, blocks: HostedZone['blocks'], set: RecordSet): readonly string[] {
  const { view, position } = set
  const location = view.textAt('CidrRoutingConfig', 'LocationName')
  if (location !== undefined) {
    if (location === '*') return ['default']
    const hint = 'import with --cidr-blocks FILE, the output of "aws route53 list-cidr-blocks"'
    if (!blocks.has(location))
      draft.leaveOut(position, `${recordSetTitle(set)}: the prefixes of ${location} are not known`, hint)
    return blocks.get(location) ?? []
  }
  const [continent, country, subdivision] = ['ContinentCode', 'CountryCode', 'SubdivisionCode'].map((key) =>
    view.textAt('GeoLocation', key),
  )
  if (country === '*') return ['default']
  const area = areaFromCodes({ continent, country, subdivision })
  if (area === undefined)
    draft.leaveOut(position, `${recordSetTitle(set)}: unknown area`, 'add it to the areas of the service')
  return area === undefined ? [] : [area]
}

/**
 * Appends the fallback sites to each area. If the sites of an area are down, Route 53 continues with those of the surrounding area, and
 * finally with the default.
 */
function withFallbacks(
  draft: Draft,
  areas: ReadonlyMap<string, readonly string[]>,
  set: RecordSet,
  all: readonly string[],
): Map<string, Area> {
  const last = areas.get('default') ?? all
  if (!areas.has('default')) {
    draft.noAnswer(set.position, recordSetTitle(set), 'default')
  }
  const around = (area: string): string[] => areasAround(area).flatMap((outer) => areas.get(outer) ?? [])
  const own = [...areas].filter(([area]) => area !== 'default')
  return new Map([
    ...own.map(
      ([area, sites]) => [area, { sites: [...sites, ...around(area), ...(areas.get('default') ?? [])] }] as const,
    ),
    ['default', { sites: last }],
  ])
}

/** The plan of a single set: its values, another name of the zone, or a name outside. */
function planOfSet(question: Question, set: RecordSet): AnswerPlan | undefined {
  const { zone, type, as } = question
  const { draft } = zone
  const { view, position } = set
  const id = view.textAt('HealthCheckId') ?? view.textAt('HealthCheckId', 'Ref')
  const checked = (plan: AnswerPlan): AnswerPlan =>
    id === undefined
      ? plan
      : withChecks(plan, healthCheckRules(zone, { id, position, targets: plannedEndpoints(plan) }))
  if (view.at('TrafficPolicyInstanceId') !== undefined) {
    draft.change(
      position,
      `${recordSetTitle(set)}: made by a traffic policy, which is not in this file`,
      'write its tree by hand',
    )
  }
  const alias = view.at('AliasTarget')
  if (alias === undefined) {
    const endpoints = (view.at('ResourceRecords')?.items ?? []).flatMap((value): PlannedEndpoint[] => {
      const text = value.text ?? value.textAt('Value') ?? ''
      const target = readEndpointTarget(type === 'CNAME' && !text.endsWith('.') ? `${text}.` : text)
      if (target !== undefined && (type === 'CNAME') === (target.as === 'cname')) return [target]
      draft.leaveOut(
        value.position,
        `${recordSetTitle(set)}: ${text || 'a value'} is not of the type ${type}`,
        'correct it in the source',
      )
      return []
    })
    return checked({ draw: 'all', endpoints, panic: 0 })
  }
  const target = readRoute53Name(alias.textAt('DNSName') ?? '')
  if ('problem' in target)
    return draft.leaveOut(alias.position, `${recordSetTitle(set)}: the alias has no valid target`)
  if (!zone.owners.has(nameKey(target))) {
    const outside = outsideAlias({ draft, position, name: recordSetTitle(set) }, target, as)
    const isEvaluated = alias.flagAt('EvaluateTargetHealth') === true && view.at('SetIdentifier') !== undefined
    if (isEvaluated && id === undefined) {
      const what = `Route 53 knew the health of ${formatName(target)}, so the import has guessed a check: "/" over HTTPS or HTTP, with a status below 500`
      draft.change(
        position,
        `${recordSetTitle(set)}: ${what}`,
        'correct the check if the target serves another port or path',
      )
      return withChecks(outside, [guessTargetHealth(draft, set)])
    }
    return checked(outside)
  }
  const plan = planOfType(question, target)
  if (plan === undefined) {
    return draft.leaveOut(
      position,
      `${recordSetTitle(set)}: alias of ${formatName(target)}, which has no ${type} records`,
    )
  }
  if (
    alias.flagAt('EvaluateTargetHealth') === false &&
    plannedEndpoints(plan).some((endpoint) => endpoint.checks?.length)
  ) {
    const hint = 'remove the checks of the target to answer with it in any case'
    draft.change(
      position,
      `${recordSetTitle(set)}: windrose skips the alias while its target is down; Route 53 did not`,
      hint,
    )
  }
  return checked(plan)
}

/** Adds checks to the endpoints of a plan. */
function withChecks(plan: AnswerPlan, rules: readonly YamlValue[]): AnswerPlan {
  if (rules.length === 0) return plan
  if ('draw' in plan) {
    return {
      ...plan,
      endpoints: plan.endpoints.map((endpoint) => ({ ...endpoint, checks: [...(endpoint.checks ?? []), ...rules] })),
    }
  }
  return {
    ...plan,
    sites: new Map(plan.sites.entries().map(([site, part]) => [site, { ...part, plan: withChecks(part.plan, rules) }])),
  }
}

/** The name of a site: the region of the set, or else its identifier without the name of the record. */
function siteOf({ view, owner }: RecordSet): string {
  const id = view.textAt('SetIdentifier') ?? ''
  const named = [
    view.textAt('Region'),
    view.textAt('GeoProximityLocation', 'AWSRegion'),
    id,
    view.textAt('AliasTarget', 'DNSName'),
  ]
  const region = named
    .flatMap((text) => [...(text ?? '').matchAll(/[a-z]{2}(-gov)?-[a-z]+-\d/g)])
    .find(([text]) => AWS_REGIONS.has(text))
  if (region !== undefined) return region[0]
  const failover = view.textAt('Failover')?.toLowerCase()
  const [host = ''] = formatName(owner).split('.')
  return (
    failover ??
    entryName(id.toLowerCase().startsWith(`${host.toLowerCase()}-`) ? id.slice(host.length + 1) : id || 'main')
  )
}

/** Names a record set in findings, such as `www.example.com A, blue`. */
export function recordSetTitle({ owner, type, view }: RecordSet): string {
  const id = view.textAt('SetIdentifier')
  return `${formatName(owner).slice(0, -1)} ${type}${id === undefined ? '' : `, ${id}`}`
}

import { createHash, hash } from 'node:crypto'
import { formatPrefix, type Prefix } from '@windrose/ip'
import { type AreaTable, matcherKey } from './areas/area-table.ts'
import type { Coordinates } from './distance/great-circle.ts'
import type { OrderSpec } from './distance/site-order.ts'
import { GLOBAL_VIEW, type ViewSpec } from './distance/view-order.ts'
import type { LearntMap } from './learnt/learnt-map.ts'

/** Everything that a client map depends on, except the databases. Plain data: it can be sent to another thread. */
export interface MapSpec extends OrderSpec {
  /**
   * Networks placed by hand: the longest prefix wins, and always takes precedence over the databases. Each prefix occurs once.
   */
  readonly rules: readonly MapRule[]
  /** Corrections of the distances, from real users. */
  readonly learnt?: LearntMap
  /** Which clients get which view. By default all have the global view. */
  readonly views?: ViewSpec
  /** The area tables, indexed by the `table` of geo steps. By default there are none. */
  readonly areas?: readonly AreaTable[]
}

/** A network placed by hand, from `geo.networks`. */
export interface MapRule {
  readonly prefix: Prefix
  /** Site indexes, first choice first. */
  readonly sites: readonly number[]
  /** The first location among them: the sites that the rule does not list follow by their distance from there. */
  readonly at?: Coordinates
  /** The view of its clients, whatever their country; left out: the global view. */
  readonly view?: number
  readonly comment: string
  /** Epoch milliseconds at which the rule expires; left out: never. */
  readonly until?: number
  /** From this time on answers get a short TTL, so that none is cached for long after the rule expires. */
  readonly endsSoonFrom?: number
}

/** The phase of a rule that expires. */
export type RulePhase = 'stands' | 'ends soon' | 'is over'

/** The phase of a rule at a time, in epoch milliseconds. */
export function rulePhaseAt(
  { until, endsSoonFrom = until }: Pick<MapRule, 'until' | 'endsSoonFrom'>,
  now: number,
): RulePhase {
  if (until === undefined || now < endsSoonFrom!) return 'stands'
  return now < until ? 'ends soon' : 'is over'
}

/** When the next rule changes its phase, in epoch milliseconds; Infinity for never. */
export function nextPhaseAt(rules: readonly Pick<MapRule, 'until' | 'endsSoonFrom'>[], now: number): number {
  let next = Number.POSITIVE_INFINITY
  for (const { until, endsSoonFrom } of rules) {
    for (const at of [endsSoonFrom, until]) if (at !== undefined && at > now && at < next) next = at
  }
  return next
}

/** The learnt map, unless it is too old at this time. */
export function learntAt({ learnt }: Pick<MapSpec, 'learnt'>, now: number): LearntMap | undefined {
  return learnt !== undefined && now < learnt.until ? learnt : undefined
}

/** Whether a map needs the locations of clients from the databases. */
export function asksForPlaces({ sites, views = GLOBAL_VIEW, areas = [] }: MapSpec): boolean {
  const ofPlaces = areas.flat().some(({ of }) => of.kind !== 'prefix' && of.kind !== 'asn')
  return sites.length > 0 || ofPlaces || views.countries.length > 0 || views.nearest.length > 0
}

/** A key that is equal for specs that give the same map from the same databases at this time. */
export function mapSpecKey(spec: MapSpec, now: number): string {
  const sites = [...spec.sites].sort((a, b) => a.index - b.index)
  const text = JSON.stringify([
    sites.map((site) => [site.index, site.latitude, site.longitude, site.bias]),
    spec.preferred,
    spec.isAlongCables === true,
    learntAt(spec, now)?.hash,
    groupsKey(spec),
    rulesKey(spec.rules, now),
    spec.views ?? GLOBAL_VIEW,
    (spec.areas ?? []).map((table) => table.map(({ of, area }) => [matcherKey(of), area])),
  ])
  return hash('sha256', text, 'base64url')
}

/** A short key for a list of rules. It is memoized, because thousands of services may have the same thousands of rules. */
function rulesKey(rules: readonly MapRule[], now: number): string {
  const known = rulesKeys.get(rules)
  if (known?.now === now) return known.key
  const hash = createHash('sha256')
  for (const rule of rules) {
    const phase = rule.until === undefined ? '' : rulePhaseAt(rule, now)
    hash.update(
      `${formatPrefix(rule.prefix)} ${rule.sites.join()} ${rule.at?.latitude} ${rule.at?.longitude} ${rule.view ?? 0} ${phase}\n`,
    )
  }
  const key = hash.digest('base64')
  rulesKeys.set(rules, { now, key })
  return key
}

const rulesKeys = new WeakMap<readonly MapRule[], { readonly now: number; readonly key: string }>()

/** The groups in a fixed order, each once; empty if there is only one group of all sites. */
function groupsKey({ sites, groups }: MapSpec): string[] {
  const all = sites.map(({ index }) => index)
  const lists = (groups ?? [all]).map((group) => [...new Set(group)].sort((a, b) => a - b).join())
  const distinct = [...new Set(lists)].sort()
  return distinct.length === 1 && distinct[0] === [...all].sort((a, b) => a - b).join() ? [] : distinct
}

import { formatName, type Name } from '@windrose/dns'
import { valueKey } from '../draft.ts'
import { joinAlike, joinFamilies } from '../join-families.ts'
import type { AnswerPlan, PlannedEndpoint } from '../plan.ts'
import type { FindingSubject } from '../plan-by-area.ts'

/** How a name outside the zone is served: as a CNAME, or with its addresses. */
export type ServedAs = 'cname' | 'alias'

/** The TTL that Amazon gives an alias of a name outside the zone, in seconds. */
export const ALIAS_TTL = 60

/** A name whose records may be aliases of Route 53. Its position is that of its AAAA record. */
interface AliasedName extends FindingSubject {
  /** Whether the name can become a CNAME. It cannot at the apex, nor beside other types. */
  readonly canBeCname: boolean
  /** Returns a plan for each type that the name has, A before AAAA. */
  readonly plansOf: (as: ServedAs) => readonly AnswerPlan[]
}

/** Joins the types of a name. Names outside the zone become CNAMEs if nothing stands beside them. */
export function planWithAliases({ draft, position, name, canBeCname, plansOf }: AliasedName): AnswerPlan | undefined {
  const named = canBeCname ? plansOf('cname') : []
  const isMixed = new Set(named.flatMap(plannedEndpoints).map((endpoint) => endpoint.as)).size > 1
  const plans = canBeCname && !isMixed ? named : plansOf('alias')
  const [first, second] = plans
  if (first === undefined || second === undefined) return first
  if (plans.flatMap(plannedEndpoints).every((endpoint) => endpoint.as === undefined)) return plans.reduce(joinFamilies)
  // A name outside the zone has addresses of both families: IPv4 and IPv6 clients must get it in the same way.
  const joined = namesKey(first) === namesKey(second) ? joinAlike(first, second) : undefined
  if (joined !== undefined) return joined
  const what = 'windrose uses an alias for IPv4 and IPv6 alike, but A is routed differently'
  draft.leaveOut(position, `${name} AAAA: ${what}`, 'steer the name by hand')
  return first
}

/** The plan of an alias whose target is outside the zone. */
export function outsideAlias({ draft, position, name }: FindingSubject, target: Name, as: ServedAs): AnswerPlan {
  if (as === 'alias') {
    const what = `all clients get the IPv4 and IPv6 addresses that this server resolves for ${formatName(target)}`
    draft.change(position, `${name}: ${what}`, 'set "server.resolvers"')
  }
  return { draw: 'all', endpoints: [{ target: formatName(target), as }], panic: 0 }
}

/** A key that is equal for plans that differ only in their addresses. */
function namesKey(plan: AnswerPlan): string {
  const names = (endpoints: readonly PlannedEndpoint[]) => endpoints.filter(({ as }) => as !== undefined)
  if ('draw' in plan) return valueKey({ ...plan, endpoints: names(plan.endpoints) })
  const sites = [...plan.sites].map(([site, { weight, bias, plan: inner }]) => [site, weight, bias, namesKey(inner)])
  return valueKey([plan.by, sites])
}

/** All endpoints of a plan, at any depth. */
export function plannedEndpoints(plan: AnswerPlan): readonly PlannedEndpoint[] {
  return 'draw' in plan ? plan.endpoints : [...plan.sites.values()].flatMap((part) => plannedEndpoints(part.plan))
}

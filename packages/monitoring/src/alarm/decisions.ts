import type { EndpointIndex } from '@windrose/fleet'
import { clientClassesOf, FAMILIES } from '@windrose/guarantees'
import { type ClientClass, type Decision, decide, type Endpoint, type Family, type Service } from '@windrose/steering'
import { Memo } from '@windrose/system'

/** A decision, with the number of client classes that get it. */
export interface CountedDecision {
  readonly decision: Decision
  readonly count: number
}

/** The rows of the endpoints that any client of a service gets now. */
export function listAnswered(service: Service, index: EndpointIndex): ReadonlySet<number> {
  const views = [...byView(clientClassesOf(service, index.maps)).values()]
  const answers = FAMILIES.flatMap((family) =>
    views.flatMap((clients) => listDecisions(service, family, clients, index)),
  ).flatMap(({ decision }) => [...sharesOfAnswers(decision).keys()])
  return new Set(answers.flatMap((endpoints) => endpoints.map((endpoint) => endpoint.index)))
}

/**
 * The decisions of some classes of clients, each with the number of classes that get it. Twenty sites make thousands of classes. But
 * classes with the same nearest sites get the same answer, as long as it names no other site.
 */
export function listDecisions(
  service: Service,
  family: Family,
  clients: readonly ClientClass[],
  index: EndpointIndex,
  nearest = 1,
): readonly CountedDecision[] {
  return byNearest(clients, nearest).flatMap((alike) => decideAlike(service, family, alike, index, nearest))
}

/** Like `listDecisions`, for one group of `byNearest`. */
export function decideAlike(
  service: Service,
  family: Family,
  alike: readonly ClientClass[],
  index: EndpointIndex,
  nearest: number,
): readonly CountedDecision[] {
  const { table, configuration } = index
  const decision = decide(service, family, alike[0]!, table.health, table.shares)
  const sites = alike[0]!.sites.slice(0, nearest)
  const isNear = (endpoint: Endpoint): boolean => sites.includes(configuration.endpoints[endpoint.index]!.site)
  const isSameForAll =
    alike.length === 1 ||
    sites.length < nearest ||
    (service.missingFamily !== 'same_site' && decision.variants.every(({ endpoints }) => endpoints.every(isNear)))
  return isSameForAll ? [{ decision, count: alike.length }] : listDecisions(service, family, alike, index, nearest + 1)
}

/** The share of each list of addresses. Thousands of variants may be turns of one circle, which is one list. */
export function sharesOfAnswers({ variants }: Decision): ReadonlyMap<readonly Endpoint[], number> {
  const shares = new Map<readonly Endpoint[], number>()
  for (const { turn, endpoints, share } of variants) {
    const all = turn?.circle.endpoints ?? endpoints
    shares.set(all, (shares.get(all) ?? 0) + share)
  }
  return shares
}

/** Groups classes of clients by their view. */
export function byView(clients: readonly ClientClass[]): ReadonlyMap<number, readonly ClientClass[]> {
  return VIEWS.of(clients, [], () => Map.groupBy(clients, ({ view }) => view))
}

/** Groups the classes of clients that have the same rule, areas and nearest sites. */
export function byNearest(clients: readonly ClientClass[], nearest: number): readonly (readonly ClientClass[])[] {
  const nearestKey = ({ rule, areas, sites }: ClientClass): string => `${rule >= 0} ${areas} ${sites.slice(0, nearest)}`
  return NEAREST.of(clients, [nearest], () => [...Map.groupBy(clients, nearestKey).values()])
}

const VIEWS = new Memo<ReadonlyMap<number, readonly ClientClass[]>>()
const NEAREST = new Memo<readonly (readonly ClientClass[])[]>()

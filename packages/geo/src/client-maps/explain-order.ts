import type { Address } from '@windrose/ip'
import type { CableRoute } from '../distance/cable-routes.ts'
import { Distances } from '../distance/distances.ts'
import { estimateRoundTrip, sumCorrections } from '../distance/round-trips.ts'
import { biasFactor, sortByDistance } from '../distance/site-distances.ts'
import { placeClient } from '../learnt/place-client.ts'
import { learntAt, type MapSpec } from '../map-spec.ts'
import type { Located } from '../places/locate.ts'

/** Why a client gets the sites in its order: the route to each, and any learnt round trip that changed the order. */
export interface ExplainedOrder {
  /** The route to each site of the client's class, in the order of the class. */
  readonly routes: readonly (CableRoute & { readonly site: number })[]
  /** Set if learnt round trips have put another site first than distance would. */
  readonly learnt?: {
    readonly group: string
    readonly site: number
    readonly nearest: number
    readonly fasterMs: number
    readonly votes: number
  }
}

/** Why a client that the databases have placed has this order of `sites`. `now` is in epoch milliseconds. */
export function explainOrder(
  spec: MapSpec,
  sites: readonly number[],
  client: { readonly address: Address; readonly located: readonly Located[] },
  now: number,
): ExplainedOrder {
  const placed = placeClient(client.address, client.located)
  const [first] = sites
  if (placed === undefined || first === undefined) return { routes: [] }
  const indexes = spec.sites.map(({ index }) => index)
  const all = new Distances(spec.sites, spec.isAlongCables === true).routes(placed.at)
  const routes = sites.map((site) => ({ site, ...all[indexes.indexOf(site)]! }))
  const groups = placed.groups.flatMap((group) => {
    const corrections = learntAt(spec, now)?.groups.get(group)
    return corrections === undefined ? [] : [{ group, corrections }]
  })
  const biased = spec.sites.map(({ bias }, i) => all[i]!.km * biasFactor(bias))
  const nearest = indexes[sortByDistance([...indexes.keys()], biased)[0]!]!
  const deciding = groups.findLast(({ corrections }) => corrections.has(first) || corrections.has(nearest))
  if (nearest === first || deciding === undefined) return { routes }
  const above = sumCorrections(groups.map(({ corrections }) => corrections))
  const ms = (site: number): number => estimateRoundTrip(all[indexes.indexOf(site)]!.km, above[site])
  const fasterMs = ms(nearest) - ms(first)
  const { votes } = deciding.corrections.get(first) ?? deciding.corrections.get(nearest)!
  return { routes, learnt: { group: deciding.group, site: first, nearest, fasterMs, votes } }
}

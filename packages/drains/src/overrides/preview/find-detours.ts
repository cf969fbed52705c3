import type { DetourBody } from '@windrose/api'
import { clientClassesOf, listDependants } from '@windrose/guarantees'
import {
  BUCKETS,
  bucketsOfPercent,
  type ClientClass,
  type Decision,
  decide,
  type Endpoint,
  type Family,
  type HealthTable,
  healthOf,
  isNeverUp,
  presentResult,
  type Service,
  Verdict,
} from '@windrose/steering'
import type { DrainedTarget } from '../obstacles/drained-target.ts'

/** The two states that a preview compares. */
export interface Comparison {
  readonly target: DrainedTarget
  /** The clients that are to leave the target, 1 to 100. */
  readonly percent: number
  readonly before: HealthTable
  readonly after: HealthTable
}

/** A share of some clients, 0 to 1, that gets no healthy site in service. */
interface Fate extends Pick<DetourBody, 'kind'> {
  readonly site: string | undefined
  readonly share: number
}

/**
 * Finds the clients of a service that an override newly sends elsewhere than to a healthy site in service, and those that it fails to
 * move. It asks the code that answers, for each class and family. `queries` are the recent ones of each class, and weigh the shares.
 */
export function findDetours(comparison: Comparison, service: Service, queries?: Float64Array): readonly DetourBody[] {
  const classes = clientClassesOf(service, comparison.target.index.maps)
  const all = listDependants(service, classes).flatMap(({ clients, families, area }) =>
    families.flatMap((family) =>
      clients.flatMap((client) =>
        compareDecisions(comparison, service, family, client).map((fate) => ({ ...fate, family, client, area })),
      ),
    ),
  )
  return Map.groupBy(all, ({ family, kind }) => `${family} ${kind}`)
    .values()
    .map((fates): DetourBody => {
      const { family, kind, area } = fates[0]!
      const byClass = Map.groupBy(fates, ({ client }) => client)
      const shares = classes.map((client) => sumShares(byClass.get(client) ?? []))
      const share = weigh(shares, queries)
      const sites = [...new Set(fates.flatMap(({ site }) => site ?? []))]
      const isFenced = area !== undefined && fates.every((fate) => fate.area === area)
      return { service: service.name, family, kind, sites, ...(share && { share }), ...(isFenced && { area }) }
    })
    .toArray()
}

/** The share of all clients, from that of each class. Without queries it is known only if all classes fare alike. */
function weigh(shares: readonly number[], queries: Float64Array | undefined): number | undefined {
  const round = (share: number): number => Number(share.toPrecision(3))
  if (shares.every((share) => round(share) === round(shares[0]!))) return round(shares[0]!)
  if (queries === undefined) return undefined
  const hit = shares.reduce((sum, share, number) => sum + share * (queries[number] ?? 0), 0)
  return round(hit / queries.reduce((sum, count) => sum + count))
}

/** What gets worse for one class. Partial drains divide it into cohorts, so each range of buckets is compared by itself. */
function compareDecisions(comparison: Comparison, service: Service, family: Family, client: ClientClass): Fate[] {
  const { target, percent, before, after } = comparison
  const is = decide(service, family, client, after, target.index.table.shares)
  // Every drain takes the first bucket, so most classes need no second decision.
  if (listFates(comparison, is, after, client, 0).length === 0) return []
  const was = decide(service, family, client, before, target.index.table.shares)
  const starts = [was, is].flatMap(({ cohorts = [] }) => cohorts.map(({ start }) => start))
  const edges = [...new Set([0, bucketsOfPercent(percent), BUCKETS, ...starts])].sort((a, b) => a - b)
  return edges.slice(0, -1).flatMap((bucket, i) => {
    const at = (whole: Decision): Decision => whole.cohorts?.find(({ end }) => bucket < end)?.decision ?? whole
    const earlier = listFates({ target, percent: 0 }, at(was), before, client, bucket)
    const fates = Map.groupBy(
      listFates(comparison, at(is), after, client, bucket),
      ({ kind, site }) => `${kind} ${site}`,
    )
    return [...fates.values()].flatMap((alike) => {
      const { kind, site } = alike[0]!
      // An endpoint without a result is a loss only after a healthy one. Many fleets have no vantage with IPv6.
      const old = earlier.filter((fate) => kind === 'unknown' || (fate.kind === kind && fate.site === site))
      const added = sumShares(alike) - sumShares(old)
      return added > ROUNDING ? { kind, site, share: (added * (edges[i + 1]! - bucket)) / BUCKETS } : []
    })
  })
}

const ROUNDING = 1e-6

/** The bad addresses that a decision gives the clients of one bucket. */
function listFates(
  { target: { index, rows }, percent }: Pick<Comparison, 'target' | 'percent'>,
  { variants }: Decision,
  health: HealthTable,
  { view }: ClientClass,
  bucket: number,
): Fate[] {
  const { endpoints: configured, sites } = index.configuration
  const kindOf = ({ index: row }: Endpoint): Fate['kind'] | undefined => {
    const cell = healthOf(health, row, view)
    if (presentResult(cell) === Verdict.down || isNeverUp(cell)) return 'down'
    if (rows.has(row) && bucket < bucketsOfPercent(percent)) return 'stays'
    if (bucket < bucketsOfPercent(cell.drain?.percent ?? 0)) return 'drained'
    return cell.state === 'unknown' ? 'unknown' : undefined
  }
  return (variants.length > 0 ? variants : [{ endpoints: [], share: 1 }]).flatMap(({ endpoints, share }): Fate[] => {
    if (endpoints.length === 0) return [{ kind: 'no_address', site: undefined, share }]
    const kinds = endpoints.map(kindOf)
    // A client that has a working address too tries that one next.
    const isRescued = kinds.some((kind) => kind !== 'down')
    return kinds.flatMap((kind, i) => {
      if (kind === undefined || (kind === 'down' && isRescued)) return []
      return { kind, site: sites[configured[endpoints[i]!.index]!.site]?.name, share: share / kinds.length }
    })
  })
}

function sumShares(fates: readonly Fate[]): number {
  return fates.reduce((sum, { share }) => sum + share, 0)
}

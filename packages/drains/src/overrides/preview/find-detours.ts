import type { DetourBody } from '@windrose/api'
import { clientClassesOf, listDependants } from '@windrose/guarantees'
import {
  BUCKETS,
  bucketsOfPercent,
  type ClientClass,
  type Decision,
  decide,
  type EndpointHealth,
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
  const { shares } = target.index.table
  const was = decide(service, family, client, before, shares)
  const is = decide(service, family, client, after, shares)
  const cohorts = [...(was.cohorts ?? []), ...(is.cohorts ?? [])]
  const ends = [...new Set([bucketsOfPercent(percent), BUCKETS, ...cohorts.map(({ end }) => end)])].sort(
    (a, b) => a - b,
  )
  return ends.flatMap((end, i) => {
    const bucket = ends[i - 1] ?? 0
    const fates = listFates(comparison, is, after, client, bucket)
    const earlier = fates.length === 0 ? [] : listFates({ ...comparison, percent: 0 }, was, before, client, bucket)
    return fates.flatMap(({ kind, site, share }) => {
      // An endpoint without a result is a loss only after a healthy one. Many fleets have no vantage with IPv6.
      const alike = earlier.filter((fate) => kind === 'unknown' || (fate.kind === kind && fate.site === site))
      const added = kind === 'stays' ? share : share - sumShares(alike)
      return added > ROUNDING ? { kind, site, share: (added * (end - bucket)) / BUCKETS } : []
    })
  })
}

const ROUNDING = 1e-6

/** The bad answers of a decision for the clients of one bucket, by kind and site. */
function listFates(
  { target: { index, rows }, percent }: Comparison,
  decision: Decision,
  health: HealthTable,
  { view }: ClientClass,
  bucket: number,
): Fate[] {
  const { endpoints, sites } = index.configuration
  const { variants } = decision.cohorts?.find(({ end }) => bucket < end)?.decision ?? decision
  const kindOf = (row: number): Fate['kind'] | undefined => {
    const cell = healthOf(health, row, view)
    if (isDead(cell)) return 'down'
    if (rows.has(row) && bucket < bucketsOfPercent(percent)) return 'stays'
    if (bucket < bucketsOfPercent(cell.drain?.percent ?? 0)) return 'drained'
    return cell.state === 'unknown' ? 'unknown' : undefined
  }
  const fates = (variants.length > 0 ? variants : [{ endpoints: [], share: 1 }]).flatMap((variant): Fate[] => {
    if (variant.endpoints.length === 0) return [{ kind: 'no_address', site: undefined, share: variant.share }]
    const kinds = variant.endpoints.map((endpoint) => kindOf(endpoint.index))
    // A client that has a working address too tries that one next.
    const isRescued = kinds.some((kind) => kind !== 'down')
    return kinds.flatMap((kind, i) => {
      if (kind === undefined || (kind === 'down' && isRescued)) return []
      const site = sites[endpoints[variant.endpoints[i]!.index]!.site]?.name
      return { kind, site, share: variant.share / kinds.length }
    })
  })
  return Map.groupBy(fates, ({ kind, site }) => `${kind} ${site}`)
    .values()
    .map((alike) => ({ ...alike[0]!, share: sumShares(alike) }))
    .toArray()
}

function isDead(cell: EndpointHealth): boolean {
  return presentResult(cell) === Verdict.down || isNeverUp(cell)
}

function sumShares(fates: readonly Fate[]): number {
  return fates.reduce((sum, { share }) => sum + share, 0)
}

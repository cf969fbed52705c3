import type { DemandBody } from '@windrose/api'
import { composeQuestion, DryRun, type Steering } from '@windrose/nameserver'
import {
  type ClientMove,
  type DecisionOutcome,
  movesBetween,
  NOBODY,
  outcomeOfDecision,
  outcomeOfVariant,
} from '@windrose/steering'
import type { RecordedQueries, RecordedQuery } from '../read-query-log.ts'
import { capacitiesOf } from './check-capacity.ts'
import { MoveSums } from './move-sums.ts'
import type { SidedService } from './service-moves.ts'
import type { SiteNumbers } from './site-numbers.ts'

/** Both states, with their numbering of sites. */
export interface ComparedSides {
  readonly before: Omit<SidedService, 'service'>
  readonly after: Omit<SidedService, 'service'>
}

/** The demand in recorded queries. */
export interface RecordedDemand {
  readonly body: DemandBody
  /** The moves of each service, by the name of the service that answers before the change, or otherwise after it. */
  readonly services: ReadonlyMap<string, MoveSums>
}

/** Replays recorded queries on both states. Each counts as often as it was recorded. */
export function measureDemand(log: RecordedQueries, sides: ComparedSides, sites: SiteNumbers): RecordedDemand {
  const answering = new LoggedMoves(sides)
  const services = new Map<string, MoveSums>()
  const all = new MoveSums()
  let others = 0
  for (const query of log.queries) {
    const found = answering.of(query)
    if (found === undefined) {
      others += query.count
      continue
    }
    const sums = services.getOrInsertComputed(found.service, () => new MoveSums())
    sums.add(found.moves, query.count)
    all.add(found.moves, query.count)
  }
  return { body: toDemandBody(log, all, others, { sides, sites }), services }
}

interface FoundMoves {
  readonly service: string
  readonly moves: readonly ClientMove[]
}

/** Finds the services that answer in both states, and the moves of their clients. Equal comparisons are made once. */
class LoggedMoves {
  readonly #sides: ComparedSides
  readonly #before: DryRun
  readonly #after: DryRun
  readonly #known: Map<string, FoundMoves> = new Map()

  constructor(sides: ComparedSides) {
    this.#sides = sides
    this.#before = new DryRun(sides.before.side.snapshot)
    this.#after = new DryRun(sides.after.side.snapshot)
  }

  of(query: RecordedQuery): FoundMoves | undefined {
    const question = composeQuestion(query)
    const before = this.#before.steering(question)
    const after = this.#after.steering(question)
    if (before === undefined && after === undefined) return undefined
    const key = `${query.qtype} ${steeringKey(before)} ${steeringKey(after)}`
    const known = this.#known.get(key)
    if (known !== undefined) return known
    const sameBuckets = before?.service.name === after?.service.name
    const moves = movesBetween(
      outcomeFor(before, this.#sides.before),
      outcomeFor(after, this.#sides.after),
      sameBuckets,
    )
    const found = { service: (before ?? after)!.service.name, moves }
    this.#known.set(key, found)
    return found
  }
}

function steeringKey(steering: Steering | undefined): string {
  if (steering === undefined) return '-'
  const { service, clientClass, variant } = steering
  return `${service.index} ${clientClass} ${variant ?? ''}`
}

function outcomeFor(steering: Steering | undefined, { siteOf }: ComparedSides['before']): DecisionOutcome {
  if (steering === undefined) return { shares: new Map([[NOBODY, 1]]), buckets: undefined }
  const { decision, variant } = steering
  // The client is known here, so if answers are picked by client, its own answer counts.
  return variant === undefined
    ? outcomeOfDecision(decision, siteOf)
    : outcomeOfVariant(decision.variants[variant]!, siteOf)
}

function toDemandBody(
  { queries, bad, badLeftOut }: RecordedQueries,
  all: MoveSums,
  others: number,
  { sides, sites }: { readonly sides: ComparedSides; readonly sites: SiteNumbers },
): DemandBody {
  const seconds = spanOf(queries)
  const capacities = capacitiesOf([sides.before, sides.after], sites)
  const before = all.bySite('before')
  const after = all.bySite('after')
  const rate = (count: number): number | null => (seconds === null ? null : count / seconds)
  return {
    queries: queries.reduce((sum, { count }) => sum + count, 0),
    others,
    badLines: bad,
    badLinesLeftOut: badLeftOut,
    seconds,
    sites: sites.names.map((site, number) => {
      const capacity = capacities.get(number) ?? null
      const rateAfter = rate(after.get(number) ?? 0)
      return {
        site,
        queriesBefore: before.get(number) ?? 0,
        queriesAfter: after.get(number) ?? 0,
        rateBefore: rate(before.get(number) ?? 0),
        rateAfter,
        capacity,
        exceeded: capacity === null || rateAfter === null ? null : rateAfter > capacity,
      }
    }),
  }
}

/** Seconds from the first query to the last; null if this gives no rate. */
function spanOf(queries: readonly RecordedQuery[]): number | null {
  let first = Number.POSITIVE_INFINITY
  let last = Number.NEGATIVE_INFINITY
  for (const { timeMs } of queries) {
    if (timeMs === undefined) return null
    first = Math.min(first, timeMs)
    last = Math.max(last, timeMs)
  }
  return last - first >= 1000 ? (last - first) / 1000 : null
}

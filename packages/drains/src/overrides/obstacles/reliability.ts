import { type Fleet, ScoreVotes } from '@windrose/fleet'
import type { Endpoint, EndpointHealth, HealthTable } from '@windrose/steering'
import { healthOf, isDisputed, isShownFlapping, isWorking } from '@windrose/steering'

/** What the failure scores of the vantages say about endpoints at one moment. It reads them only when it is asked. */
export class Reliability {
  readonly #fleet: Fleet
  #votes: ScoreVotes | undefined

  constructor(fleet: Fleet) {
    this.#fleet = fleet
  }

  get votes(): ScoreVotes {
    const fleet = this.#fleet
    this.#votes ??= new ScoreVotes(
      fleet.endpointIndex,
      fleet
        .voters()
        .map((voter) => ({ ...voter, details: () => fleet.details(voter.key), unreliable: voter.unreliable() })),
      fleet.votes.global,
      'early',
    )
    return this.#votes
  }

  /** Whether `status` calls it unreliable. */
  isUnreliable({ id }: Endpoint): boolean {
    return this.#fleet.verdicts.unreliable.endpoints.has(id)
  }

  /** Whether an endpoint is unreliable, and one of the `others` is clearly better. */
  isWorse(endpoint: Endpoint, others: readonly Endpoint[]): boolean {
    const percentOf = ({ index }: Endpoint): number => this.votes.percentOf(index)
    const isBetter = (other: Endpoint): boolean =>
      this.#isClean(other) || percentOf(other) + CLEAR_PERCENT < percentOf(endpoint)
    return this.isUnreliable(endpoint) && others.some(isBetter)
  }

  /** Whether most vantages have seen no probe fail lately. */
  #isClean({ index }: Endpoint): boolean {
    return this.votes.gradeOf(index) === 'clean'
  }

  /** Whether it has failed many probes, but not all. Such an endpoint is up at one moment and down at the next. */
  halfWorks({ index }: Endpoint, cell: EndpointHealth): boolean {
    const grade = this.votes.gradeOf(index)
    return grade === 'unreliable' || (grade !== 'clean' && isShownFlapping(cell))
  }

  failsMost({ index }: Endpoint): boolean {
    return this.votes.percentOf(index) > 50
  }

  /** Whether some vantage sees it up, or most did a moment ago. A score does not change once all probes fail. */
  showsLife({ id }: Endpoint, cell: EndpointHealth): boolean {
    const { verdicts, clock } = this.#fleet
    const isSeenUp = cell.state === 'up' || isDisputed(cell) || (cell.state === 'unknown' && cell.isStale)
    return isSeenUp || clock.now() - verdicts.memoryOf(id).fellAt < LATELY_MS
  }

  /** The percentage of the probes that fail at the living ones among these endpoints; 100 if all are dead. */
  percentOf(endpoints: readonly Endpoint[], health: HealthTable): number {
    const percents = endpoints
      .filter(({ index }) => isWorking(healthOf(health, index)))
      .map((endpoint) =>
        this.#fleet.verdicts.records.find(endpoint.id)?.scoreExcusedUntil !== undefined || this.#isClean(endpoint)
          ? 0
          : this.votes.percentOf(endpoint.index),
      )
    return percents.length === 0 ? 100 : Math.round(percents.reduce((sum, percent) => sum + percent) / percents.length)
  }
}

/**
 * For how long an endpoint that was up shows life. This is shorter than a usual TTL, so a deploy notices before its command that the other
 * pool has died.
 */
const LATELY_MS = 15_000
/**
 * The points by which one endpoint must be better than another. A score rests on few probes, so those of equal pools can differ by nearly
 * this much.
 */
const CLEAR_PERCENT = 25

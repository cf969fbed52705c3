import { type Check, leavesOf } from '@windrose/health'
import type { Endpoint } from '@windrose/steering'
import type { LivedTime } from '@windrose/system'
import type { EndpointIndex } from '../../table/endpoint-index.ts'
import type { RecentSamples, SampleSummary } from '../../votes/samples/recent-samples.ts'
import { type Grade, type ScoreReport, ScoreVotes } from '../../votes/samples/score-votes.ts'
import type { HealthRecords } from '../records/records.ts'
import type { DrainExcuses } from './drain-excuses.ts'
import { PoolGrades } from './pool-grades.ts'
import { SubstituteFinder } from './substitute-finder.ts'

/**
 * Gives the reliability grade of an endpoint by the votes. It is `open`, which means undecided, while its checks are on trial or a drain
 * explains its failures. With `avoiding`, the checks with `when_unreliable: note` do not count. With `failing over`, only those count for
 * which the user has written `avoid`.
 */
export type GradeOf = (endpoint: Endpoint, checks?: 'avoiding' | 'failing over') => Grade

/** The scores, samples and records from which one evaluation of unreliable pools decides. */
export interface ScoringContext {
  readonly index: EndpointIndex
  readonly records: HealthRecords
  readonly votes: ScoreVotes
  readonly grades: PoolGrades
  /** Finds the pools that would get the clients of another. */
  readonly moves: SubstituteFinder
  /** Sums up the recent probes of some endpoints. */
  readonly read: (endpoints: readonly Endpoint[]) => SampleSummary
  /** The grade by all probes, including the early verdicts of quick samples. */
  readonly early: GradeOf
  /** The grade by the regular probes alone. */
  readonly confirmed: GradeOf
  /** Whether any check of an endpoint has `when_unreliable: avoid`. */
  readonly avoids: (endpoint: Endpoint) => boolean
  /** Whether any check has `avoid` only by default, so that it causes no failover that a person must undo. */
  readonly spares: (endpoint: Endpoint) => boolean
  readonly now: LivedTime
}

interface Evidence extends Pick<ScoringContext, 'index' | 'records' | 'now'> {
  readonly reports: readonly ScoreReport[]
  /** The common states of the targets. */
  readonly global: Uint8Array
  readonly excuses: DrainExcuses
  readonly samples: RecentSamples
}

/**
 * Makes the context of one evaluation, and brings the `excuses` and `samples` up to date. Scores are read only when somebody asks for a
 * grade.
 */
export function createScoringContext({
  index,
  records,
  reports,
  global,
  excuses,
  samples,
  now,
}: Evidence): ScoringContext {
  const votes = new ScoreVotes(index, reports, global, 'early')
  excuses.step(index, records, votes, now)
  samples.update(index, reports, now)
  const { checks = [] } = index.configuration
  let byName: ReadonlyMap<string, Check> | undefined
  const find = (name: string): Check | undefined => {
    byName ??= new Map(checks.map((check) => [check.name, check]))
    return byName.get(name)
  }
  const isAvoiding = (check: string): boolean => find(check)?.whenUnreliable === 'avoid'
  const isSparing = (check: string): boolean => find(check)?.sparesManualFailback === true
  const counts = { avoiding: isAvoiding, 'failing over': (check: string) => isAvoiding(check) && !isSparing(check) }
  const gradeBy =
    (counted: ScoreVotes): GradeOf =>
    (endpoint, only) => {
      const { isOnTrial, scoreExcusedUntil } = records.of(endpoint)
      const grade = isOnTrial ? 'open' : counted.gradeOf(endpoint.index, only && counts[only])
      return grade === 'unreliable' && scoreExcusedUntil !== undefined ? 'open' : grade
    }
  return {
    index,
    records,
    votes,
    grades: new PoolGrades(index, votes),
    moves: new SubstituteFinder(index),
    read: (endpoints) => samples.read(index, endpoints, (row) => votes.gradeOf(row) === 'clean'),
    early: gradeBy(votes),
    confirmed: gradeBy(new ScoreVotes(index, reports, global, 'confirmed')),
    avoids: ({ index: row }) => leavesOf(index.endpoints[row]!.rule).some(({ check }) => isAvoiding(check)),
    spares: ({ index: row }) => leavesOf(index.endpoints[row]!.rule).some(({ check }) => isSparing(check)),
    now,
  }
}

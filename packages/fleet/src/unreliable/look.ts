import { leavesOf } from '@windrose/health'
import type { Endpoint } from '@windrose/steering'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import type { DrainExcuses } from './drain-excuses.ts'
import { PoolGrades } from './pool-grades.ts'
import { type Grade, type ScoreReport, ScoreVotes } from './score-votes.ts'

/**
 * The grade of an endpoint by the votes, without what a drain excuses and what checks on trial find. With `avoiding`, only checks with
 * `when_unreliable: avoid` count.
 */
export type GradeOf = (endpoint: Endpoint, checks?: 'avoiding') => Grade

/** What is known at one count of the scores. */
export interface Look {
  readonly index: EndpointIndex
  readonly votes: ScoreVotes
  readonly grades: PoolGrades
  /** With the early verdicts of quick samples, and without. */
  readonly early: GradeOf
  readonly confirmed: GradeOf
  /** Whether any check of an endpoint has `when_unreliable: avoid`. */
  readonly avoids: (endpoint: Endpoint) => boolean
  /** Milliseconds of LivedClock. */
  readonly now: number
}

interface Evidence extends Pick<Look, 'index' | 'now'> {
  readonly reports: readonly ScoreReport[]
  /** The common states of the targets. */
  readonly global: Uint8Array
  readonly excuses: DrainExcuses
  readonly isOnTrial: (id: string) => boolean
}

/** Also brings the `excuses` up to date. Scores are read only when somebody asks for a grade. */
export function openLook({ index, reports, global, excuses, isOnTrial, now }: Evidence): Look {
  const votes = new ScoreVotes(index, reports, global, 'early')
  excuses.step(index, votes, now)
  const { checks = [] } = index.configuration
  let avoiding: ReadonlySet<string> | undefined
  const isAvoiding = (check: string): boolean => {
    avoiding ??= new Set(checks.flatMap(({ name, whenUnreliable }) => (whenUnreliable ? name : [])))
    return avoiding.has(check)
  }
  const gradeBy =
    (counted: ScoreVotes): GradeOf =>
    ({ id, index: row }, only) => {
      const grade = isOnTrial(id) ? 'open' : counted.gradeOf(row, only && isAvoiding)
      return grade === 'unreliable' && excuses.has(id) ? 'open' : grade
    }
  return {
    index,
    votes,
    grades: new PoolGrades(index, votes),
    early: gradeBy(votes),
    confirmed: gradeBy(new ScoreVotes(index, reports, global, 'confirmed')),
    avoids: ({ index: row }) => leavesOf(index.endpoints[row]!.rule).some(({ check }) => isAvoiding(check)),
    now,
  }
}

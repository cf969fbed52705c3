import { PROBES_TO_CLEAN } from '@windrose/health'
import { addMs, elapsedMs, type LivedTime, maxOf, NO_END, PROCESS_START, SILENCE_MS } from '@windrose/system'
import type { EndpointIndex } from '../../table/endpoint-index.ts'
import { ProbeTally } from '../../votes/samples/probe-tally.ts'
import type { ScoreVotes } from '../../votes/samples/score-votes.ts'
import { type EndpointRecord, isKeptOut } from '../records/endpoint-record.ts'
import type { HealthRecords } from '../records/records.ts'

/**
 * Decides which failure scores do not count, because endpoints collected them during a drain. Probers know nothing of drains, and go on
 * while an operator works. Such a score is excused until it has had the time to decay, or until the failures are seen to go on after the
 * drain.
 */
export class DrainExcuses {
  /** The probes of the excused endpoints since their drains have ended. */
  #tallies: ReadonlyMap<EndpointRecord, ProbeTally> = new Map()
  /** The end of the drain after which the failures went on. */
  readonly #disproved = new WeakMap<EndpointRecord, LivedTime>()
  /** False if no record has an excuse, so that none need be read. */
  #hasAny = true
  #countedAt = PROCESS_START

  step(index: EndpointIndex, records: HealthRecords, votes: ScoreVotes, now: LivedTime): void {
    for (const endpoint of votes.listSuspects('any')) {
      const record = records.of(endpoint)
      if (elapsedMs(record.keptOutUntil, now) > TRAVEL_MS || this.#disproved.get(record) === record.keptOutUntil)
        continue
      const intervalMs = maxOf(endpoint.counting.map((position) => index.targets[position]!.check.intervalMs))
      record.scoreExcusedUntil = addMs(now, Math.min(EXCUSE_MAX_MS, SLACK * PROBES_TO_CLEAN * intervalMs))
      this.#hasAny = true
    }
    if (this.#hasAny) this.#endExcuses(index, records, votes, now)
    this.#countedAt = now
  }

  #endExcuses(index: EndpointIndex, records: HealthRecords, votes: ScoreVotes, now: LivedTime): void {
    for (const record of records.rows)
      if (now >= (record.scoreExcusedUntil ?? NO_END)) record.scoreExcusedUntil = undefined
    const tallies = new Map<EndpointRecord, ProbeTally>()
    const excused = new Set(index.endpoints.filter((endpoint) => records.of(endpoint).scoreExcusedUntil !== undefined))
    for (const endpoint of excused) {
      const record = records.of(endpoint)
      if (isKeptOut(record)) continue
      const tally = this.#tallies.get(record) ?? new ProbeTally()
      tallies.set(record, tally)
      tally.addCounted(index, votes, endpoint.counting, elapsedMs(this.#countedAt, now))
      if (!tally.fails(excused.size)) continue
      excused.delete(endpoint)
      record.scoreExcusedUntil = undefined
      this.#disproved.set(record, record.keptOutUntil)
    }
    this.#tallies = tallies
    this.#hasAny = excused.size + tallies.size > 0
  }
}

/** The scores of other processes arrive within this time. */
const TRAVEL_MS = 2 * SILENCE_MS
/** A stray failure delays the decay by a dozen probes. */
const SLACK = 1.3
/** The longest excuse. An hourly check must not excuse a quick one for days. */
const EXCUSE_MAX_MS = 3_600_000

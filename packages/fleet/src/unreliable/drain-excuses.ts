import { PROBES_TO_CLEAN } from '@windrose/health'
import { isKeptOutCell } from '@windrose/steering'
import { maxOf } from '@windrose/system'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import { ProbeTally } from './probe-tally.ts'
import type { ScoreVotes } from './score-votes.ts'

/** By the id of the endpoint: the milliseconds that are left. */
export type SavedExcuses = Readonly<Record<string, number>>

/**
 * Probers know nothing of drains, so an endpoint may collect failures while an operator works on it. Such a score is excused until
 * it has had the time to decay, or until the failures are seen to go on after the drain. Times are in milliseconds of LivedClock.
 */
export class DrainExcuses {
  readonly #keptOutAt = new Map<string, number>()
  readonly #until: Map<string, number>
  /** The probes of the excused endpoints since their drains have ended. */
  #tallies: ReadonlyMap<string, ProbeTally> = new Map()
  #countedAt = 0

  constructor(saved: SavedExcuses, now: number) {
    this.#until = new Map(Object.entries(saved).map(([id, leftMs]) => [id, now + leftMs]))
  }

  has(id: string): boolean {
    return this.#until.has(id)
  }

  step(endpointIndex: EndpointIndex, votes: ScoreVotes, now: number): void {
    const { endpoints, targets, table } = endpointIndex
    for (const [id, until] of this.#until) if (now >= until) this.#until.delete(id)
    for (const { id, index } of endpoints) if (isKeptOutCell(table.health.cells[index]!)) this.#keptOutAt.set(id, now)
    for (const { id, counting } of votes.listSuspects('any')) {
      if (!this.#keptOutAt.has(id)) continue
      const intervalMs = maxOf(counting.map((position) => targets[position]!.check.intervalMs))
      this.#until.set(id, now + Math.min(EXCUSE_MAX_MS, SLACK * PROBES_TO_CLEAN * intervalMs))
    }
    for (const [id, at] of this.#keptOutAt) if (now - at > TRAVEL_MS) this.#keptOutAt.delete(id)
    this.#endDisproved(endpointIndex, votes, now)
  }

  #endDisproved(index: EndpointIndex, votes: ScoreVotes, now: number): void {
    const tallies = new Map<string, ProbeTally>()
    for (const { id, counting } of this.#until.size === 0 ? [] : index.endpoints) {
      if (!this.#until.has(id) || this.#keptOutAt.get(id) === now) continue
      const tally = this.#tallies.get(id) ?? new ProbeTally()
      tallies.set(id, tally)
      tally.addCounted(index, votes, counting, now - this.#countedAt)
      if (!tally.fails(this.#until.size)) continue
      this.#until.delete(id)
      this.#keptOutAt.delete(id)
    }
    this.#tallies = tallies
    this.#countedAt = now
  }

  save(now: number): SavedExcuses {
    return Object.fromEntries([...this.#until].map(([id, until]) => [id, Math.round(until - now)]))
  }
}

/** The scores of other processes arrive within this time. */
const TRAVEL_MS = 15_000
/** A stray failure delays the decay by a dozen probes. */
const SLACK = 1.3
/** An hourly check must not excuse a quick one for days. */
const EXCUSE_MAX_MS = 3_600_000

import { FAILING_MS } from '@windrose/snapshot'
import { OVERDUE_MS, overdueAt } from './leases.ts'
import type { ListState } from './list-state.ts'

/** When the states must next be reviewed. A review reads all lists, and a lease may stay overdue for a day. */
export class ReviewPlan {
  #dueAt = Number.POSITIVE_INFINITY
  /** The first end of a lease that only waits for all servers to be heard. */
  #awaited = Number.POSITIVE_INFINITY
  #needsVerdicts = false

  /** Whether any lease or hold is running. */
  get hasTimes(): boolean {
    return Number.isFinite(this.#dueAt)
  }

  /** `hasChanged`: verdicts or endpoints have changed. */
  isDue(now: number, heardAt: number, hasChanged: boolean): boolean {
    return now >= this.#dueAt || heardAt >= this.#awaited || (hasChanged && this.#needsVerdicts)
  }

  add(state: ListState, now: number): void {
    const { lease, held } = state
    const endsAt = 'endsAt' in lease ? lease.endsAt : Number.POSITIVE_INFINITY
    const overdue = overdueAt(state)
    for (const time of [overdue, endsAt, overdue + OVERDUE_MS]) this.#note(time, now)
    for (const since of lease.phase === 'overdue' ? lease.downSince.values() : []) this.#note(since + FAILING_MS, now)
    for (const { until, failedAt = Number.POSITIVE_INFINITY } of held)
      for (const time of [until, failedAt + FAILING_MS]) this.#note(time, now)
    if (endsAt <= now) this.#awaited = Math.min(this.#awaited, endsAt)
    this.#needsVerdicts ||= held.length > 0 || overdue <= now
  }

  #note(time: number, now: number): void {
    if (time > now && time < this.#dueAt) this.#dueAt = time
  }
}

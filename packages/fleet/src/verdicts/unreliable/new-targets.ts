import { PROBES_TO_CLEAN } from '@windrose/health'
import type { EndpointIndex } from '../../table/endpoint-index.ts'
import type { PoolEndpoints } from './pool-grades.ts'

/**
 * Tracks the targets that have joined a pool while it is unreliable, with a new machine or a changed check. Their failure scores start at
 * zero, which is no sign of a repair. So they count towards its recovery only after the time that a bad score takes to decay.
 */
export class NewTargets {
  /** By the id of a target: from when its score counts, on the LivedClock. The targets of the first call count at once. */
  #countsFrom: ReadonlyMap<string, number> | undefined

  /** Returns the indexes of the endpoints whose scores prove nothing yet. */
  step({ endpoints, targets }: EndpointIndex, members: PoolEndpoints, now: number): ReadonlySet<number> {
    const before = this.#countsFrom
    const countsFrom = new Map<string, number>()
    const rows = new Set<number>()
    for (const { index: row } of members) {
      for (const { id, check } of endpoints[row]!.counting.map((position) => targets[position]!)) {
        const waitMs = before === undefined ? 0 : Math.min(WAIT_MAX_MS, PROBES_TO_CLEAN * check.intervalMs)
        countsFrom.set(id, before?.get(id) ?? now + waitMs)
        if (now < countsFrom.get(id)!) rows.add(row)
      }
    }
    this.#countsFrom = countsFrom
    return rows
  }
}

/** The longest wait for a new target. A pool that is repaired by new machines returns within five minutes too. */
const WAIT_MAX_MS = 270_000

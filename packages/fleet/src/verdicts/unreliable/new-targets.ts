import { PROBES_TO_CLEAN } from '@windrose/health'
import type { EndpointIndex } from '../../table/endpoint-index.ts'
import type { PoolEndpoints } from './pool-grades.ts'

/**
 * Knows the targets that have joined a pool while it is unreliable, with a new machine or a changed check. They start clean, which
 * is no sign of a repair. So each must last as long as an old score would take to decay.
 */
export class NewTargets {
  /** By id, in milliseconds of LivedClock. The targets of the first call count at once. */
  #countsFrom: ReadonlyMap<string, number> | undefined

  /** Returns the rows of the endpoints whose scores prove nothing yet. */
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

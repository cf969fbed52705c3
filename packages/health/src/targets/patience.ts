import type { Check } from '../checks/check.ts'
import { upForMs } from '../checks/check-time.ts'
import type { ProbeTarget } from './probe-target.ts'
import { findTwins } from './twins.ts'

/**
 * Finds the new targets whose check has only become more patient: it sends the same probe, and takes no endpoint down that the
 * earlier check would have left up. Returns the id of the earlier target by the id of the new one.
 */
export function findPredecessors(
  before: readonly ProbeTarget[],
  after: readonly ProbeTarget[],
): ReadonlyMap<string, string> {
  const twins = findTwins(before, after)
  return new Map(
    after.flatMap(({ id, check }) => {
      const twin = twins.get(id)
      return twin !== undefined && isAsPatient(check, twin.check) ? [[id, twin.id] as const] : []
    }),
  )
}

/** Whether a check that differs from `earlier` only in its timing is at least as slow to call a target down. */
export function isAsPatient(check: Check, earlier: Check): boolean {
  const { timeoutMs, intervalMs, fastIntervalMs = intervalMs, fall, tolerant = 1, downAfterMs } = check
  return (
    check.name === earlier.name &&
    String(check.vantages) === String(earlier.vantages) &&
    check.jitter === earlier.jitter &&
    check.initialDelayMs === earlier.initialDelayMs &&
    timeoutMs >= earlier.timeoutMs &&
    intervalMs >= earlier.intervalMs &&
    fastIntervalMs >= (earlier.fastIntervalMs ?? earlier.intervalMs) &&
    fall >= earlier.fall &&
    tolerant <= (earlier.tolerant ?? 1) &&
    // A new `down_after` also brings probes forward, so a short one makes a check less patient.
    (downAfterMs === undefined
      ? (fall - 1) * fastIntervalMs >= (earlier.downAfterMs ?? 0)
      : downAfterMs >= upForMs(earlier))
  )
}

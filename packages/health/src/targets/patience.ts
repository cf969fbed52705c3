import type { Check } from '../checks/check.ts'
import { upForMs } from '../checks/check-time.ts'
import { definitionText, type ProbeTarget } from './probe-target.ts'

/**
 * Finds the new targets whose check has only become more patient: it sends the same probe, and takes no endpoint down that the
 * earlier check would have left up. Returns the id of the earlier target by the id of the new one.
 *
 * Ids cover the timing, and must go on doing so: all servers compute them, and match votes by them.
 */
export function findPredecessors(
  before: readonly ProbeTarget[],
  after: readonly ProbeTarget[],
): ReadonlyMap<string, string> {
  const found = new Map<string, string>()
  const known = new Set(before.map(({ id }) => id))
  const added = after.filter(({ id }) => !known.has(id))
  const addresses = new Set(added.map(({ address }) => address))
  const earlier = new Map(before.filter(({ address }) => addresses.has(address)).map((one) => [probeOf(one), one]))
  for (const target of earlier.size === 0 ? [] : added) {
    const same = earlier.get(probeOf(target))
    if (same !== undefined && isAsPatient(target.check, same.check)) found.set(target.id, same.id)
  }
  return found
}

function isAsPatient(check: Check, earlier: Check): boolean {
  const { timeoutMs, intervalMs, fastIntervalMs = intervalMs, fall, tolerant = 1, downAfterMs } = check
  return (
    timeoutMs >= earlier.timeoutMs &&
    intervalMs >= earlier.intervalMs &&
    fastIntervalMs >= (earlier.fastIntervalMs ?? earlier.intervalMs) &&
    fall >= earlier.fall &&
    tolerant <= (earlier.tolerant ?? 1) &&
    // A new `down_after` also brings probes forward, so a short one makes a check less patient.
    (downAfterMs === undefined ? earlier.downAfterMs === undefined : downAfterMs >= upForMs(earlier))
  )
}

/** A text that is equal for targets that differ only in their timing. */
function probeOf({ address, connectTo, check }: ProbeTarget): string {
  if (!PROBES.has(check)) PROBES.set(check, definitionText({ ...check, ...NO_TIMING }, {}))
  return `${address} ${connectTo} ${check.name} ${PROBES.get(check)}`
}

const NO_TIMING = { timeoutMs: 0, intervalMs: 0, fastIntervalMs: 0, rise: 0, fall: 0, tolerant: 0, downAfterMs: 0 }
/** Thousands of endpoints share a check. */
const PROBES = new WeakMap<Check, string>()

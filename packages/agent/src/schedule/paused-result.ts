import type { Check, ProbeResult } from '@windrose/health'

/**
 * Makes a failure inconclusive if a pause of this process may have caused it. `lostMs` is the time that the process lost during the
 * probe, and `previous` the result before this one.
 *
 * A server may hang up on a client that stalls, so such failures never count. A timeout has waited its full time while the process
 * ran. But a suspended machine also loses packets, so it does not count right after a success.
 */
export function discountPause(
  result: ProbeResult,
  lostMs: number,
  { timeoutMs }: Pick<Check, 'timeoutMs'>,
  previous: ProbeResult | undefined,
): ProbeResult {
  if (result.outcome !== 'failure' || lostMs <= timeoutMs / 4) return result
  const isTimeout = result.durationMs >= timeoutMs
  if (isTimeout && previous !== undefined && previous.outcome !== 'success') return result
  return { ...result, outcome: 'inconclusive', reason: 'the prober was paused or starved of CPU' }
}

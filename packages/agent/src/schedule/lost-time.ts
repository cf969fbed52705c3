import type { Check, ProbeResult } from '@windrose/health'
import type { Cancel, Clock } from '@windrose/system'

/**
 * Measures the time in which this process should have run but did not, because it was stopped, had no processor time or was busy.
 */
export class LostTime {
  readonly stop: Cancel
  readonly #now: () => number
  #lostMs = 0
  #busyMs = 0
  #polledAt: number
  #window: { readonly from: number; lostMs: number }
  #percent = 0

  constructor({ monotonicMs, every }: Clock) {
    this.#now = monotonicMs
    this.#polledAt = monotonicMs()
    this.#window = { from: this.#polledAt, lostMs: 0 }
    this.stop = every(POLL_MS, () => {
      const lateMs = this.ms - this.#lostMs
      this.#lostMs += lateMs
      if (lateMs <= POLL_MS) this.#busyMs += lateMs
      this.#polledAt = monotonicMs()
      // One long pause, as of a suspended machine, is no lack of processor time.
      this.#window.lostMs += Math.min(lateMs, 1000)
      const windowMs = this.#polledAt - this.#window.from
      if (windowMs < WINDOW_MS) return
      this.#percent = Math.round((100 * this.#window.lostMs) / windowMs)
      this.#window = { from: this.#polledAt, lostMs: 0 }
    })
  }

  /** The percentage of the last minute that was lost, if it is so high that slow targets pass their checks. */
  get starvedPercent(): number | undefined {
    return this.#percent >= STARVED_PERCENT ? this.#percent : undefined
  }

  /** The part of `ms` that consists of short delays. These lose no packets, and a large site that fails causes many. */
  get busyMs(): number {
    return this.#busyMs
  }

  /** The lost time since the start, in milliseconds. */
  get ms(): number {
    const lateMs = Math.max(0, this.#now() - this.#polledAt - POLL_MS)
    // A pause may have begun right after the last poll.
    return this.#lostMs + lateMs + (lateMs > POLL_MS ? POLL_MS - MIN_RUN_MS : 0)
  }
}

const POLL_MS = 100
const WINDOW_MS = 60_000
const STARVED_PERCENT = 25
/** Each poll counts as this much running at least, so that timeouts end however little the process runs. */
const MIN_RUN_MS = 20

/**
 * Makes a failure inconclusive if a pause of this process may have caused it. `lostMs` is the time that the process lost during the
 * probe, `busyMs` its short delays, and `previous` the result before this one.
 *
 * A server may hang up on a client that stalls, so short delays and the wait for a handshake excuse a lost connection. A longer pause
 * excuses every failure but a timeout, which has waited its full time while the process ran. But a suspended machine also loses
 * packets, so such a timeout does not count right after a success.
 */
export function discountPause(
  result: ProbeResult,
  lostMs: number,
  { timeoutMs }: Pick<Check, 'timeoutMs'>,
  previous: ProbeResult | undefined,
  busyMs = 0,
): ProbeResult {
  if (result.outcome !== 'failure') return result
  const isTimeout = result.durationMs >= timeoutMs
  const isHangUp = !isTimeout && result.kind === 'closed'
  const stalledMs = isHangUp ? lostMs + (result.waitedMs ?? 0) : lostMs - busyMs
  if (stalledMs <= timeoutMs / 4) return result
  if (isTimeout && previous !== undefined && previous.outcome !== 'success') return result
  const { kind: _, ...rest } = result
  return { ...rest, outcome: 'inconclusive', reason: 'the prober was paused or starved of CPU' }
}

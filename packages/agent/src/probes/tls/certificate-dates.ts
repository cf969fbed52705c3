import { NOT_BEFORE_MS } from '@windrose/system'
import { formatUtcDay } from './certificate.ts'

/** The time in which all certificates of a chain are valid, in epoch milliseconds. */
export interface Validity {
  readonly from: number
  readonly to: number
}

/** The prober's time, and whether it can be trusted. */
export interface ProberClock {
  /** The time in epoch milliseconds. */
  readonly timeMs: number
  /** Whether the clocks of other processes contradict it. */
  readonly isDoubted: boolean
}

/** The result of checking a certificate's dates. With the outcome `success`, the probe goes on and is degraded. */
export interface DatesResult {
  readonly outcome: 'success' | 'failure' | 'inconclusive'
  readonly reason: string
}

/** Whether the prober's clock is contradicted by others, or shows a time that has certainly passed. */
export function isClockWrong({ timeMs, isDoubted }: ProberClock): boolean {
  return isDoubted || timeMs < NOT_BEFORE_MS
}

/**
 * Checks a certificate that is not valid by the prober's clock, and has no other fault. `replyMs` is the `Date` of the reply; NaN
 * if there is none. It can show that the prober's clock is behind. It excuses an expired certificate only if there is other
 * evidence against the clock, because otherwise a server whose clock has stopped would excuse itself.
 */
export function checkCertificateDates({ from, to }: Validity, clock: ProberClock, replyMs: number): DatesResult {
  const expired: DatesResult = { outcome: 'failure', reason: `certificate expired on ${formatUtcDay(to)}` }
  const early: DatesResult = { outcome: 'failure', reason: `certificate is not valid before ${formatUtcDay(from)}` }
  const isPast = clock.timeMs > to
  if (to < NOT_BEFORE_MS || (isPast && !isClockWrong(clock))) return expired
  if (replyMs >= NOT_BEFORE_MS) {
    if (replyMs > to) return expired
    return replyMs < from
      ? early
      : { outcome: 'success', reason: `${WRONG_CLOCK}: certificate checked by the Date header` }
  }
  if (!isClockWrong(clock)) return early
  // It may really have expired. The processes that contradict this clock can decide that.
  if (isPast) return UNKNOWN_DATES
  return { outcome: 'success', reason: `${WRONG_CLOCK}: certificate dates not checked` }
}

const WRONG_CLOCK = 'the prober\u2019s clock is wrong'

/** The result while a wrong clock prevents the check of a certificate. */
export const UNKNOWN_DATES: DatesResult = {
  outcome: 'inconclusive',
  reason: `${WRONG_CLOCK}: the certificate cannot be checked`,
}

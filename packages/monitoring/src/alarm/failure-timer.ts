import { checkTimeMs } from '@windrose/health'
import type { AddressFault } from './probe-results.ts'
import type { GroupReading } from './read-answers.ts'

/** For how long the answers of one group of clients have failed. It runs backwards while they pass, so one success does not reset it. */
export interface FailureTimer {
  /** `recalled`: the previous process has started it, and this one has no result yet. */
  readonly state: 'failing' | 'passing' | 'unknown' | 'recalled'
  readonly failedMs: number
  /** For how long the answers have passed without a break. */
  readonly passedMs: number
  /** The last failure that has a check. An empty answer has none. */
  readonly failure: AddressFault | undefined
  readonly isFiring: boolean
}

/** The timer of a failure that the previous process has saved. */
export function recallTimer(failedMs: number): FailureTimer {
  return { ...NEW, state: 'recalled', failedMs }
}

/** Advances a timer. `elapsedMs` have passed since `before`. Undefined if there is nothing to remember. */
export function stepTimer(
  before: FailureTimer | undefined,
  reading: Pick<GroupReading, 'state' | 'failure'>,
  elapsedMs: number,
): FailureTimer | undefined {
  const state = stateOf(reading.state, before)
  if (state === undefined) return undefined
  const last = before ?? NEW
  const failure = reading.failure?.check === undefined ? last.failure : reading.failure
  const limitMs = failure === undefined ? Math.max(BEYOND_MS, last.failedMs) : BEYOND_MS + remainingCheckMs(failure)
  const failedMs = Math.min(limitMs, last.failedMs + elapsedMs * DIRECTION[last.state])
  if (state !== 'passing') {
    const isFiring = last.isFiring || (state === 'failing' && failedMs >= limitMs)
    return { state, failedMs: Math.max(0, failedMs), passedMs: 0, failure, isFiring }
  }
  const passedMs = last.state === 'passing' ? last.passedMs + elapsedMs : 0
  // By then a second probe has passed.
  const isOver = passedMs >= Math.min(2 * (failure?.check?.intervalMs ?? 0), BEYOND_MS)
  return failedMs > 0 ? { state, failedMs, passedMs, failure, isFiring: last.isFiring && !isOver } : undefined
}

function stateOf(read: GroupReading['state'], before: FailureTimer | undefined): FailureTimer['state'] | undefined {
  if (read === 'failing') return read
  if (before === undefined || read === 'withheld') return undefined
  // Sources drop dead machines, which is no repair. Only the removal of working ones is on purpose.
  if (read === 'removed') return before.state === 'passing' ? undefined : 'failing'
  if (before.state === 'recalled') return read === 'unknown' ? 'recalled' : undefined
  return read
}

/** The part of the check time that is left when the first probe has failed. */
function remainingCheckMs({ check, wasReached }: AddressFault): number {
  if (check === undefined) return 0
  if (check.type === 'push') return wasReached ? 0 : check.ttlMs
  return checkTimeMs(check)[0] + check.intervalMs * check.jitter
}

/** A failover that works is over this long after the check time, at the latest. */
const BEYOND_MS = 30_000
const DIRECTION = { failing: 1, passing: -1, unknown: 0, recalled: 0 } as const
const NEW: FailureTimer = { state: 'unknown', failedMs: 0, passedMs: 0, failure: undefined, isFiring: false }

import type { Check, ProbeResult } from '@windrose/health'
import { ProbeAbort, type ProbeSignal } from '../probes/probe-signal.ts'
import { OwnerCounts } from './owner-counts.ts'

/** The activity of one check in an agent: running probes, and the numbers of finished and skipped ones since the start. */
export class CheckLoad {
  /** Current number of targets. */
  readonly targets: OwnerCounts = new OwnerCounts()
  readonly #name: string
  readonly #results = { success: 0, failure: 0, inconclusive: 0 }
  readonly #skipped = { still_running: 0, too_many_running: 0, max_concurrent: 0, max_rate: 0 }
  #type: Check['type']
  #running = 0
  /** Number of probes that `maxRate` allows now. What was not used in the last second is kept. */
  #allowance = Number.POSITIVE_INFINITY
  #allowedAt = 0
  #spare: ProbeAbort | undefined

  constructor({ name, type }: Check) {
    this.#name = name
    this.#type = type
  }

  /** Why the check may not start another probe now; undefined if it may. `now` is on the monotonic clock. */
  refuse({ maxConcurrent, maxRate }: Check, now: number): SkipReason | undefined {
    if (maxConcurrent !== undefined && this.#running >= maxConcurrent) return 'max_concurrent'
    if (maxRate === undefined) {
      this.#allowance = Number.POSITIVE_INFINITY
      return undefined
    }
    const gained = ((now - this.#allowedAt) / 1000) * maxRate
    this.#allowance = Math.min(this.#allowance + gained, Math.max(1, maxRate))
    this.#allowedAt = now
    return this.#allowance < 1 ? 'max_rate' : undefined
  }

  /** Whether the limits are so far from reached that one more probe makes no other wait. Call `refuse` first. */
  hasSpareRoom({ maxConcurrent = Number.POSITIVE_INFINITY, maxRate = 0 }: Check): boolean {
    return this.#running + 1 <= maxConcurrent / 4 && this.#allowance >= Math.max(2, maxRate)
  }

  /** The abort signal of the probes that run in spare room. It ends them before others need that room. */
  get spare(): ProbeSignal {
    this.#spare ??= new ProbeAbort()
    return this.#spare
  }

  endSpare(): void {
    this.#spare?.abort()
    this.#spare = undefined
  }

  begin({ type, maxConcurrent = Number.POSITIVE_INFINITY }: Check): void {
    this.#type = type
    this.#running++
    this.#allowance--
    if (this.#running > maxConcurrent / 2) this.endSpare()
  }

  /** Counts the end of a probe. `result` is undefined if the probe was aborted. */
  end(result: ProbeResult | undefined): void {
    this.#running--
    if (result !== undefined) this.#results[result.outcome]++
  }

  skip(reason: SkipReason): void {
    this.#skipped[reason]++
  }

  get isUnused(): boolean {
    return this.targets.total === 0 && this.#running === 0
  }

  get stats(): CheckStats {
    return {
      name: this.#name,
      type: this.#type,
      targets: this.targets.total,
      running: this.#running,
      results: { ...this.#results },
      skipped: { ...this.#skipped },
    }
  }
}

/**
 * Why a due probe was skipped: the last probe of the target was still running, the agent had reached its limit of running probes,
 * or the check had reached its `max_concurrent` or `max_rate`.
 */
export type SkipReason = 'still_running' | 'too_many_running' | 'max_concurrent' | 'max_rate'

/** Numbers since the start. */
export interface ProbeCounts {
  readonly running: number
  /** Finished probes by outcome. */
  readonly results: Readonly<Record<ProbeResult['outcome'], number>>
  /** Skipped probes by reason. */
  readonly skipped: Readonly<Record<SkipReason, number>>
}

/** The counts of probes for one check. */
export interface CheckStats extends ProbeCounts {
  readonly name: string
  readonly type: Check['type']
  readonly targets: number
}

/** The totals of all checks. */
export function sumCounts(checks: readonly ProbeCounts[]): ProbeCounts {
  const sum = (value: (counts: ProbeCounts) => number): number =>
    checks.reduce((total, check) => total + value(check), 0)
  return {
    running: sum(({ running }) => running),
    results: {
      success: sum(({ results }) => results.success),
      failure: sum(({ results }) => results.failure),
      inconclusive: sum(({ results }) => results.inconclusive),
    },
    skipped: {
      still_running: sum(({ skipped }) => skipped.still_running),
      too_many_running: sum(({ skipped }) => skipped.too_many_running),
      max_concurrent: sum(({ skipped }) => skipped.max_concurrent),
      max_rate: sum(({ skipped }) => skipped.max_rate),
    },
  }
}

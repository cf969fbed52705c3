import { PASSES_FOR_A_FAILURE } from '@windrose/health'
import type { EndpointIndex } from '../../table/endpoint-index.ts'
import type { ScoreVotes } from './score-votes.ts'

interface Count {
  probes: number
  failed: number
}

/**
 * Counts the probes of some targets from one moment on. A prober's score cannot do that, because it still has the failures from before.
 *
 * Each vantage earns a credit: one for a probe that passes, and less for a failure at the rate of a score. So the credit shrinks if a steady
 * share fails. The results of a vantage count from its first success, which leaves out the end of a restart.
 */
export class ProbeTally {
  readonly #vantages = new Map<string, Count & { credit: number }>()
  readonly #begun = new Set<string>()
  #hasPassedSample = false

  /** One tally of all their probes. Each pool of a large site may have too few to tell. */
  static join(tallies: readonly ProbeTally[]): ProbeTally {
    const joined = new ProbeTally()
    const counts = tallies.flatMap((tally) => [...tally.#vantages])
    for (const [vantage, own] of Map.groupBy(counts, ([name]) => name))
      joined.#add(vantage, sumOf(own.map(([, count]) => count)))
    return joined
  }

  /** Adds the counted probes that the vantages report now, as those of the last `elapsedMs`. */
  addCounted({ targets }: EndpointIndex, votes: ScoreVotes, positions: Iterable<number>, elapsedMs: number): void {
    const counts = new Map<string, Count>()
    for (const position of positions) {
      const { check } = targets[position]!
      // Only the latest probe is reported, however short the interval is.
      const part = Math.min(1, elapsedMs / check.intervalMs)
      for (const [vantage, share] of votes.failingShares([position])) {
        if (share === 0) this.#begun.add(vantage)
        const { probes = 0, failed = 0 } = counts.get(vantage) ?? {}
        counts.set(vantage, { probes: probes + part, failed: failed + share * part })
      }
    }
    for (const [vantage, count] of counts) if (this.#begun.has(vantage)) this.#add(vantage, count)
  }

  /** Adds a quick sample. */
  addSample(vantage: string, hasFailed: boolean): void {
    this.#hasPassedSample ||= !hasFailed
    if (this.#hasPassedSample) this.#add(vantage, { probes: 1, failed: Number(hasFailed) })
  }

  /** The credit of the best majority of the vantages. One bad link does not lower it. */
  get credit(): number {
    const credits = this.#vantages
      .values()
      .map(({ credit }) => credit)
      .toArray()
      .sort((a, b) => b - a)
    return credits.slice(0, Math.floor(credits.length / 2) + 1).reduce((sum, credit) => sum + credit, 0)
  }

  /** The probes of all vantages. */
  get total(): Readonly<Count> {
    return sumOf([...this.#vantages.values()])
  }

  /** Whether most vantages have seen no steady share fail, and all of them together only a stray failure or two. */
  get isQuiet(): boolean {
    return this.credit >= 0 && this.total.failed < STRAY_FAILURES
  }

  /**
   * Whether most vantages see a steady share fail, or some do and the others have too few probes to contradict them. Among many `tallies`,
   * chance gives some of them more failures.
   */
  fails(tallies: number): boolean {
    const credits = [...this.#vantages.values()].flatMap(({ credit }) => (credit < 0 ? [] : credit))
    const { size } = this.#vantages
    const isContradicted =
      2 * credits.length >= size && credits.reduce((sum, credit) => sum + credit, 0) >= CONTRADICTING
    return credits.length < size && !isContradicted && this.total.failed > STRAY_FAILURES + Math.log10(tallies)
  }

  #add(vantage: string, added: Count): void {
    const { probes = 0, failed = 0, credit = 0 } = this.#vantages.get(vantage) ?? {}
    const earned = added.probes - (1 + PASSES_FOR_A_FAILURE) * added.failed
    this.#vantages.set(vantage, {
      probes: probes + added.probes,
      failed: failed + added.failed,
      credit: Math.max(-CREDIT_MAX, Math.min(CREDIT_MAX, credit + earned)),
    })
  }
}

function sumOf(counts: readonly Count[]): Count {
  const sum = (field: keyof Count): number => counts.reduce((all, count) => all + count[field], 0)
  return { probes: sum('probes'), failed: sum('failed') }
}

/** The limit of a vantage's credit. The limit lets a bad start be made up for, and a later fault show. */
const CREDIT_MAX = 2 * PASSES_FOR_A_FAILURE
/** Two failures, with room for the jitter of their intervals. */
const STRAY_FAILURES = 2.5
/** The passed probes that contradict a steady share. At 30 % errors, so many in a row pass in one of 25 cases. */
const CONTRADICTING = 9

import { maxOf } from '@windrose/system'
import type { Look } from './look.ts'
import type { Members } from './pool-grades.ts'

/**
 * Measures whether a pool goes on failing after its clients have moved. A score cannot tell: it takes minutes to decay. So this
 * averages the regular probes of each vantage, from the time at which the cached answers have expired.
 */
export class RecentFailures {
  /** When the last measurement was made, in milliseconds of LivedClock. Before the first, when that may begin. */
  #measuredAt: number
  /** By vantage, in intervals of the check. Old ones weigh less. */
  readonly #sums = new Map<string, { readonly failed: number; readonly all: number }>()

  constructor(from: number) {
    this.#measuredAt = from
  }

  /** Whether most vantages see a steady share fail. Undefined until they have probed so many `intervals`. */
  fails(intervals: number): boolean | undefined {
    const sums = [...this.#sums.values()].filter(({ all }) => all >= intervals)
    if (sums.length === 0) return undefined
    return 2 * sums.filter(({ failed, all }) => failed > STEADY_SHARE * all).length > sums.length
  }

  step(members: Members, { index, votes, now }: Look): void {
    if (now <= this.#measuredAt) return
    const positions = members.flatMap((one) => index.endpoints[one.index]!.counting)
    const intervals =
      (now - this.#measuredAt) / maxOf([1, ...positions.map((one) => index.targets[one]!.check.intervalMs)])
    const kept = Math.exp(-intervals / WINDOW)
    this.#measuredAt = now
    for (const [vantage, share] of votes.failingShares(positions)) {
      const { failed = 0, all = 0 } = this.#sums.get(vantage) ?? {}
      this.#sums.set(vantage, { failed: failed * kept + share * intervals, all: all * kept + intervals })
    }
  }
}

/** Above this share, a score grows. */
const STEADY_SHARE = 0.07
/** In intervals. */
const WINDOW = 12

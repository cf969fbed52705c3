import { maxOf } from '@windrose/system'
import type { Look } from './look.ts'
import type { Members } from './pool-grades.ts'

/**
 * Measures whether a pool goes on failing after its clients have moved. A score cannot tell: it takes minutes to decay. So this
 * follows the regular probes of each vantage. Times are in milliseconds of LivedClock.
 */
export class RecentFailures {
  #measuredAt: number
  /** The averages begin then, because the cached answers have expired. */
  readonly #settlesAt: number
  /** By vantage, in intervals of the check. Old ones weigh less. */
  readonly #sums = new Map<string, { readonly failed: number; readonly all: number }>()
  /** The intervals since any vantage has seen the pool fail. */
  #quiet = 0

  constructor(now: number, ttlMs: number) {
    this.#measuredAt = now
    this.#settlesAt = now + ttlMs
  }

  /** Whether most vantages have seen a steady share fail. */
  get fails(): boolean {
    const sums = [...this.#sums.values()].filter(({ all }) => all >= LEAST)
    return 2 * sums.filter(({ failed, all }) => failed > STEADY_SHARE * all).length > sums.length
  }

  /** Whether the failures are seen to have ended. That may be known before the caches are empty. */
  get haveEnded(): boolean {
    return this.#quiet >= QUIET && !this.fails
  }

  step(members: Members, { index, votes, now }: Look): void {
    const positions = members.flatMap((one) => index.endpoints[one.index]!.counting)
    const intervals =
      (now - this.#measuredAt) / maxOf([1, ...positions.map((one) => index.targets[one]!.check.intervalMs)])
    const shares = votes.failingShares(positions)
    this.#measuredAt = now
    this.#quiet =
      shares.size === 0 || [...shares.values()].some((one) => one > STEADY_SHARE) ? 0 : this.#quiet + intervals
    const kept = Math.exp(-intervals / WINDOW)
    for (const [vantage, share] of now < this.#settlesAt ? [] : shares) {
      const { failed = 0, all = 0 } = this.#sums.get(vantage) ?? {}
      this.#sums.set(vantage, { failed: failed * kept + share * intervals, all: all * kept + intervals })
    }
  }
}

/** Above this share, a score grows. */
const STEADY_SHARE = 0.07
/** In intervals: how far the averages reach back, how many they need, and how many show an end. */
const WINDOW = 12
const LEAST = 5
const QUIET = 1.5

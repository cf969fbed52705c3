import type { CountedAnswers } from '@windrose/fleet'

interface Sample {
  readonly number: number
  readonly at: number
  /** The position of each pool in `counts`, by `service/site`. */
  readonly positions: ReadonlyMap<string, number>
  readonly counts: Float64Array
}

/** The answers of each pool in the last ten minutes. A site has failed some time before its verdict, and those answers count. */
export class PoolAnswers {
  /** Oldest first. */
  #samples: readonly Sample[] = []
  #pools: CountedAnswers['pools'] = []

  /** Call it at every beat, with the answers since the start of the process. Times are in epoch milliseconds. */
  take({ pools }: Pick<CountedAnswers, 'pools'>, at: number): void {
    const last = this.#samples.at(-1)
    const before = this.#pools
    const isSame =
      before.length === pools.length &&
      pools.every((pool, i) => pool.service === before[i]!.service && pool.site === before[i]!.site)
    const positions =
      last && isSame ? last.positions : new Map(pools.map(({ service, site }, i) => [`${service}/${site}`, i]))
    const kept = this.#samples.filter(
      (sample) => sample.at < at && at - sample.at < (sample.number % THINNED === 0 ? KEPT_MS : DENSE_MS),
    )
    const counts = Float64Array.from(pools, ({ answers }) => answers)
    this.#samples = [...kept, { number: (last?.number ?? -1) + 1, at, positions, counts }]
    this.#pools = pools
  }

  /** About how many answers named a pool between two times. */
  between(pool: string, from: number, to: number): number {
    return Math.max(0, this.#countAt(pool, to) - this.#countAt(pool, from))
  }

  #countAt(pool: string, at: number): number {
    const samples = this.#samples
    const i = samples.findLastIndex((sample) => sample.at <= at)
    const before = samples[i]
    const after = samples[i + 1]
    const countIn = (sample: Sample | undefined): number => sample?.counts[sample.positions.get(pool) ?? -1] ?? 0
    if (before === undefined || after === undefined) return countIn(before ?? after)
    return countIn(before) + ((countIn(after) - countIn(before)) * (at - before.at)) / (after.at - before.at)
  }
}

/** All samples are kept for DENSE_MS, and one in THINNED for KEPT_MS. */
const DENSE_MS = 40_000
const THINNED = 15
const KEPT_MS = 600_000

/**
 * Follows one rank, such as the median, among the running sums of several observers. If three vantages each fail one probe in ten,
 * they seldom do so at the same moment, and the median of each moment is nearly always 0. The median of their sums grows at the
 * true rate, and still ignores one vantage that fails alone.
 */
export class RunningRank<Observer> {
  /** By how much each sum is above the chosen one. */
  #leads: ReadonlyMap<Observer, number> = new Map()

  /**
   * Adds an amount for each observer that counts now, and returns by how much the chosen sum has grown. `leadMax` keeps an hour's
   * fault of one observer from confirming the next hour's fault of another.
   */
  add(
    amounts: ReadonlyMap<Observer, number>,
    choose: (sums: ReadonlyMap<Observer, number>) => number,
    leadMax: number,
  ): number {
    const sums = new Map<Observer, number>()
    for (const observer of amounts.keys()) sums.set(observer, this.#leads.get(observer) ?? 0)
    const before = choose(sums)
    for (const [observer, amount] of amounts) sums.set(observer, sums.get(observer)! + amount)
    const after = choose(sums)
    for (const [observer, sum] of sums) sums.set(observer, Math.max(-leadMax, Math.min(leadMax, sum - after)))
    this.#leads = sums
    return after - before
  }
}

/** The median of some sums. Of two vantages, either may be the bad one, so the lower sum counts. */
export function lowerMedian(sums: ReadonlyMap<unknown, number>): number {
  return [...sums.values()].sort((a, b) => a - b)[(sums.size - 1) >> 1]!
}

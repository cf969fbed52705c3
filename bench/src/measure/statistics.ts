/** The arithmetic mean; NaN without values. */
export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length
}

/** The standard error of the mean of independent values; NaN with fewer than two. */
export function standardError(values: readonly number[]): number {
  const centre = mean(values)
  return Math.sqrt(mean(values.map((value) => (value - centre) ** 2)) / (values.length - 1))
}

/** A measured value with its standard error. */
export interface Estimate {
  readonly value: number
  readonly error: number
}

/** Divides the means of values that come in independent pairs. The error is a linear approximation (the delta method). */
export function ratioOfMeans(values: readonly number[], others: readonly number[]): Estimate {
  const value = mean(values) / mean(others)
  return { value, error: standardError(values.map((sample, i) => sample - value * others[i]!)) / mean(others) }
}

/** The geometric mean of independent, positive estimates. The error is a linear approximation too. */
export function geometricMean(estimates: readonly Estimate[]): Estimate {
  const value = Math.exp(mean(estimates.map((estimate) => Math.log(estimate.value))))
  return {
    value,
    error: (value * Math.hypot(...estimates.map((estimate) => estimate.error / estimate.value))) / estimates.length,
  }
}

/** The median; NaN without values. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  const middle = sorted.length >> 1
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2
}

/**
 * The confidence interval of the median with at least 95 %, for any distribution: between two order statistics, by the binomial
 * distribution (as in the sign test). With fewer than six values that is impossible, and it returns the range of all values.
 */
export function medianInterval(values: readonly number[]): readonly [number, number] {
  const sorted = [...values].sort((a, b) => a - b)
  const count = sorted.length
  let rank = 0
  let tail = 0.5 ** count
  let probability = tail
  while (tail + (probability * (count - rank)) / (rank + 1) <= 0.025) {
    probability = (probability * (count - rank)) / (rank + 1)
    rank++
    tail += probability
  }
  return [sorted[rank] ?? Number.NaN, sorted[count - 1 - rank] ?? Number.NaN]
}

/** Divides each value by the one of the same round. */
export function ratios(values: readonly number[], others: readonly number[]): number[] {
  return values.map((value, i) => value / others[i]!)
}

/** The value below which this fraction (0 to 1) of the values lies; `sorted` is ascending and not empty. */
export function quantile(sorted: readonly number[], share: number): number {
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))]!
}

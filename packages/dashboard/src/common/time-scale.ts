/** A time range that is drawn from left to right. */
export interface TimeScale {
  /** Epoch milliseconds, rounded so that grid lines are at round times. */
  readonly start: number
  readonly end: number
  readonly stepMs: number
  /** The position of a time, in percent of the width. */
  readonly at: (time: number) => string
  /** The times of the grid lines, without the last one if it would touch the end. */
  readonly ticks: readonly number[]
}

const SECOND = 1000
const MINUTE = 60 * SECOND
const HOUR = 60 * MINUTE
const STEPS: readonly number[] = [5, 10, 15, 30]
  .map((seconds) => seconds * SECOND)
  .concat(
    [1, 2, 5, 10, 15, 30].map((minutes) => minutes * MINUTE),
    [1, 2, 3, 6, 12, 24, 48].map((hours) => hours * HOUR),
  )

/** Creates a scale for a time range, with at most five grid lines. */
export function scaleTime(from: number, end: number): TimeScale {
  const stepMs = STEPS.find((step) => (end - from) / step <= 5) ?? STEPS.at(-1)!
  const start = Math.floor(from / stepMs) * stepMs
  const span = Math.max(1, end - start)
  const share = (time: number): number => Math.min(1, Math.max(0, (time - start) / span))
  const ticks = Array.from({ length: Math.floor(span / stepMs) + 1 }, (_, i) => start + i * stepMs)
  return {
    start,
    end,
    stepMs,
    at: (time) => `${(100 * share(time)).toFixed(2)}%`,
    ticks: ticks.filter((tick) => share(tick) < 0.8),
  }
}

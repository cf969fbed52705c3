import { type IntervalHistogram, monitorEventLoopDelay } from 'node:perf_hooks'

/** The longest delay of the main thread's event loop in the last 10 to 20 seconds. */
export interface LoopLag {
  readonly maxSeconds: () => number
  readonly stop: () => void
}

export function watchLoopLag(): LoopLag {
  const histogram: IntervalHistogram = monitorEventLoopDelay({ resolution: RESOLUTION_MS })
  histogram.enable()
  let last = 0
  const timer = setInterval(() => {
    last = histogram.max
    histogram.reset()
  }, WINDOW_MS).unref()
  return {
    // The histogram holds the time between two samples, which is the resolution if there is no delay.
    maxSeconds: () => Math.max(0, Math.max(last, histogram.max) / 1e9 - RESOLUTION_MS / 1000),
    stop: () => {
      clearInterval(timer)
      histogram.disable()
    },
  }
}

/** A delay may seem shorter by this much. Each sample wakes the thread, and more of them would show in the cost of an idle server. */
const RESOLUTION_MS = 100
const WINDOW_MS = 10_000

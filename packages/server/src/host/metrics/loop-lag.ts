/** The longest delay of the main thread's event loop in the last 10 to 20 seconds. */
export interface LoopLag {
  readonly maxSeconds: () => number
  readonly stop: () => void
}

/**
 * Begins to measure the delay of the event loop. Node's `monitorEventLoopDelay` drops the sample that follows a reset, so it could miss a
 * whole stall.
 */
export function watchLoopLag(): LoopLag {
  let sampledAt = performance.now()
  let windowEnd = sampledAt + WINDOW_MS
  let earlierMs = 0
  let currentMs = 0
  const timer = setInterval(() => {
    const now = performance.now()
    currentMs = Math.max(currentMs, now - sampledAt - RESOLUTION_MS)
    sampledAt = now
    if (now < windowEnd) return
    earlierMs = currentMs
    currentMs = 0
    windowEnd = now + WINDOW_MS
  }, RESOLUTION_MS).unref()
  return { maxSeconds: () => Math.max(earlierMs, currentMs) / 1000, stop: () => clearInterval(timer) }
}

/** A delay may seem shorter by this much. Each sample wakes the thread, and more of them would show in the cost of an idle server. */
const RESOLUTION_MS = 100
const WINDOW_MS = 10_000

import type { AnsweringThread } from './answering-thread.ts'
import { WorkerCell } from './worker-cells.ts'

/**
 * Ends threads whose heartbeat stops, within two seconds. Their supervisor restarts them. Returns a function that stops watching.
 *
 * It counts checks instead of time, so that threads are not ended after the whole process was paused.
 */
export function watchHeartbeats(threads: readonly AnsweringThread[]): () => void {
  const seen = new Map<AnsweringThread, { beat: number; polls: number }>()
  const timer = setInterval(() => {
    for (const thread of threads) {
      const beat = thread.cells[WorkerCell.heartbeat]!
      const last = seen.get(thread)
      const isHanging = thread.cells[WorkerCell.ready] === 1 && last?.beat === beat
      const polls = isHanging ? last.polls + 1 : 0
      seen.set(thread, { beat, polls })
      if (polls < POLLS) continue
      seen.delete(thread)
      thread.abandon(`did not respond for ${(POLLS * POLL_MS) / 1000} s`)
    }
  }, POLL_MS)
  timer.unref()
  return () => clearInterval(timer)
}

/** Heartbeats change every 100 ms, even if there are no queries. */
const POLL_MS = 150
const POLLS = 10

import { parentPort, workerData } from 'node:worker_threads'
import { ProgressLine } from './progress-line.ts'

/* Draws the progress. It is a thread because `check` and `simulate` keep the main thread busy for seconds at a time. */

const QUIET_MS = 1000
const FRAME_MS = 125
const FRAMES = '|/-\\'

const { memory, columns, startedAt } = workerData as { memory: SharedArrayBuffer; columns: number; startedAt: number }
const line = new ProgressLine(memory)
let label = ''
parentPort!.on('message', (text: string) => {
  label = text
})
setInterval(() => {
  const elapsed = Date.now() - startedAt
  if (elapsed < QUIET_MS) return
  const frame = FRAMES[Math.floor(elapsed / FRAME_MS) % FRAMES.length]
  // A line that wraps could not be erased.
  line.draw(`${frame} ${label} (${Math.floor(elapsed / 1000)} s)`.slice(0, columns - 1))
}, FRAME_MS)

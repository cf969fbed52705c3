import { Worker } from 'node:worker_threads'
import { surroundings } from '../surroundings.ts'
import { ProgressLine } from './progress-line.ts'

/*
 * A command that has worked for a second shows what it does, and for how long, in one line on standard error. The line is erased
 * when the result is printed. Only people see it: it needs a terminal, and `--json` turns it off.
 */

let isWanted = false
let shown: { readonly line: ProgressLine; readonly thread: Worker } | undefined

/** Turns progress on for this process, if standard error is a terminal that can erase a line. */
export function allowProgress(): void {
  isWanted = surroundings() === process && process.stderr.isTTY === true && process.env['TERM'] !== 'dumb'
  if (isWanted) process.once('exit', endProgress)
}

/** Names the present step of the command. The label is printed as it is, so it must not contain anybody's input. */
export function progress(label: string): void {
  if (!isWanted) return
  if (shown === undefined) {
    const line = new ProgressLine()
    const workerData = { memory: line.memory, columns: process.stderr.columns || 80, startedAt: Date.now() }
    const thread = new Worker(new URL('./progress-thread.js', import.meta.url), { workerData })
    // The command works without it.
    thread.on('error', () => undefined).unref()
    shown = { line, thread }
  }
  shown.thread.postMessage(label)
}

/** Erases the line until `progress` is called again. */
export function endProgress(): void {
  shown?.line.close()
  void shown?.thread.terminate()
  shown = undefined
}

/** Prints whole lines to the terminal; the progress goes on below them. */
export function aboveProgress(write: () => void): void {
  if (shown === undefined) write()
  else shown.line.without(write)
}

import { setFlagsFromString } from 'node:v8'
import { WorkerCell } from './worker-cells.ts'

/**
 * V8's flags for raised inlining limits. A query passes through many small functions. With these limits V8 inlines most of them, which
 * saves a quarter of their time. Higher ones save little more, and compiling then takes tens of megabytes.
 */
const RAISED = flagsOf(5500, 6000)
/** The defaults of V8, which a program cannot read. */
const USUAL = flagsOf(920, 4600)

/** How many batches in one period make a thread busy. That is far fewer calls than V8 waits for before it optimises a function. */
const BUSY_BATCHES = 50
/** The time between two calls of `lowerInliningLimitsIfIdle`. */
export const INLINING_PERIOD_MS = 5000

/**
 * Raises V8's inlining limits. Call it before a thread warms up. The limits hold for the whole process, and make all optimising about twice
 * as costly.
 */
export function raiseInliningLimits(): void {
  setFlagsFromString(RAISED)
}

/** Raises the limits as soon as a thread is busy: V8 optimises again whenever a query takes a new branch. */
export function noteBatch(cells: Int32Array): void {
  if (Atomics.add(cells, WorkerCell.batches, 1) === BUSY_BATCHES) raiseInliningLimits()
}

/** Restores V8's limits if no thread was busy since the last call. Optimised code stays as it is. */
export function lowerInliningLimitsIfIdle(threads: readonly { readonly cells: Int32Array }[]): void {
  if (threads.every(({ cells }) => cells[WorkerCell.batches]! <= BUSY_BATCHES)) setFlagsFromString(USUAL)
  // This comes last, so that a thread that has just become busy raises the limits again.
  for (const { cells } of threads) Atomics.store(cells, WorkerCell.batches, 0)
}

/**
 * V8's flags for these inlining limits. The limit for one function is always the same. If it falls while V8 compiles, a check of V8 fails,
 * and the process aborts.
 */
function flagsOf(cumulative: number, absolute: number): string {
  const flag = '--max-inlined-bytecode-size'
  return `${flag}=600 ${flag}-cumulative=${cumulative} ${flag}-absolute=${absolute}`
}

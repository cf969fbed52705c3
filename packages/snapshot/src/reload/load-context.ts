import type { Log } from '@windrose/system'
import type { FileSource } from '../file-source.ts'
import type { CompileQueue } from './compile-queue.ts'
import type { LoadStatus } from './load-status.ts'

/** The parts that reloads, drafts, renewals and geo updates share. Each takes a turn, prepares, serves and notes the outcome. */
export interface LoadContext {
  readonly files: FileSource
  readonly queue: CompileQueue
  readonly status: LoadStatus
  readonly log: Log
  /** Epoch milliseconds. */
  readonly now: () => number
}

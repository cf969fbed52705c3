import type { Log, Machine } from '@windrose/system'
import type { FileSource } from '../file-source.ts'
import type { CompileQueue } from './compile-queue.ts'
import type { LoadStatus } from './load-status.ts'

/** The parts that reloads, pending zones, renewals and geo updates share. Each takes a turn, prepares, serves and notes the outcome. */
export interface LoadContext extends Pick<Machine, 'clock' | 'disk'> {
  readonly files: FileSource
  readonly queue: CompileQueue
  readonly status: LoadStatus
  readonly log: Log
}

import { BATCH_MAX } from '@windrose/nameserver'
import type { Libc } from '@windrose/system'
import { WorkerCell } from '../threads/worker-cells.ts'

/**
 * Sleeps briefly if other threads need the core and the last batch was small. Waking up for every packet costs several times as
 * much as answering it, and would leave the other threads almost no time.
 */
export function rest(libc: Libc, cells: Int32Array, received: number): void {
  const restUs = cells[WorkerCell.restUs]!
  if (restUs > 0 && received > 0 && received < BATCH_MAX / 2) libc.usleep(restUs)
}

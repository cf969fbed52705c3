import type { AnsweringThread } from './answering-thread.ts'
import { WorkerCell } from './worker-cells.ts'

/** Returns the packets from `first` up to `end` of the batch that a thread had when it failed. */
export type ReadBatch = (first: number, end: number) => readonly Uint8Array[]

/** For the log: the query that a thread was answering when it failed, and the packets of the batch after it. */
export function heldBatch({ cells }: AnsweringThread, readBatch: ReadBatch | undefined): string {
  const end = cells[WorkerCell.held]!
  if (readBatch === undefined || end === 0) return ''
  cells[WorkerCell.held] = 0
  const packets = readBatch(cells[WorkerCell.atHand]!, end)
  const [first, ...rest] = packets.map((packet) => Buffer.from(packet).toString('hex'))
  return `; lost ${end} packets, while answering ${first}, before ${rest.join(' ') || 'no other'}`
}

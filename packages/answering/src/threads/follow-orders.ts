import type { SnapshotIntake } from './snapshot-intake.ts'
import type { SnapshotMessage, ThreadData } from './thread-data.ts'
import { WorkerCell } from './worker-cells.ts'

/**
 * For threads with an event loop: takes new snapshots, updates the heartbeat, and stops on order. `close` closes the sockets;
 * the thread then ends when its event loop is empty. An empty message wakes the thread to look at its cells.
 */
export function followOrders(data: ThreadData, intake: SnapshotIntake, close: () => void): void {
  const { cells, port } = data
  const poll = (): void => {
    intake.keepUp()
    intake.release()
    if (Atomics.load(cells, WorkerCell.stop) === 0) return
    clearInterval(heartbeat)
    close()
    port.close()
  }
  const heartbeat = setInterval(() => {
    cells[WorkerCell.heartbeat]!++
    poll()
  }, HEARTBEAT_MS)
  port.on('message', (message: SnapshotMessage | undefined) => {
    intake.take([message])
    poll()
  })
}

const HEARTBEAT_MS = 100

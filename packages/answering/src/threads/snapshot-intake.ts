import { receiveMessageOnPort } from 'node:worker_threads'
import type { Runtime, Snapshot } from '@windrose/nameserver'
import { collectGarbage } from '@windrose/system'
import { withChanges } from './snapshot-changes.ts'
import type { SnapshotMessage, ThreadData } from './thread-data.ts'
import { WorkerCell } from './worker-cells.ts'

type IntakeData = Pick<ThreadData, 'port' | 'cells' | 'snapshot'>

/** Updates a runtime with the time and with the snapshots that arrive on the thread's port. */
export class SnapshotIntake {
  readonly #runtime: Runtime
  readonly #data: IntakeData
  readonly #cells: Int32Array
  /** Services of a snapshot that has not arrived completely. */
  #early: Snapshot['services'][number][] = []
  #collections: number

  constructor(runtime: Runtime, data: IntakeData) {
    this.#runtime = runtime
    this.#data = data
    this.#cells = data.cells
    this.#collections = data.cells[WorkerCell.collections]!
  }

  /**
   * Lets go of old snapshots, and frees them if the main thread has asked for it. Call it regularly, also while there are no
   * queries. Unlike `keepUp`, it does not read the clock if there is nothing to do.
   */
  release(): void {
    const cells = this.#cells
    const collections = Atomics.load(cells, WorkerCell.collections)
    if (Atomics.load(cells, WorkerCell.snapshotVersion) !== cells[WorkerCell.takenVersion]) this.keepUp()
    if (collections === this.#collections) return
    this.#collections = collections
    collectGarbage()
  }

  /** Reads the port only if the shared version number shows that a snapshot is waiting. Otherwise this costs a single load. */
  keepUp(): void {
    this.#runtime.protection?.setTime(Date.now())
    const cells = this.#cells
    if (Atomics.load(cells, WorkerCell.snapshotVersion) === cells[WorkerCell.takenVersion]) return
    const messages: (SnapshotMessage | undefined)[] = []
    for (;;) {
      const received = receiveMessageOnPort(this.#data.port) as { message: SnapshotMessage | undefined } | undefined
      if (received === undefined) break
      messages.push(received.message)
    }
    this.take(messages)
  }

  /** Switches to the newest of these snapshots. Empty messages only wake the thread. */
  take(messages: readonly (SnapshotMessage | undefined)[]): void {
    let { snapshot } = this.#runtime
    let last: Extract<SnapshotMessage, { version: number }> | undefined
    for (const message of messages) {
      if (message === undefined) continue
      if ('early' in message) {
        this.#early.push(...message.early)
        continue
      }
      const { changes } = message
      snapshot = withChanges(snapshot, { ...changes, services: [...this.#early, ...changes.services] })
      this.#early = []
      last = message
    }
    if (last === undefined) return
    this.#runtime.take(snapshot, last.load, last.questions)
    this.#data.snapshot = snapshot
    this.#cells[WorkerCell.takenVersion] = last.version
  }
}

import { type MessagePort, receiveMessageOnPort } from 'node:worker_threads'
import type { Runtime, Snapshot } from '@windrose/nameserver'
import { withChanges } from './snapshot-changes.ts'
import type { SnapshotMessage } from './thread-data.ts'
import { WorkerCell } from './worker-cells.ts'

/** Updates a runtime with the time and with the snapshots that arrive on the thread's port. */
export class SnapshotIntake {
  readonly #runtime: Runtime
  readonly #port: MessagePort
  readonly #cells: Int32Array
  /** Services of a snapshot that has not arrived completely. */
  #early: Snapshot['services'][number][] = []

  constructor(runtime: Runtime, port: MessagePort, cells: Int32Array) {
    this.#runtime = runtime
    this.#port = port
    this.#cells = cells
  }

  /** Reads the port only if the shared version number shows that a snapshot is waiting. Otherwise this costs a single load. */
  keepUp(): void {
    this.#runtime.protection?.setTime(Date.now())
    const cells = this.#cells
    if (Atomics.load(cells, WorkerCell.snapshotVersion) === cells[WorkerCell.takenVersion]) return
    const messages: (SnapshotMessage | undefined)[] = []
    for (;;) {
      const received = receiveMessageOnPort(this.#port) as { message: SnapshotMessage | undefined } | undefined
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
    this.#cells[WorkerCell.takenVersion] = last.version
  }
}

import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Snapshot } from '@windrose/nameserver'
import { changesBetween, type SnapshotChanges, shortenChanges } from '../threads/snapshot-changes.ts'
import type { AnsweringThread } from './answering-thread.ts'
import { SnapshotCollector } from './snapshot-collector.ts'

/** Sends snapshots to all answering threads, in order. */
export class SnapshotPublisher {
  readonly #threads: readonly AnsweringThread[]
  readonly #collector: SnapshotCollector
  #latest: Snapshot
  #sent: Snapshot
  /** Pending while a snapshot is being copied. */
  #copying: Promise<void> | undefined

  constructor(threads: readonly AnsweringThread[], first: Snapshot) {
    this.#threads = threads
    this.#collector = new SnapshotCollector(threads)
    this.#latest = this.#sent = first
  }

  /** The snapshot that a thread starts with. */
  get latest(): Snapshot {
    return this.#latest
  }

  /** The last snapshot that was sent completely. The threads count answers by its services. */
  get sent(): Snapshot {
    return this.#sent
  }

  /** Resolves when the threads have been sent all snapshots that were published until now. */
  async settled(): Promise<void> {
    await this.#copying
  }

  publish(snapshot: Snapshot): void {
    const before = this.#latest
    const changes = changesBetween(before, snapshot)
    this.#latest = snapshot
    if (this.#copying === undefined && changes.services.length <= SLICE) {
      this.#send(snapshot, shortenChanges(before, changes))
      return
    }
    const copying = (this.#copying ?? Promise.resolve()).then(async () => {
      await this.#sendInSlices(snapshot, changes)
      if (this.#copying === copying) this.#copying = undefined
    })
    this.#copying = copying
  }

  /** Copies a large number of services in slices, because the main thread has other work. */
  async #sendInSlices(snapshot: Snapshot, changes: SnapshotChanges): Promise<void> {
    const { services } = changes
    let sent = 0
    for (; services.length - sent > SLICE; sent += SLICE) {
      for (const thread of this.#threads) {
        thread.sendEarly(services.slice(sent, sent + SLICE))
        await nextTurn()
      }
    }
    this.#send(snapshot, { ...changes, services: services.slice(sent) })
  }

  #send(snapshot: Snapshot, changes: SnapshotChanges): void {
    for (const thread of this.#threads) thread.publish(snapshot, changes)
    this.#collector.noteReplaced(this.#sent, snapshot)
    this.#sent = snapshot
  }
}

/** Number of services copied at a time: a few milliseconds of work. */
const SLICE = 500

import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads'
import { COUNTER_CELLS, type ProtectionMemory, type Snapshot } from '@windrose/nameserver'
import { keptFile } from '@windrose/system'
import type { ThreadEvent } from '../answering-event.ts'
import { QueryRing, RING_OCTETS } from '../query-log/query-ring.ts'
import type { RelayingThread } from '../relay/main-relay.ts'
import type { Relayed } from '../relay/relayed.ts'
import type { SnapshotChanges } from '../threads/snapshot-changes.ts'
import type { ListenOutcome, SnapshotMessage, ThreadData } from '../threads/thread-data.ts'
import { WORKER_CELLS, WorkerCell } from '../threads/worker-cells.ts'
import { QUESTION_LAYOUT } from '../traffic/counted-questions.ts'
import { type QuerySample, ThreadSamples } from '../traffic/thread-samples.ts'
import { widenCount } from '../widen-count.ts'
import { ThreadCells } from './thread-cells.ts'
import { LOAD_LAYOUT } from './thread-load.ts'

/** Events for the supervisor of a thread. */
export interface ThreadEvents {
  /** Called when the thread has ended without an order to. `message` is its last error. */
  readonly died: (message: string) => void
  /** Called when the thread reports something for the log. */
  readonly log: (event: ThreadEvent) => void
  /** Called when the thread passes on a NOTIFY or an UPDATE. */
  readonly relayed: (message: Relayed, from: RelayingThread) => void
}

/** One answering thread, seen from the main thread. After a failure it can be started again, and its counters continue. */
export class AnsweringThread {
  readonly name: string
  readonly cells: Int32Array = new Int32Array(new SharedArrayBuffer(WORKER_CELLS * 4))
  readonly counters: Float64Array = new Float64Array(new SharedArrayBuffer(COUNTER_CELLS * 8))
  readonly queries: SharedArrayBuffer = new SharedArrayBuffer(RING_OCTETS)
  restarts = 0
  readonly #load = new ThreadCells(LOAD_LAYOUT)
  readonly #questions = new ThreadCells(QUESTION_LAYOUT)
  readonly #samples = new ThreadSamples()
  readonly #file: URL
  readonly #own: object
  readonly #protection: ProtectionMemory
  readonly #events: ThreadEvents
  #worker: Worker | undefined
  #port: MessagePort | undefined
  #stopping = false
  #losses = { sendFailures: 0, unlogged: 0 }
  /** The error that ended the worker, if it reported one. */
  #lastWord = ''

  /** `own` is the start data of this kind of thread, besides the common ThreadData. */
  constructor(parts: { name: string; file: URL; own: object; protection: ProtectionMemory; events: ThreadEvents }) {
    this.name = parts.name
    this.#file = parts.file
    this.#own = parts.own
    this.#protection = parts.protection
    this.#events = parts.events
  }

  /** Starts loading the worker's code, which takes a while, so that `start` is faster later. */
  load(): Worker {
    const worker = new Worker(keptFile(this.#file), { name: this.name })
    this.#worker = worker
    this.#lastWord = 'ended without an error'
    worker.on('error', (error) => {
      this.#lastWord = error instanceof Error ? (error.stack ?? error.message) : String(error)
    })
    worker.once('exit', (code) => {
      this.#port?.close()
      // Otherwise a later stop would wait for an exit that has already happened.
      if (this.#worker === worker) this.#worker = undefined
      if (!this.#stopping) this.#events.died(`${this.#lastWord} (exit code ${code})`)
    })
    return worker
  }

  /** Starts answering. Resolves when the thread answers or when it cannot listen. */
  start(snapshot: Snapshot): Promise<ListenOutcome> {
    const worker = this.#worker ?? this.load()
    const { port1, port2 } = new MessageChannel()
    this.#port = port1
    this.cells[WorkerCell.ready] = 0
    const version = this.cells[WorkerCell.snapshotVersion]!
    this.cells[WorkerCell.takenVersion] = version
    const { name, cells, counters, queries } = this
    const counting = { ...this.#follow(snapshot, version), samples: this.#samples.memory }
    const shared = { cells, counters, protection: this.#protection, queries, ...counting }
    const data: ThreadData = { ...this.#own, ...shared, name, snapshot, port: port2 }
    worker.postMessage(data, [port2])
    return new Promise((resolve, reject) => {
      // A thread answers on its first address before it has bound the last one, so the outcome may not be the first message.
      worker.on('message', (message: ListenOutcome | Relayed | ThreadEvent) => {
        if (message.kind === 'listening' || message.kind === 'refused') resolve(message)
        else if (message.kind === 'notify' || message.kind === 'update') {
          this.#events.relayed(message, { cells, post: (response) => worker.postMessage(response) })
        } else this.#events.log(message)
      })
      worker.once('exit', () => reject(new Error(`thread ${name} did not start: ${this.#lastWord}`)))
    })
  }

  /** Ends a worker that does not respond. `died` is then called with `why`. */
  abandon(why: string): void {
    this.cells[WorkerCell.ready] = 0
    this.#lastWord = why
    void this.#worker?.terminate()
  }

  /** Sends some services of the next snapshot in advance. */
  sendEarly(early: Snapshot['services']): void {
    this.#port?.postMessage({ early } satisfies SnapshotMessage)
  }

  /**
   * Sends a snapshot to the thread. `changes` are relative to the snapshot published before, or to the one that the thread was started
   * with.
   */
  publish(snapshot: Snapshot, changes: SnapshotChanges): void {
    const version = this.cells[WorkerCell.snapshotVersion]! + 1
    const message: SnapshotMessage = { version, changes, ...this.#follow(snapshot, version) }
    this.#port?.postMessage(message)
    Atomics.store(this.cells, WorkerCell.snapshotVersion, version)
  }

  /** Prepares counting by a snapshot that the thread uses from this version on. */
  #follow(snapshot: Snapshot, version: number): Pick<ThreadData, 'load' | 'questions'> {
    this.#samples.follow(snapshot, version)
    return { load: this.#load.cellsOf(snapshot, version), questions: this.#questions.cellsOf(snapshot, version) }
  }

  /** The queries it has counted: see QUESTION_LAYOUT. */
  readQuestions(): Float64Array {
    return this.#questions.read(this.cells[WorkerCell.takenVersion]!)
  }

  /** The answers it has counted: see LOAD_LAYOUT. */
  readLoad(): Float64Array {
    return this.#load.read(this.cells[WorkerCell.takenVersion]!)
  }

  /** The responses that it could not send, and the queries that are missing from the log. Call it at least every few minutes. */
  readLosses(): { readonly sendFailures: number; readonly unlogged: number } {
    this.#losses = {
      sendFailures: widenCount(this.#losses.sendFailures, this.cells[WorkerCell.sendFailures]!),
      unlogged: widenCount(this.#losses.unlogged, new QueryRing(this.queries).lost),
    }
    return this.#losses
  }

  takeSamples(): QuerySample[] {
    return this.#samples.take(Atomics.load(this.cells, WorkerCell.takenVersion))
  }

  /** Lets the thread answer the queries that have arrived, and ends it after `graceMs`. Resolves when it has exited. */
  async stop(graceMs: number): Promise<void> {
    this.#stopping = true
    const worker = this.#worker
    if (worker === undefined) return
    const gone = new Promise<void>((resolve) => worker.once('exit', () => resolve()))
    Atomics.store(this.cells, WorkerCell.stop, 1)
    this.#port?.postMessage(undefined)
    const late = setTimeout(() => void worker.terminate(), graceMs)
    await gone
    clearTimeout(late)
  }
}

import { setTimeout as sleep } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { keptFile } from '@windrose/system'
import { WorkerCell } from '../threads/worker-cells.ts'
import type { QueryLogData, QueryLogFailure, QueryLogOrder } from './query-log-thread.ts'

/** Settings of the query log. */
export interface QueryLogSettings {
  /** Absolute path. */
  readonly file: string
  /** One query in this many is logged. */
  readonly oneIn: number
}

/** The parts of an answering thread that the log needs. */
interface LoggedThread {
  readonly cells: Int32Array
  readonly queries: SharedArrayBuffer
}

/**
 * The query log of all answering threads. Each thread writes its queries to a ring in memory, and one other thread writes them to
 * the file, so a slow disk never delays answers. That thread starts when the log is first turned on.
 */
export class QueryLog {
  readonly #threads: readonly LoggedThread[]
  readonly #onFailure: (message: string) => void
  #file: string | null = null
  #writer: Worker | undefined

  /** Makes the log of these threads. `onFailure` is called when the log cannot be written. */
  constructor(threads: readonly LoggedThread[], onFailure: (message: string) => void) {
    this.#threads = threads
    this.#onFailure = onFailure
  }

  /** Applies new settings. If undefined, nothing is logged. */
  follow(settings: QueryLogSettings | undefined): void {
    for (const { cells } of this.#threads) cells[WorkerCell.logOneIn] = settings?.oneIn ?? 0
    const file = settings?.file ?? null
    if (file === this.#file) return
    try {
      this.#writer ??= this.#startWriter()
    } catch (error) {
      // The system may allow no more threads at the moment.
      this.#fail(error as Error)
      return
    }
    this.#file = file
    this.#writer.postMessage({ file } satisfies QueryLogOrder)
  }

  #fail({ message }: Error): void {
    this.#onFailure(`the query log failed, reload to start it again: ${message}`)
  }

  /**
   * Resolves when everything is written, at the latest after a second: a disk that does not respond must not keep the server from
   * stopping.
   */
  async stop(): Promise<void> {
    const writer = this.#writer
    if (writer === undefined) return
    const gone = new Promise((resolve) => writer.once('exit', resolve))
    writer.postMessage('end' satisfies QueryLogOrder)
    await Promise.race([gone, sleep(GRACE_MS, undefined, { ref: false })])
    // Has no effect while the thread waits for the disk.
    void writer.terminate()
  }

  #startWriter(): Worker {
    const workerData: QueryLogData = { rings: this.#threads.map(({ queries }) => queries) }
    const writer = new Worker(keptFile(new URL('./query-log-thread.js', import.meta.url)), {
      workerData,
      name: 'query-log',
    })
    writer.on('message', ({ file, code }: QueryLogFailure) => {
      this.#onFailure(`cannot write the query log ${file} (${code}): queries are answered, but not logged`)
    })
    writer.on('error', (error: Error) => this.#fail(error))
    writer.once('exit', () => {
      this.#writer = undefined
      this.#file = null
    })
    return writer
  }
}

const GRACE_MS = 1000

import { Worker } from 'node:worker_threads'

/**
 * Workers that load their code in advance, while the configuration is compiled and another core is free. One for each file;
 * unused ones are ended.
 */
export class SpareThreads {
  readonly #workers = new Map<string, Worker>()

  constructor(files: readonly URL[]) {
    for (const file of files) {
      const worker = new Worker(file)
      // The AnsweringThread that takes the worker handles its errors. Until then a failed worker is only removed from the list.
      worker.once('error', () => undefined)
      worker.once('exit', () => this.#workers.delete(file.href))
      worker.unref()
      this.#workers.set(file.href, worker)
    }
  }

  /** A worker that runs this file, if there is one. */
  take(file: URL): Worker | undefined {
    const worker = this.#workers.get(file.href)
    this.#workers.delete(file.href)
    worker?.removeAllListeners()
    worker?.ref()
    return worker
  }

  /** Ends the unused ones. */
  end(): void {
    for (const worker of this.#workers.values()) void worker.terminate()
    this.#workers.clear()
  }
}

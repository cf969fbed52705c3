import { type ChildProcess, spawn } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { Flood, FloodResult } from './flood.ts'
import type { Load, LoadResult } from './load.ts'

/**
 * Priority of the generator, so that the benchmark itself does not disturb it on its core. Without the permission it stays at 0.
 */
export const NICE = -10

/** A message to the generator's process. */
export type Job = { readonly load: Load } | { readonly flood: Flood }

/** The load generator, in its own process on its own core. */
export class GeneratorProcess {
  readonly #child: ChildProcess

  constructor(core: string) {
    const file = fileURLToPath(new URL('load-process.js', import.meta.url))
    this.#child = spawn('taskset', ['-c', core, 'nice', '-n', `${NICE}`, process.execPath, file], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
  }

  /** Runs one load to its end. Only one load runs at a time. */
  run(load: Load): Promise<LoadResult> {
    return this.#ask({ load })
  }

  /** Runs one flood to its end. */
  flood(flood: Flood): Promise<FloodResult> {
    return this.#ask({ flood })
  }

  #ask<Result>(job: Job): Promise<Result> {
    return new Promise((resolve, reject) => {
      const ended = (code: number | null): void => reject(new Error(`the generator ended with ${code}`))
      this.#child.once('exit', ended)
      this.#child.once('message', (result) => {
        this.#child.off('exit', ended)
        resolve(result as Result)
      })
      this.#child.send(job)
    })
  }

  stop(): void {
    this.#child.kill()
  }
}

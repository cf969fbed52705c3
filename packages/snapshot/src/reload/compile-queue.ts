import type { Log, Machine } from '@windrose/system'
import type { FileSource } from '../file-source.ts'
import type { LoadStatus } from './load-status.ts'

/** What reloads, pending zones, renewals and geo updates share. Each waits in the queue, prepares, serves and notes the outcome. */
export interface LoadContext extends Pick<Machine, 'clock' | 'disk'> {
  readonly files: FileSource
  readonly queue: CompileQueue
  readonly status: LoadStatus
  readonly log: Log
  readonly stopping: AbortSignal
}

type CompileKind = 'config' | 'learnt' | 'geo' | 'zones' | 'keys' | 'hosts'

/** Runs one compilation at a time. */
export class CompileQueue {
  readonly #yieldCpu: (isBusy: boolean) => void
  readonly #waiting = new Map<CompileKind, Promise<unknown>>()
  #last: Promise<unknown> = Promise.resolve()

  /** Compiling takes a core for seconds. `yieldCpu` notifies the answering threads when it starts (true) and ends (false). */
  constructor(yieldCpu: (isBusy: boolean) => void) {
    this.#yieldCpu = yieldCpu
  }

  /** At most one request of each kind waits; further requests of that kind get its result. */
  inTurn<Result>(kind: CompileKind, compile: () => Promise<Result>): Promise<Result> {
    const waiting = this.#waiting.get(kind) as Promise<Result> | undefined
    if (waiting !== undefined) return waiting
    const turn = this.alone(() => {
      this.#waiting.delete(kind)
      return compile()
    })
    this.#waiting.set(kind, turn)
    return turn
  }

  /** Takes a turn that is never merged with another request. */
  alone<Result>(compile: () => Promise<Result>): Promise<Result> {
    const turn = this.#last.then(async () => {
      this.#yieldCpu(true)
      return compile().finally(() => this.#yieldCpu(false))
    })
    this.#last = turn.catch(() => undefined)
    return turn
  }
}

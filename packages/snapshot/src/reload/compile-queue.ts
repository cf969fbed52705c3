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

interface Turn {
  readonly isUrgent: boolean
  readonly begin: () => void
}

/** Runs one compilation at a time. The way back goes first, and the compilation that it has to wait for is hurried too. */
export class CompileQueue {
  readonly #yieldCpu: (isBusy: boolean) => void
  readonly #waiting = new Map<CompileKind, Promise<unknown>>()
  readonly #hurry: (isHurried: boolean) => void
  /** The first turn is running, and the urgent ones follow it. */
  readonly #turns: Turn[] = []

  /**
   * Compiling takes a core for seconds. `yieldCpu` notifies the answering threads when it starts (true) and ends (false). `hurry` is
   * told whether an urgent turn waits or runs.
   */
  constructor(yieldCpu: (isBusy: boolean) => void, hurry: (isHurried: boolean) => void = () => undefined) {
    this.#hurry = hurry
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
  async alone<Result>(compile: () => Promise<Result>, isUrgent = false): Promise<Result> {
    const turns = this.#turns
    await new Promise<void>((begin) => {
      const overtaken = isUrgent ? turns.findIndex((turn, i) => i > 0 && !turn.isUrgent) : -1
      turns.splice(overtaken < 0 ? turns.length : overtaken, 0, { isUrgent, begin })
      if (isUrgent) this.#hurry(true)
      if (turns.length === 1) begin()
    })
    this.#yieldCpu(true)
    try {
      return await compile()
    } finally {
      this.#yieldCpu(false)
      turns.shift()
      this.#hurry(turns[0]?.isUrgent === true)
      turns[0]?.begin()
    }
  }
}

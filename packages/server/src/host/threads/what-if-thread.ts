import { COMPILE_LIMIT_MS } from '@windrose/snapshot'
import { type Clock, realClock, SharedUsage } from '@windrose/system'
import type { WhatIfResult, WhatIfRunner, WhatIfTask } from '@windrose/what-if'
import { type TaskFailure, TaskThread } from './task-thread.ts'

/**
 * Runs what-if tasks in a thread with a lower priority than those that answer clients. An urgent task runs at normal priority, and
 * in a second thread if the first is busy. So it neither waits for a large plan nor displaces it. A task has as much time as a
 * compilation, so that a busy machine does not refuse the plan of a change that it could apply.
 */
export class WhatIfThread implements WhatIfRunner {
  readonly #clock: Clock
  readonly #thread: TaskThread
  readonly #second: TaskThread
  readonly #asked = new SharedUsage()

  /** `entry` is the code of the thread. `megabytes` limits its objects; client maps and tries are outside this limit. */
  constructor(
    clock: Clock = realClock,
    entry: URL = new URL('./what-if-worker.js', import.meta.url),
    megabytes: number = MEGABYTES_MAX,
  ) {
    this.#clock = clock
    const options = { name: 'what-if', entry, resourceLimits: { maxOldGenerationSizeMb: megabytes } }
    this.#thread = new TaskThread(clock, options)
    this.#second = new TaskThread(clock, options)
  }

  async run<Task extends WhatIfTask>(
    task: Task,
    caller = '',
    signal?: AbortSignal,
    isUrgent = false,
  ): Promise<WhatIfResult<Task>> {
    const overuse = this.#asked.findOveruse(ASKED, caller, 1, ASKED_MAX)
    if (overuse !== undefined) return { unavailable: `${overuse}: try again later` }
    this.#asked.add(ASKED, caller, 1)
    try {
      // Making a large state holds up this thread, and so does sending it: other work comes in between.
      await this.#clock.sleep(0)
      const isBeside = isUrgent && this.#thread.isBusy
      const options = { caller, signal, deadlineMs: COMPILE_LIMIT_MS, isUrgent, endsAtRest: isBeside }
      const outcome = await (isBeside ? this.#second : this.#thread).run<WhatIfResult<Task>>(task, options)
      return 'answer' in outcome ? outcome.answer : { unavailable: explain(outcome) }
    } finally {
      this.#asked.add(ASKED, caller, -1)
    }
  }

  /** Stops the running task and all waiting ones. */
  async stop(): Promise<void> {
    await Promise.all([this.#thread.stop(), this.#second.stop()])
  }
}

function explain(outcome: TaskFailure): string {
  if (outcome.failure === 'crashed') return `it failed: ${outcome.message}`
  if (outcome.failure !== 'late') return 'it was stopped'
  return `stopped after ${COMPILE_LIMIT_MS / 1000} s, because the server is too busy or the question too large: check the load of its machine`
}

const ASKED = 'plans, simulations, replays and explanations are waiting'
/** Each waiting task holds a copy of the served state. */
const ASKED_MAX = 8

/** Several times what a simulation with the largest City database and a log of a million lines needs. */
const MEGABYTES_MAX = 2048

import { setImmediate as turn } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { holdMemory, keptFile, returnMemory, Usage } from '@windrose/system'
import type { WhatIfResult, WhatIfRunner, WhatIfTask } from './what-if-task.ts'

/**
 * Runs what-if tasks one at a time in another thread. The thread has a lower priority than those that answer clients, and ends
 * when it takes too long or has nothing to do.
 */
export class WhatIfThread implements WhatIfRunner {
  readonly #limits: WhatIfLimits
  readonly #entry: URL
  #worker: Worker | undefined
  #idle: NodeJS.Timeout | undefined
  /** These end the running task. */
  #settle: (answer: WhatIfResult) => void = () => undefined
  #fail: (why: string) => void = () => undefined
  /** These settle when the newest task in the line, or of a caller, has its answer. */
  #last: Promise<unknown> = Promise.resolve()
  readonly #lastOf = new Map<string, Promise<unknown>>()
  readonly #asked = new Usage()
  #isStopped = false

  /** `entry` is the code of the thread. */
  constructor(limits: WhatIfLimits = LIMITS, entry: URL = new URL('./what-if-worker.js', import.meta.url)) {
    this.#limits = limits
    this.#entry = entry
  }

  async run<Task extends WhatIfTask>(task: Task, caller = ''): Promise<WhatIfResult<Task>> {
    const overuse = this.#asked.findOveruse(ASKED, caller, 1, ASKED_MAX)
    if (overuse !== undefined) return { unavailable: `${overuse}: try again later` }
    this.#asked.add(ASKED, caller, 1)
    // A caller has one task at a time in the common line, so callers take turns.
    const answer = (this.#lastOf.get(caller) ?? Promise.resolve()).then(() => this.#inLine(task))
    this.#lastOf.set(
      caller,
      answer.catch(() => undefined),
    )
    try {
      return await answer
    } finally {
      this.#asked.add(ASKED, caller, -1)
      if (this.#asked.of(ASKED, caller) === 0) this.#lastOf.delete(caller)
    }
  }

  #inLine<Task extends WhatIfTask>(task: Task): Promise<WhatIfResult<Task>> {
    const answer = this.#last.then(() => this.#answer(task))
    // If no thread can be started now, the next task may get one.
    this.#last = answer.catch(() => undefined)
    return answer
  }

  async #answer<Task extends WhatIfTask>(task: Task): Promise<WhatIfResult<Task>> {
    // Making a large state holds up this thread, and so does sending it: others get a turn in between.
    await turn()
    clearTimeout(this.#idle)
    if (this.#isStopped) return { unavailable: 'it was stopped' }
    const { seconds } = this.#limits
    const worker = this.#worker ?? this.#start()
    let timer: NodeJS.Timeout | undefined
    let isIntact = true
    try {
      worker.postMessage(task)
      return await new Promise((resolve) => {
        this.#settle = (answer) => resolve(answer as WhatIfResult<Task>)
        this.#fail = (why) => {
          isIntact = false
          resolve({ unavailable: why })
        }
        timer = setTimeout(this.#fail, seconds * 1000, `stopped after ${seconds} s`)
      })
    } finally {
      clearTimeout(timer)
      // Wait until its memory is free.
      if (!isIntact) await this.#end()
      this.#idle = setTimeout(() => this.#end(), IDLE_MS).unref()
    }
  }

  #start(): Worker {
    const { megabytes } = this.#limits
    void holdMemory()
    const worker = new Worker(keptFile(this.#entry), {
      name: 'what-if',
      resourceLimits: { maxOldGenerationSizeMb: megabytes, maxYoungGenerationSizeMb: YOUNG_MEGABYTES },
    })
    worker.on('message', (answer) => this.#settle(answer))
    worker.on('error', ({ message }) => this.#fail(`it failed: ${message}`))
    worker.on('exit', () => {
      void returnMemory()
      if (this.#worker !== worker) return
      this.#worker = undefined
      this.#fail('it was stopped')
    })
    this.#worker = worker
    return worker
  }

  async #end(): Promise<void> {
    const worker = this.#worker
    this.#worker = undefined
    await worker?.terminate()
  }

  /** Stops the running task and all waiting ones. */
  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#worker?.terminate()
  }
}

/** Half of a short task is loading the code, and an incident asks for each of its services. */
const IDLE_MS = 2000

const ASKED = 'plans, simulations, replays and explanations are waiting'
/** Each waiting task holds a copy of the served state. */
const ASKED_MAX = 8

interface WhatIfLimits {
  readonly seconds: number
  /** For the objects of the thread; client maps and tries are outside this limit. */
  readonly megabytes: number
}

/** Several times what a simulation with the largest City database and a log of a million lines needs. */
const LIMITS: WhatIfLimits = { seconds: 60, megabytes: 2048 }

const YOUNG_MEGABYTES = 128

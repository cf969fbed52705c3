import { setImmediate as turn } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { holdMemory, keptFile, returnMemory } from '@windrose/system'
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
  /** Settles when the newest task has its answer. */
  #last: Promise<unknown> = Promise.resolve()
  #asked = 0
  #isStopped = false

  /** `entry` is the code of the thread. */
  constructor(limits: WhatIfLimits = LIMITS, entry: URL = new URL('./what-if-worker.js', import.meta.url)) {
    this.#limits = limits
    this.#entry = entry
  }

  async run<Task extends WhatIfTask>(task: Task): Promise<WhatIfResult<Task>> {
    if (this.#asked === ASKED_MAX) {
      return { unavailable: `${ASKED_MAX} simulations, replays or area explanations are waiting: try again later` }
    }
    this.#asked++
    const answer = this.#last.then(() => this.#answer(task))
    // If no thread can be started now, the next task may get one.
    this.#last = answer.catch(() => undefined)
    try {
      return await answer
    } finally {
      this.#asked--
    }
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

import { type ResourceLimits, Worker } from 'node:worker_threads'
import { type Cancel, type Clock, keptFile, restoreThread, within, yieldThread } from '@windrose/system'

/** The name and the code of a `TaskThread`. */
export interface ThreadOptions {
  readonly name: string
  /** Its code calls `answerTasks`. Before an answer it may post `'loaded'`. */
  readonly entry: URL
  readonly resourceLimits?: ResourceLimits
}

/** The deadline and the priority of one task. */
export interface TaskOptions {
  /** Counted from the start of the task, without its time in the line. Default: none. */
  readonly deadlineMs?: number
  /** Callers take turns: one with many tasks delays another by one task at most. */
  readonly caller?: string
  /** Takes a waiting task out of the line, and ends the thread of a running one. */
  readonly signal?: AbortSignal | undefined
  /** Whether the thread ends with this answer. */
  readonly isLast?: (answer: unknown) => boolean
  /** The thread takes the tasks that follow at once, but is not kept even if it is small. */
  readonly endsAtRest?: boolean
  /** It runs at normal priority. Other tasks have the lowest of the process. */
  readonly isUrgent?: boolean
  /** Called when the thread has loaded its code. */
  readonly onLoaded?: () => void
}

/** Why a task has no answer. */
export type TaskFailure =
  | { readonly failure: 'late' | 'cancelled' | 'stopped' }
  | { readonly failure: 'crashed'; readonly message: string }
  | { readonly failure: 'exited'; readonly code: number }

type Outcome = { readonly answer: unknown } | TaskFailure

interface Job extends TaskOptions {
  readonly task: unknown
  readonly resolve: (outcome: Outcome) => void
  readonly reject: (error: unknown) => void
}

interface Thread {
  readonly worker: Worker
  readonly file: URL
  endsAtRest?: boolean
  /** Its number in the system, once it has reported that. */
  systemThread?: number
  isBehind: boolean
}

/**
 * Runs tasks one at a time in a worker thread, which starts on demand and ends when it fails or has nothing to do. So the work
 * takes neither time nor lasting memory from the threads that answer. A small thread is kept for a minute, because most of a small
 * task is loading and optimising the code.
 */
export class TaskThread {
  readonly #clock: Clock
  readonly #options: ThreadOptions
  /** The waiting tasks by caller. The first caller is next. */
  readonly #lines = new Map<string, Set<Job>>()
  #thread: Thread | undefined
  #running: { readonly job: Job; readonly end: (outcome: Outcome) => void } | undefined
  #cancelIdleEnd: Cancel | undefined
  #cancelDeadline: Cancel | undefined
  #isWorking = false
  #isStopped = false
  #isHurried = false

  constructor(clock: Clock, options: ThreadOptions) {
    this.#clock = clock
    this.#options = options
  }

  /** Rejects if the system allows no more threads at the moment, or if the task cannot be sent. */
  async run<Answer>(task: unknown, options: TaskOptions = {}): Promise<{ readonly answer: Answer } | TaskFailure> {
    const { caller = '', signal } = options
    if (this.#isStopped) return { failure: 'stopped' }
    if (signal?.aborted) return { failure: 'cancelled' }
    const line = this.#lines.getOrInsertComputed(caller, () => new Set())
    let cancel = (): void => undefined
    const outcome = await new Promise<Outcome>((resolve, reject) => {
      const job = { ...options, task, resolve, reject }
      cancel = () => {
        if (line.delete(job)) resolve({ failure: 'cancelled' })
        else if (this.#running?.job === job) this.#running.end({ failure: 'cancelled' })
      }
      signal?.addEventListener('abort', cancel)
      line.add(job)
      void this.#work()
    }).finally(() => signal?.removeEventListener('abort', cancel))
    return outcome as { readonly answer: Answer } | TaskFailure
  }

  /** Whether a new task would have to wait. */
  get isBusy(): boolean {
    return this.#running !== undefined || this.#lines.values().some(({ size }) => size > 0)
  }

  /**
   * While true, all tasks count as urgent. Without CAP_SYS_NICE a thread cannot get its priority back, so the running task begins
   * again in a new one, with its whole deadline. It must therefore be safe to repeat.
   */
  hurry(isHurried: boolean): void {
    this.#isHurried = isHurried
    const running = this.#running
    if (running === undefined || this.#setPriority(running.job)) return
    try {
      this.#send(running.job)
    } catch (error) {
      running.end({ failure: 'crashed', message: (error as Error).message })
    }
  }

  /** Ends the running task and all waiting ones, and refuses later ones. */
  async stop(): Promise<void> {
    this.#isStopped = true
    for (const line of this.#lines.values()) {
      for (const { resolve } of line) resolve({ failure: 'stopped' })
      line.clear()
    }
    this.#running?.end({ failure: 'stopped' })
    await this.#endThread()
  }

  async #work(): Promise<void> {
    if (this.#isWorking) return
    this.#isWorking = true
    this.#cancelIdleEnd?.()
    for (const [caller, line] of this.#lines) {
      const [job] = line
      if (job !== undefined) {
        line.delete(job)
        await this.#perform(job).catch(job.reject)
        // Sending a large task holds up this thread: other work comes in between.
        await this.#clock.sleep(0)
      }
      // The loop also visits entries that are added meanwhile, so this moves the caller to the end.
      this.#lines.delete(caller)
      if (line.size > 0) this.#lines.set(caller, line)
    }
    this.#isWorking = false
    if (this.#thread === undefined) return
    this.#thread.worker.unref()
    this.#cancelIdleEnd = this.#clock.after(KEPT_MS, () => this.#endThread())
  }

  async #perform(job: Job): Promise<void> {
    this.#send(job)
    const outcome = await new Promise<Outcome>((end) => {
      this.#running = { job, end }
    })
    this.#cancelDeadline?.()
    this.#running = undefined
    job.resolve(outcome)
    // The next task waits until the memory of a failed thread is free. A thread that hangs in a system call cannot be ended.
    if ('failure' in outcome) await within(this.#clock, ENDING_MS, this.#endThread())
    else if (job.isLast?.(outcome.answer)) void this.#endThread()
  }

  #send(job: Job): void {
    // A new thread begins at normal priority, and needs no permission for that.
    if (!this.#setPriority(job)) void this.#endThread()
    const worker = this.#demandWorker()
    if (job.endsAtRest) this.#thread!.endsAtRest = true
    worker.postMessage(job.task)
    this.#cancelDeadline?.()
    if (job.deadlineMs !== undefined)
      this.#cancelDeadline = this.#clock.after(job.deadlineMs, () => this.#running?.end({ failure: 'late' }))
  }

  /** False if the thread stays behind, although the job is urgent. */
  #setPriority({ isUrgent }: Job): boolean {
    const thread = this.#thread
    if (thread?.systemThread === undefined) return true
    if (!isUrgent && !this.#isHurried) {
      thread.isBehind ||= yieldThread(thread.systemThread)
      return true
    }
    thread.isBehind &&= !restoreThread(thread.systemThread)
    return !thread.isBehind
  }

  #demandWorker(): Worker {
    const file = keptFile(this.#options.entry)
    // A thread that began before the program was copied would load its parts from the installed one.
    if (this.#thread?.file.href !== file.href) void this.#endThread()
    this.#thread ??= { worker: this.#start(file), file, isBehind: false }
    this.#thread.worker.ref()
    return this.#thread.worker
  }

  #start(file: URL): Worker {
    const { name, resourceLimits = {} } = this.#options
    const worker = new Worker(file, { name, resourceLimits })
    const isPresent = (): boolean => this.#thread?.worker === worker
    worker.on('message', (answer) => {
      if (!isPresent()) return
      if (answer === 'loaded') this.#running?.job.onLoaded?.()
      else if (answer === 'small' || answer === 'large') this.#rest(answer)
      else if (answer?.systemThread !== undefined) this.#identify(answer.systemThread)
      else this.#running?.end({ answer })
    })
    worker.on('error', ({ message }) => {
      if (isPresent()) this.#running?.end({ failure: 'crashed', message })
    })
    worker.on('exit', (code) => {
      if (!isPresent()) return
      this.#thread = undefined
      this.#running?.end({ failure: 'exited', code })
    })
    return worker
  }

  #identify(systemThread: number): void {
    this.#thread!.systemThread = systemThread
    if (this.#running !== undefined) this.#setPriority(this.#running.job)
  }

  #rest(size: 'small' | 'large'): void {
    // The report may have crossed the next task.
    if (this.#running !== undefined) return
    const { file, endsAtRest } = this.#thread!
    if (size === 'large' || endsAtRest || file.href !== keptFile(this.#options.entry).href) void this.#endThread()
  }

  async #endThread(): Promise<void> {
    const worker = this.#thread?.worker
    // Forget it first: a task must not get a thread that is ending.
    this.#thread = undefined
    this.#cancelIdleEnd?.()
    await worker?.terminate()
  }
}

const KEPT_MS = 60_000
const ENDING_MS = 5000

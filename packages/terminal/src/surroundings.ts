import { AsyncLocalStorage } from 'node:async_hooks'
import type { Readable, Writable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'

interface Terminal {
  readonly isTTY?: boolean
  readonly columns?: number
}

/** What a run of the command has around it. The real command passes `process`; a test passes its own. */
export interface Surroundings {
  readonly stdin: Readable & Terminal
  readonly stdout: Writable & Terminal
  readonly stderr: Writable & Terminal
  /** Variables in addition to those of the process. */
  readonly env?: NodeJS.ProcessEnv
  /** The working directory. */
  readonly directory?: string
  /** Stands for Ctrl-C. */
  readonly signal?: AbortSignal
}

const storage = new AsyncLocalStorage<Surroundings>()

/** The surroundings of the verb that calls this. */
export function surroundings(): Surroundings {
  return storage.getStore() ?? process
}

/**
 * Runs `work` in these surroundings. Runs may overlap. But Node and libraries take the variables and the directory from the
 * process, so a run that names either changes the process while it lasts, and waits for earlier such runs.
 */
export function withSurroundings<T>(given: Surroundings, work: () => Promise<T>): Promise<T> {
  // A storage that is in use slows down every promise, which a server would pay for.
  if (given === process) return work()
  if (given.env === undefined && given.directory === undefined) return storage.run(given, work)
  const result = queue.then(() => inChangedProcess(given, () => storage.run(given, work)))
  queue = result.catch(() => undefined)
  return result
}

let queue: Promise<unknown> = Promise.resolve()

async function inChangedProcess<T>({ env = {}, directory = '.' }: Surroundings, work: () => Promise<T>): Promise<T> {
  const before = { env: { ...process.env }, directory: process.cwd() }
  process.chdir(directory)
  Object.assign(process.env, env)
  try {
    return await work()
  } finally {
    for (const name of Object.keys(env)) delete process.env[name]
    Object.assign(process.env, before.env)
    process.chdir(before.directory)
  }
}

/** The reason of an aborted signal of `interruptible`. If a verb throws it, the process ends by that signal. */
export class Interrupted extends Error {
  readonly signal: NodeJS.Signals

  constructor(signal: NodeJS.Signals) {
    super(`interrupted by ${signal}`)
    this.signal = signal
  }
}

/**
 * Lets `work` handle Ctrl-C, SIGTERM and the `further` signals; a second Ctrl-C ends the process. Outside of it they end the process at
 * once, which also stops a long computation and closes the connection of a request.
 */
export async function interruptible<T>(
  work: (signal: AbortSignal) => Promise<T>,
  further: readonly NodeJS.Signals[] = [],
): Promise<T> {
  const { signal } = surroundings()
  if (signal !== undefined) return work(signal)
  const stop = new AbortController()
  const interrupt = (name: NodeJS.Signals): void => stop.abort(new Interrupted(name))
  const names = ['SIGINT', 'SIGTERM', ...further] as const
  for (const name of names) process.once(name, interrupt)
  try {
    return await work(stop.signal)
  } finally {
    for (const name of names) process.off(name, interrupt)
  }
}

/** Waits. Rejects when the signal of the surroundings aborts. */
export function pause(ms: number): Promise<void> {
  return sleep(ms, undefined, { signal: surroundings().signal })
}

import { setFlagsFromString } from 'node:v8'
import { Worker } from 'node:worker_threads'
import { holdMemory, keptFile, returnMemory } from '@windrose/system'
import { COMPILE_LIMIT_MS } from './compile-limit.ts'
import type {
  Compiled,
  CompiledZones,
  CompileRefusal,
  CompileRequest,
  Compiler,
  CompileTask,
  ConfigurationFiles,
  Geography,
} from './compiled.ts'

const ENTRY = new URL('./compile-worker.js', import.meta.url)

/** Compiles in a thread that soon ends, so that a large configuration takes neither time nor memory from answering. */
export const compileThread: Compiler = compileWithin(COMPILE_LIMIT_MS)

/** Aborts a request that takes longer and ends its thread, so that the next one can start. */
export function compileWithin(deadlineMs: number, entry: URL = ENTRY): Compiler {
  return {
    everything: (files) => run<Compiled>({ kind: 'everything', files }, BEHIND, deadlineMs, entry).result,
    zones: (files, geography) =>
      run<CompiledZones>({ kind: 'zones', files, geography }, BEHIND, deadlineMs, entry).result,
    geography: (geo) => run<Geography>({ kind: 'geography', geo }, BEHIND, deadlineMs, entry).result,
  }
}

/**
 * Compiles for the start of the server: at normal priority, unless another process answers until then (`isSuccessor`). `loaded`
 * resolves when the thread has loaded its code.
 */
export function beginEverything(files: ConfigurationFiles, isSuccessor: boolean): Begun<Compiled> {
  return run({ kind: 'everything', files }, isSuccessor)
}

export interface Begun<Result> {
  readonly loaded: Promise<void>
  readonly result: Promise<Result | CompileRefusal>
}

const YOUNG_MEGABYTES = 12

/** By default V8 lets a heap grow to four times its live objects, and that garbage would be most of the peak memory. */
const HEAP_GROWTH_PERCENT = 30

/** Half of a small reload is loading the code, and zone transfers often come one after the other. */
const IDLE_MS = 1000

/** The thread has a lower priority than answering threads. */
const BEHIND = true

function failure(why: string, thread: NonNullable<CompileRefusal['thread']>): CompileRefusal {
  return { refusal: `compiling failed: ${why}`, problems: [], thread }
}

function run<Result>(
  request: CompileRequest,
  isBehind: boolean,
  deadlineMs?: number,
  entry: URL = ENTRY,
): Begun<Result> {
  const file = keptFile(entry)
  let worker: Worker
  try {
    worker = takeIdle(file) ?? start(file)
  } catch (error) {
    // The system may allow no more threads at the moment.
    return { loaded: Promise.resolve(), result: Promise.resolve(failure((error as Error).message, 'not started')) }
  }
  void holdMemory()
  let late: NodeJS.Timeout | undefined
  const result = new Promise<Result | CompileRefusal>((resolve) => {
    const fail = (why: string): void => resolve(failure(why, 'ended'))
    worker.on('message', (message: Result | 'loaded') => {
      if (message === 'loaded') return
      resolve(message)
      clearTimeout(late)
      // A reload seldom follows the start, and the thread of the start has the most memory.
      if (isBehind) keepIdle(worker, file)
      else void worker.terminate()
    })
    worker.once('error', (error) => fail(error.message))
    worker.once('exit', (code) => {
      clearTimeout(late)
      fail(`the thread ended with code ${code}`)
    })
    if (deadlineMs === undefined) return
    late = setTimeout(() => {
      fail(`it took longer than ${deadlineMs / 1000} s`)
      void worker.terminate()
    }, deadlineMs)
  })
  const loaded = new Promise<void>((resolve) => {
    worker.once('message', () => resolve())
    worker.once('exit', () => resolve())
  })
  worker.postMessage({ request, isBehind } satisfies CompileTask)
  return { loaded, result }
}

function start(file: URL): Worker {
  // The flag holds for all threads, so it is set only while this one lives.
  setFlagsFromString(`--heap-growing-percent=${HEAP_GROWTH_PERCENT}`)
  const worker = new Worker(file, {
    name: 'compile',
    // Compiling makes many short-lived objects. With more room for them, the garbage collector copies fewer.
    resourceLimits: { maxYoungGenerationSizeMb: YOUNG_MEGABYTES },
  })
  watch(worker)
  return worker
}

/** The thread that has answered last and waits for a next request. */
let idle: { readonly worker: Worker; readonly file: URL; readonly end: NodeJS.Timeout } | undefined

function keepIdle(worker: Worker, file: URL): void {
  // Without names, Node's own listeners would go, too, and later messages never arrive.
  for (const event of ['message', 'error', 'exit']) worker.removeAllListeners(event)
  worker.unref()
  watch(worker)
  // Taken first: a request must not get a thread that is ending.
  if (idle === undefined)
    idle = { worker, file, end: setTimeout(() => void takeIdle(file)?.terminate(), IDLE_MS).unref() }
  else void worker.terminate()
}

function takeIdle(file: URL): Worker | undefined {
  // A thread that began before the program was copied would look for its parts in the installed one.
  if (idle?.file.href !== file.href) return undefined
  const { worker, end } = idle
  idle = undefined
  clearTimeout(end)
  worker.ref()
  return worker
}

function watch(worker: Worker): void {
  worker.once('error', () => undefined)
  worker.once('exit', () => {
    if (idle?.worker === worker) idle = undefined
    setFlagsFromString('--heap-growing-percent=0')
    void returnMemory()
  })
}

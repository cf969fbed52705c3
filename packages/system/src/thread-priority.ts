import { opendirSync, readFileSync, readlinkSync } from 'node:fs'
import { access } from 'node:fs/promises'
import { availableParallelism, getPriority, setPriority } from 'node:os'

/* When the processor is busy, answers come first, and what can wait comes last. */
const ANSWERING_NICE = -5
const STARTING_NICE = 5

/**
 * A thread at nice 10 gets a tenth of what another program gets, so a reload beside a busy web site would take half a minute. The
 * helpers go that far back only if answers cannot go ahead, as in a container, whose priorities do not count outside.
 */
function helpingNice(): number {
  const own = getPriority()
  return setNice(0, ANSWERING_NICE) && setNice(0, own) ? 6 : 10
}

/** Gives the calling thread priority over the others. Has no effect without CAP_SYS_NICE. */
export function preferThread(): void {
  setNice(0, ANSWERING_NICE)
}

/**
 * Puts a process that has just started, and all threads that it will start, behind the others until its main thread calls
 * `standBeside`. Nothing changes without the permission to raise a priority: it would stay behind for ever.
 */
export function putBehind(pid: number): void {
  if (setNice(pid, ANSWERING_NICE)) setNice(pid, STARTING_NICE)
}

/** Ends `putBehind`, called by the process itself: all its threads but the helpers get the usual priority. */
export function standBeside(): void {
  for (const thread of threadsOfProcess()) if (niceOf(thread) === STARTING_NICE) setNice(thread, 0)
}

/** The number by which the system knows the calling thread. Undefined without a /proc of this process. */
export function ownThread(): number | undefined {
  try {
    const [pid, , thread] = readlinkSync('/proc/thread-self').split('/').map(Number)
    return pid === process.pid ? thread : undefined
  } catch {
    return undefined
  }
}

/** Gives a thread the lowest priority of the process, by default the calling one. False if nothing has changed. */
export function yieldThread(thread = 0): boolean {
  return setNice(thread, helpingNice() + 1)
}

/** Ends `yieldThread`: the thread gets the priority of the calling one. False without CAP_SYS_NICE. */
export function restoreThread(thread: number): boolean {
  return setNice(thread, getPriority())
}

/**
 * Lowers the priority of the threads that V8 has started: on one busy core, compiling code and collecting garbage during
 * a reload would take two thirds of the time from answers, and during an outage half of the time from probes.
 * The pool of libuv keeps its priority, because drains and rollbacks wait for its files. Call it from the main thread, before it
 * starts others.
 */
export async function yieldHelpers(): Promise<void> {
  // The threads of the pool start together with its first call, and so are the youngest.
  await access('/').catch(() => undefined)
  const poolSize = Number.parseInt(process.env['UV_THREADPOOL_SIZE'] ?? '4', 10) || 1
  const nice = helpingNice()
  for (const thread of threadsOfProcess().slice(1, -poolSize)) setNice(thread, nice)
}

/**
 * If the process has only one core, blocks until the helpers have no more work, for `limitMs` at most. They get almost none of a
 * core that the calling thread keeps busy, so its code would stay slow, and the thread therefore busy.
 */
export function waitForHelpers(limitMs: number): void {
  // In a process that was started at a low priority, the helpers are not behind.
  const nice = helpingNice()
  if (availableParallelism() > 1 || getPriority() >= nice) return
  const end = performance.now() + limitMs
  const helpers = threadsOfProcess().filter((thread) => niceOf(thread) === nice)
  const neverChanged = new Int32Array(new SharedArrayBuffer(4))
  while (helpers.some(isRunnable) && performance.now() < end) Atomics.wait(neverChanged, 0, 0, POLL_MS)
}

const POLL_MS = 4

/** In the order of their start. `readdirSync` would sort the numbers as texts, and they also wrap around. */
function threadsOfProcess(): readonly number[] {
  try {
    const folder = opendirSync('/proc/self/task')
    const threads: number[] = []
    for (let entry = folder.readSync(); entry !== null; entry = folder.readSync()) threads.push(Number(entry.name))
    folder.closeSync()
    return threads
  } catch {
    // Another system, or no /proc in a chroot.
    return []
  }
}

/** The state follows the name, which may contain any character (proc_pid_stat(5)). */
function isRunnable(thread: number): boolean {
  try {
    const stat = readFileSync(`/proc/self/task/${thread}/stat`, 'latin1')
    return stat[stat.lastIndexOf(')') + 2] === 'R'
  } catch {
    // It has just ended.
    return false
  }
}

function niceOf(thread: number): number | undefined {
  try {
    return getPriority(thread)
  } catch {
    // It has just ended.
    return undefined
  }
}

/** On Linux a nice value belongs to a thread, and 0 means the calling one (setpriority(2), "C library/kernel differences"). */
function setNice(thread: number, nice: number): boolean {
  if (process.platform !== 'linux') return false
  try {
    setPriority(thread, nice)
    return true
  } catch {
    // Without the permission, or when the thread has ended, all stays as it is.
    return false
  }
}

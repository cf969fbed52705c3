import type { Cancel } from './host/clock.ts'
import type { FileInfo } from './host/disk.ts'
import { isDiskHang } from './host/guard-disk.ts'
import type { Machine } from './host/machine.ts'
import { loadText } from './load-file.ts'

type Watching = Pick<Machine, 'clock' | 'disk'>

/** A version of a file that was not reported before. */
export interface FileVersion {
  readonly info: FileInfo
  /** For how many milliseconds the file has not changed. */
  readonly stillMs: number
}

interface WatchOptions {
  /** A version is reported when it has not changed for this long, so that its writer can finish. Default: at once. */
  readonly stillMs?: number
}

/**
 * Reports each version of a file once. Its owner polls it, because inotify misses files that are replaced by renaming, and
 * directories that are replaced by changing a link, as in the volumes of Kubernetes.
 */
export class FileWatcher {
  readonly path: string
  readonly #machine: Watching
  readonly #options: WatchOptions
  /** The version of the last poll, since when the file has it, and when it may be reported, in monotonic milliseconds. */
  #seen: { readonly stamp: string; readonly since: number; dueAt: number } | undefined
  #reported: string | undefined

  constructor(machine: Watching, path: string, options: WatchOptions = {}) {
    this.path = path
    this.#machine = machine
    this.#options = options
  }

  /** Undefined if there is no new version, or it may still be written. Rejects with an error of the disk, such as ENOENT. */
  async poll(): Promise<FileVersion | undefined> {
    return this.#see(await this.#machine.disk.stat(this.path).catch((error) => this.#miss(error)))
  }

  /** Like `poll`, for the start of a process. */
  pollSync(): FileVersion | undefined {
    try {
      return this.#see(this.#machine.disk.statSync(this.path))
    } catch (error) {
      return this.#miss(error)
    }
  }

  /** Whether the file has changed since the last poll, so that what was read of it may be torn. Rejects as `poll` does. */
  async hasChanged(): Promise<boolean> {
    return this.#stampOf(await this.#machine.disk.stat(this.path)) !== this.#seen?.stamp
  }

  /** The present version could not be used. It is reported again, but not before it has been still for `stillMs` in all. */
  reportAgain(stillMs = 0): void {
    this.#reported = undefined
    if (this.#seen !== undefined) this.#seen.dueAt = Math.max(this.#seen.dueAt, this.#seen.since + stillMs)
  }

  /** The version of the last poll is in use already, and is not reported. */
  skip(): void {
    this.#reported = this.#seen?.stamp
  }

  #see(info: FileInfo): FileVersion | undefined {
    const { clock } = this.#machine
    const stamp = this.#stampOf(info)
    const now = clock.monotonicMs()
    if (this.#seen?.stamp !== stamp) {
      // Only the first poll relies on the time of the file, so that a start need not wait.
      const since = this.#seen === undefined ? now - Math.max(0, clock.wallMs() - info.ctimeMs) : now
      this.#seen = { stamp, since, dueAt: since + (this.#options.stillMs ?? 0) }
    }
    if (stamp === this.#reported || now < this.#seen.dueAt) return undefined
    this.#reported = stamp
    return { info, stillMs: now - this.#seen.since }
  }

  #miss(error: unknown): never {
    if (!isDiskHang(error)) this.#seen = { stamp: 'missing', since: 0, dueAt: 0 }
    throw error
  }

  /** By `ctime`, other permissions count as a new version, and so does a write that restores the time of the file. */
  #stampOf({ dev, ino, size, mtimeMs, ctimeMs }: FileInfo): string {
    return `${dev} ${ino} ${size} ${mtimeMs} ${ctimeMs}`
  }
}

/**
 * Calls `onChange` when one of the files was replaced and has stopped changing. `files` is called for every poll. Missing files are
 * allowed: it waits until they appear.
 */
export function watchFiles(
  machine: Watching,
  { files, intervalMs, onChange }: { files: () => readonly string[]; intervalMs: number; onChange: () => void },
): Cancel {
  let watchers = new Map<string, FileWatcher>()
  let isPolling = false
  let isCancelled = false

  async function poll(): Promise<void> {
    if (isPolling) return
    isPolling = true
    const known = watchers
    // Two polls in a row must find the same version, also if a timer is a little early.
    const options = { stillMs: intervalMs / 2 }
    watchers = new Map(files().map((file) => [file, known.get(file) ?? new FileWatcher(machine, file, options)]))
    let hasChanged = false
    for (const [file, watcher] of watchers) {
      const version = await watcher.poll().catch(() => undefined)
      if (!known.has(file)) watcher.skip()
      else if (version !== undefined) hasChanged = true
    }
    isPolling = false
    if (hasChanged && !isCancelled) onChange()
  }

  void poll()
  const cancel = machine.clock.every(intervalMs, poll)
  return () => {
    isCancelled = true
    cancel()
  }
}

/**
 * Returns a function that gives the current content of a file, so that keys can change without a restart. It checks the file
 * twice a second. If the file becomes unusable, `onProblem` is called and the last good content stays in use. Throws if the
 * file is unusable at the start.
 */
export function followFile<T extends object>(
  machine: Watching,
  file: string,
  read: (text: string) => T | { readonly problem: string },
  onProblem: (problem: string) => void,
): () => T {
  const watcher = new FileWatcher(machine, file)
  const parse = (text: string): T => {
    const content = read(text)
    if ('problem' in content) throw new Error(content.problem)
    return content
  }
  let known: T
  try {
    // Reading a pipe would block the process for ever.
    if (!watcher.pollSync()!.info.isFile()) throw new Error('not a regular file')
    known = parse(machine.disk.readText(file))
  } catch (error) {
    throw new Error(`${file}: ${(error as Error).message}`)
  }
  let reported = ''
  let isPolling = false
  machine.clock.every(FOLLOW_MS, async () => {
    if (isPolling) return
    isPolling = true
    try {
      if ((await watcher.poll()) !== undefined) known = parse(await loadText(machine.disk, file))
      reported = ''
    } catch (error) {
      // A file may become readable without a new write.
      watcher.reportAgain()
      const problem = `${file}: ${(error as Error).message}`
      if (problem !== reported) onProblem(problem)
      reported = problem
    }
    isPolling = false
  })
  return () => known
}

const FOLLOW_MS = 500

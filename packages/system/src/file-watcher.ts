import type { FileInfo } from './host/disk.ts'
import type { Machine } from './host/machine.ts'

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
  /** Other permissions count as a new version, and so does a write that restores the time of the file. */
  readonly seesAttributes?: boolean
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

  /** Like `poll`, for callers that cannot wait. */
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
    const [stamp, now] = [this.#stampOf(info), clock.monotonicMs()]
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
    this.#seen = { stamp: 'missing', since: 0, dueAt: 0 }
    throw error
  }

  #stampOf({ dev, ino, size, mtimeMs, ctimeMs }: FileInfo): string {
    return `${ino} ${size} ${mtimeMs}${this.#options.seesAttributes ? ` ${dev} ${ctimeMs}` : ''}`
  }
}

import { closeSync, constants, fstatSync, openSync, statSync, writeSync } from 'node:fs'

/**
 * Appends lines to a file that other programs, such as logrotate, may move, truncate or delete at any time. Lines always go to
 * the file that has the name at that moment.
 */
export class AppendFile {
  readonly path: string
  #fd = -1

  constructor(path: string) {
    this.path = path
  }

  /** Returns the system's error code on failure, such as ENOSPC. Some of the lines may then have been written. */
  append(lines: string): string | undefined {
    try {
      if (this.#fd >= 0 && !this.#isInPlace()) this.close()
      if (this.#fd < 0) this.#fd = openSync(this.path, FLAGS, MODE)
      this.#write(Buffer.from(lines))
      return undefined
    } catch (error) {
      return (error as NodeJS.ErrnoException).code ?? String(error)
    }
  }

  close(): void {
    if (this.#fd >= 0) closeSync(this.#fd)
    this.#fd = -1
  }

  /** Writes all the octets. A pipe whose reader is slow takes parts. It has failed when it takes nothing for PIPE_MS. */
  #write(octets: Buffer): void {
    let end = performance.now() + PIPE_MS
    for (let written = 0; written < octets.length;) {
      try {
        written += writeSync(this.#fd, octets, written)
        end = performance.now() + PIPE_MS
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN' || performance.now() > end) throw error
        Atomics.wait(NEVER, 0, 0, 5)
      }
    }
  }

  /** Whether the open file is still the one with this name. */
  #isInPlace(): boolean {
    const named = statSync(this.path, { throwIfNoEntry: false })
    const open = fstatSync(this.#fd)
    return named?.ino === open.ino && named.dev === open.dev
  }
}

/**
 * The flags for opening the file. A pipe that nobody reads gives an error. Otherwise it would block the thread, which could then not be
 * ended.
 */
const FLAGS: number = constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NONBLOCK

const PIPE_MS = 500
const NEVER: Int32Array = new Int32Array(new SharedArrayBuffer(4))

/** The mode of a new file. The log shows which names clients ask for, so not everybody may read it. */
const MODE = 0o640

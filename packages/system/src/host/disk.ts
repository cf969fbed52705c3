import { constants, readFileSync, type Stats, statSync } from 'node:fs'
import { appendFile, mkdir, open, readdir, readFile, realpath, rm, stat, utimes } from 'node:fs/promises'
import { readRegularFile } from '../read-regular-file.ts'
import { readSecret, readText } from '../read-text.ts'
import { type FileDraft, replaceFile } from '../replace-file.ts'

/** What `stat` knows of a file. */
export type FileInfo = Pick<Stats, 'dev' | 'ino' | 'size' | 'mtimeMs' | 'ctimeMs' | 'isFile'>

/**
 * The files of a host. Failures are errors of node:fs, with a `code` such as ENOENT or ENOSPC. The synchronous functions hold up
 * the control API and the verdicts: they are only for the start, and for threads that compile. `load-file.ts` has their counterparts.
 */
export interface Disk {
  stat(path: string): Promise<FileInfo>
  statSync(path: string): FileInfo
  /** The path without symbolic links. */
  realPath(path: string): Promise<string>
  /** The names in a folder. */
  list(folder: string): Promise<string[]>

  /** For files that windrose wrote. */
  read(path: string): Promise<Buffer>
  readSync(path: string): Buffer
  /** For files that users wrote: see the functions of the same names. */
  readonly readRegularFile: typeof readRegularFile
  readonly readText: typeof readText
  readonly readSecret: typeof readSecret

  /** Creates a folder with its parents, if it is missing. */
  makeFolder(path: string): Promise<void>
  /** The same, but only the owner can enter the folder. */
  makePrivateFolder(path: string): Promise<void>
  /** Replaces a file in one step that outlasts a loss of power: see `replaceFile`. */
  replace(
    path: string,
    content: string | Uint8Array | ((draft: FileDraft) => Promise<void>),
    mode?: number,
    signal?: AbortSignal,
  ): Promise<void>
  /** The text outlasts the process, and after `flush` a loss of power. A new file is private to its owner. */
  append(path: string, text: string): Promise<void>
  flush(path: string): Promise<void>
  /** Sets the time of the last change, in epoch milliseconds. */
  touch(path: string, timeMs: number): Promise<void>
  /** A missing file is no error. */
  remove(path: string): Promise<void>
}

/** The disk of this machine. */
export const realDisk: Disk = {
  stat: (path) => stat(path),
  statSync: (path) => statSync(path),
  realPath: (path) => realpath(path),
  list: (folder) => readdir(folder),
  // Opening a pipe would otherwise wait for its writer.
  read: (path) => readFile(path, { flag: constants.O_RDONLY | constants.O_NONBLOCK }),
  readSync: (path) => readFileSync(path),
  readRegularFile,
  readText,
  readSecret,
  makeFolder: async (path) => void (await mkdir(path, { recursive: true })),
  makePrivateFolder: async (path) => void (await mkdir(path, { recursive: true, mode: 0o700 })),
  replace: (path, content, mode, signal) =>
    replaceFile(path, typeof content === 'function' ? content : (draft) => draft.writeFile(content), mode, signal),
  append: (path, text) => appendFile(path, text, { mode: 0o600 }),
  flush: async (path) => {
    const file = await open(path, 'r+')
    await file.sync().finally(() => file.close())
  },
  touch: (path, timeMs) => utimes(path, timeMs / 1000, timeMs / 1000),
  remove: (path) => rm(path, { force: true }),
}

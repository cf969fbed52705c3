import { basename, dirname } from 'node:path'
import { type Disk, describeFileError, type FileDraft, type FileInfo } from '@windrose/system'
import type { SimulatedProcess } from './process.ts'

/** The octets of a file. Adding to them copies nothing, and leaves them as they are for a backup. */
class Content {
  readonly length: number
  #last: Buffer
  #before: Content | undefined

  constructor(last: Buffer, before?: Content) {
    this.length = last.length + (before?.length ?? 0)
    this.#last = last
    this.#before = before
  }

  read(): Buffer {
    const pieces: Buffer[] = []
    for (let piece: Content | undefined = this; piece !== undefined; piece = piece.#before) pieces.push(piece.#last)
    if (pieces.length > 1) [this.#last, this.#before] = [Buffer.concat(pieces.reverse()), undefined]
    return this.#last
  }
}

interface File {
  readonly content: Content
  /** So many octets outlast a loss of power. */
  readonly flushed: number
  readonly ino: number
  readonly changedAt: number
}

/** The files of a machine, by absolute path. Folders are not modelled: each exists. */
export class SimulatedFiles {
  readonly #files = new Map<string, File>()
  readonly #wallMs: () => number
  #lastIno = 0

  constructor(wallMs: () => number) {
    this.#wallMs = wallMs
  }

  /** Throws as node:fs does. */
  get(path: string): File {
    const file = this.#files.get(path)
    if (file === undefined) throw failure('ENOENT', 'no such file or directory', path)
    return file
  }

  write(path: string, content: string | Uint8Array): void {
    const octets = Buffer.from(content)
    this.#files.set(path, {
      content: new Content(octets),
      flushed: octets.length,
      ino: ++this.#lastIno,
      changedAt: this.#wallMs(),
    })
  }

  append(path: string, text: string): void {
    if (!this.#files.has(path)) this.write(path, '')
    this.change(path, {
      content: new Content(Buffer.from(text), this.get(path).content),
      changedAt: this.#wallMs(),
    })
  }

  change(path: string, fields: Partial<File>): void {
    this.#files.set(path, { ...this.get(path), ...fields })
  }

  remove(path: string): void {
    this.#files.delete(path)
  }

  /** A copy of the files below a folder, as a backup has them. */
  copy(folder: string): Backup {
    return new Map(this.#files.entries().filter(([path]) => path.startsWith(`${folder}/`)))
  }

  /** Replaces all files below a folder. */
  restore(folder: string, backup: Backup): void {
    for (const path of this.copy(folder).keys()) this.#files.delete(path)
    for (const [path, file] of backup) this.#files.set(path, file)
  }

  /** Of what was appended and not flushed, only a share stays. */
  losePower(share: number): void {
    for (const [path, { content, flushed }] of this.#files) {
      this.change(path, {
        content: new Content(content.read().subarray(0, flushed + Math.floor(share * (content.length - flushed)))),
      })
    }
  }
}

/** A copy of the files below a folder, by path. */
export type Backup = ReadonlyMap<string, File>

/** The files as a process reaches them. Writes take a moment, fail while the disk is full, and are steps at which it may die. */
export function openDisk(files: SimulatedFiles, process: SimulatedProcess): Disk {
  const read = (path: string): Buffer => files.get(path).content.read()
  const stat = (path: string): FileInfo => {
    const { content, ino, changedAt } = files.get(path)
    return { dev: 1, ino, size: content.length, mtimeMs: changedAt, ctimeMs: changedAt, isFile: () => true }
  }
  const change = (run: () => void): void => {
    if (process.step()) run()
  }
  const grow = (path: string, run: () => void): void => {
    if (process.network.has('full', process.member.name)) throw failure('ENOSPC', 'no space left on device', path)
    change(run)
  }
  const later = async (run: () => void): Promise<void> => {
    await process.clock.sleep(process.chance.between(1, WRITE_MS))
    while (process.network.has('hung', process.member.name)) await process.clock.sleep(HUNG_POLL_MS)
    run()
  }
  return {
    stat: async (path) => stat(path),
    statSync: stat,
    realPath: async (path) => path,
    list: async (folder) =>
      [...files.copy(folder).keys()].flatMap((path) => (dirname(path) === folder ? basename(path) : [])),
    read: async (path) => read(path),
    readSync: read,
    readRegularFile: (path) => {
      try {
        return read(path)
      } catch (error) {
        return { problem: describeFileError(error), code: (error as NodeJS.ErrnoException).code }
      }
    },
    readText: (path) => read(path).toString(),
    readSecret: (path) => read(path).toString().trimEnd(),
    makeFolder: async () => undefined,
    makePrivateFolder: async () => undefined,
    replace: async (path, content, _mode, signal) => {
      const octets = typeof content === 'function' ? await collect(content) : content
      await later(() => {
        signal?.throwIfAborted()
        grow(path, () => files.write(path, octets))
      })
    },
    append: (path, text) => later(() => grow(path, () => files.append(path, text))),
    flush: (path) => later(() => change(() => files.change(path, { flushed: files.get(path).content.length }))),
    touch: (path, changedAt) => later(() => change(() => files.change(path, { changedAt }))),
    remove: (path) => later(() => change(() => files.remove(path))),
  }
}

const WRITE_MS = 20
/** A write that hangs ends at most so long after the fault. */
const HUNG_POLL_MS = 250

async function collect(write: (draft: FileDraft) => Promise<void>): Promise<Buffer> {
  let pieces: Buffer[] = []
  await write({
    writeFile: async (content) => void pieces.push(Buffer.from(content)),
    write: async (text, position) => {
      pieces = [Buffer.concat(pieces)]
      pieces[0]!.write(text, position)
    },
  })
  return Buffer.concat(pieces)
}

function failure(code: string, text: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${text}, open '${path}'`), { code, path })
}

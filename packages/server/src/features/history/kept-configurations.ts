import { mkdir, readdir, readFile, rm, stat, utimes } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { gunzip, gzip } from 'node:zlib'
import type { FileContents } from '@windrose/config'
import { replaceFile } from '@windrose/system'

/**
 * The files of the configurations that were served in the last week, to explain answers of then. A configuration is one file,
 * `REVISION.gz`: a line of JSON with paths and sizes, and the content of all its files. The time of the file is that of its last
 * use.
 */
export class KeptConfigurations {
  readonly #folder: string

  constructor(folder: string) {
    this.#folder = folder
  }

  /** Keeps a configuration that is in use now, and deletes old ones. Rejects if it cannot be written. */
  async keep(revision: string, contents: FileContents, nowMs: number): Promise<void> {
    const file = this.#fileOf(revision)
    const now = new Date(nowMs)
    const isKnown = await utimes(file, now, now).then(
      () => true,
      () => false,
    )
    if (!isKnown && sizeOf(contents) <= LARGEST) {
      await mkdir(this.#folder, { recursive: true, mode: 0o700 })
      const packed = await promisify(gzip)(pack(contents))
      await replaceFile(file, (draft) => draft.writeFile(packed), 0o600)
      await utimes(file, now, now)
    }
    await this.#prune(nowMs)
  }

  /** Undefined if it is not known any more, or was too large. */
  async read(revision: string): Promise<FileContents | undefined> {
    try {
      return unpack(await promisify(gunzip)(await readFile(this.#fileOf(revision))))
    } catch {
      return undefined
    }
  }

  async #prune(nowMs: number): Promise<void> {
    const names = await readdir(this.#folder).catch(() => [])
    const files = await Promise.all(
      names.map(async (name) => {
        const file = join(this.#folder, name)
        const { mtimeMs, size } = await stat(file)
        return { file, mtimeMs, size }
      }),
    )
    let octets = 0
    for (const { file, mtimeMs, size } of files.sort((a, b) => b.mtimeMs - a.mtimeMs)) {
      octets += size
      if (mtimeMs < nowMs - KEPT_MS || octets > OCTETS_MAX) await rm(file, { force: true })
    }
  }

  #fileOf(revision: string): string {
    return join(this.#folder, `${revision}.gz`)
  }
}

/** A week, and the day between two uses that are recorded. */
const KEPT_MS = 8 * 86_400_000
const OCTETS_MAX = 32 * 1024 * 1024
/** Before compression. */
const LARGEST = 64 * 1024 * 1024

function sizeOf(contents: FileContents): number {
  return [...contents.values()].reduce((sum, { length }) => sum + length, 0)
}

function pack(contents: FileContents): Buffer {
  const head = JSON.stringify([...contents].map(([path, { length }]) => [path, length]))
  return Buffer.concat([Buffer.from(`${head}\n`), ...contents.values()])
}

function unpack(octets: Buffer): FileContents {
  const end = octets.indexOf('\n')
  const contents = new Map<string, Uint8Array>()
  let at = end + 1
  for (const [path, length] of JSON.parse(octets.toString('utf8', 0, end)) as readonly (readonly [string, number])[]) {
    contents.set(path, octets.subarray(at, at + length))
    at += length
  }
  return contents
}

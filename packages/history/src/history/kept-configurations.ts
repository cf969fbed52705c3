import { join } from 'node:path'
import type { FileContents } from '@windrose/config'
import type { Host } from '@windrose/core'
import { FILES_FORMAT, upgradeFiles } from '@windrose/migrations'

/**
 * The files of the configurations that were served last, to explain answers of then. A configuration is one file,
 * `REVISION.gz`: a line of JSON with paths and sizes, and the content of all its files. The time of the file is that of its last
 * use.
 */
export class KeptConfigurations {
  readonly #host: Pick<Host, 'disk' | 'compression'>
  readonly #folder: string

  constructor(host: Pick<Host, 'disk' | 'compression'>, folder: string) {
    this.#host = host
    this.#folder = folder
  }

  /** Keeps a configuration that is in use now, and deletes those that no longer fit. Rejects if it cannot be written. */
  async keep(revision: string, contents: FileContents, nowMs: number): Promise<void> {
    const { disk, compression } = this.#host
    const file = this.#fileOf(revision)
    const isKnown = await disk.touch(file, nowMs).then(
      () => true,
      () => false,
    )
    if (!isKnown && sizeOf(contents) <= LARGEST) {
      await disk.makePrivateFolder(this.#folder)
      await disk.replace(
        file,
        await compression.gzip(pack(new Map([...contents, [FORMAT_ENTRY, Uint8Array.of(FILES_FORMAT)]]))),
        0o600,
      )
      await disk.touch(file, nowMs)
    }
    await this.#prune(file)
  }

  /** The files of a revision; undefined if it is not known any more, was too large, or has a newer format. */
  async read(revision: string): Promise<FileContents | undefined> {
    const { disk, compression } = this.#host
    try {
      const contents = unpack(await compression.gunzip(await disk.read(this.#fileOf(revision))))
      const format = contents.get(FORMAT_ENTRY)?.[0] ?? 1
      contents.delete(FORMAT_ENTRY)
      return format > FILES_FORMAT ? undefined : upgradeFiles(contents, format)
    } catch {
      return undefined
    }
  }

  /** Deletes the oldest configurations. Times only order the files, because the clock may be wrong. */
  async #prune(inUse: string): Promise<void> {
    const { disk } = this.#host
    const names = await disk.list(this.#folder).catch(() => [])
    const files = await Promise.all(
      names.map(async (name) => {
        const file = join(this.#folder, name)
        const { mtimeMs, size } = await disk.stat(file)
        return { file, mtimeMs, size }
      }),
    )
    let octets = 0
    files.sort((a, b) => Number(b.file === inUse) - Number(a.file === inUse) || b.mtimeMs - a.mtimeMs)
    for (const [i, { file, size }] of files.entries()) {
      octets += size
      if (i >= FILES_MAX || octets > OCTETS_MAX) await disk.remove(file)
    }
  }

  #fileOf(revision: string): string {
    return join(this.#folder, `${revision}.gz`)
  }
}

/** The entry that holds the format. No file has a * in its name. */
const FORMAT_ENTRY = '*format'
const FILES_MAX = 2000
const OCTETS_MAX = 32 * 1024 * 1024
/** The size limit of a configuration, before compression. */
const LARGEST = 64 * 1024 * 1024

function sizeOf(contents: FileContents): number {
  return contents.values().reduce((sum, { length }) => sum + length, 0)
}

function pack(contents: FileContents): Buffer {
  const head = JSON.stringify([...contents].map(([path, { length }]) => [path, length]))
  return Buffer.concat([Buffer.from(`${head}\n`), ...contents.values()])
}

function unpack(octets: Buffer): Map<string, Uint8Array> {
  const end = octets.indexOf('\n')
  const contents = new Map<string, Uint8Array>()
  let at = end + 1
  for (const [path, length] of JSON.parse(octets.toString('utf8', 0, end)) as readonly (readonly [string, number])[]) {
    contents.set(path, octets.subarray(at, at + length))
    at += length
  }
  return contents
}

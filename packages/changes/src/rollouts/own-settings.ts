import { ownRevisionOf, type RevisionFiles } from '@windrose/config'
import type { Server } from '@windrose/core'
import { openStateFile } from '@windrose/migrations'
import type { Disk, SavedContent, StateFile } from '@windrose/system'
import * as z from 'zod'
import type { Rollout } from './ledger.ts'

interface Kept {
  readonly revision: RevisionFiles
  /** Of the head when the files were last served. */
  readonly generation: number
  /** The hash of what was on the disk in their place; undefined if that had errors. */
  readonly hides: string | undefined
}

/**
 * The way back to a server's own files. The files cannot be that: most people make their first revision by editing them. So the
 * server keeps them as it served them, and serves that copy until it is reloaded, or starts with files that were edited once more.
 */
export class OwnSettings {
  readonly #server: Server
  readonly #file: StateFile
  #kept: Kept | undefined
  #mayBeSaved = true

  constructor(server: Server) {
    this.#server = server
    this.#file = server.stateFile(FILE)
    // The start has read it before there was a server to report its damage.
    this.#file.read()
  }

  /** What a rollout without a content stands for. Undefined: the files are read again. */
  revisionFor(rollout?: Pick<Rollout, 'rereads' | 'generation'>): RevisionFiles | undefined {
    this.#kept ??= readKept(this.#file.load(this.#server.log))
    // A rollout has the files read once. A later way back to it is a value like any other.
    const isOutdated = rollout?.rereads === true && rollout.generation > (this.#kept?.generation ?? 0)
    return isOutdated ? undefined : this.#kept?.revision
  }

  /** If the own files are served, keeps them. `generation` is that of the head. */
  async keep(generation: number): Promise<void> {
    const { loader, served, lifecycle } = this.#server
    const { applied } = loader.reloader
    if (applied !== undefined && !applied.isOwn) return
    const revision = applied ?? ownRevisionOf(served.configured)
    const hides = (await loader.reloader.readOwnFile())?.hash
    this.#kept = revision && { revision, generation, hides }
    this.#mayBeSaved = true
    // With a full disk the way back lasts as long as this process. The driver reports that disk.
    if (lifecycle.ownsState.current)
      await this.#file
        .save(() => revision && { files: revision.files, filesFormat: revision.filesFormat, generation, hides })
        .catch(() => undefined)
  }

  /** Forgets the copy if the files themselves are served. */
  async tidy(): Promise<void> {
    const { loader, lifecycle } = this.#server
    if (!this.#mayBeSaved || loader.reloader.applied !== undefined || !lifecycle.ownsState.current) return
    this.#kept = undefined
    this.#mayBeSaved = false
    await this.#file.save(() => undefined).catch(() => undefined)
  }
}

/**
 * Reads the settings that a start serves instead of the server's own files with this hash, because a rollout of those has not succeeded.
 */
export function readOwnSettings(disk: Disk, stateDir: string, hash: string): RevisionFiles | undefined {
  const read = openStateFile(disk, stateDir, FILE).read()
  const kept = read !== undefined && 'content' in read ? readKept(read.content) : undefined
  return kept?.hides === hash ? kept.revision : undefined
}

function readKept(content: SavedContent | undefined): Kept | undefined {
  const saved = SAVED.safeParse(content).data
  if (saved === undefined) return undefined
  const { generation, hides, ...revision } = saved
  return { revision: { ...revision, isOwn: true }, generation, hides }
}

const SAVED = z.object({
  files: z.record(z.string(), z.string()),
  filesFormat: z.int().min(1).optional(),
  generation: z.int(),
  hides: z.string().optional(),
})
const FILE = 'own-settings.json'

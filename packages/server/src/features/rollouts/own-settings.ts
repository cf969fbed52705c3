import { join } from 'node:path'
import { ownRevisionOf, type RevisionFiles } from '@windrose/config'
import { type Disk, type SavedContent, StateFile } from '@windrose/system'
import * as z from 'zod'
import type { Server } from '../../core/server.ts'

/**
 * The way back to a server's own files. The files cannot be that: most people make their first revision by editing them. So the
 * server keeps them as it served them, and serves that copy until it is reloaded, or starts with files that were edited once more.
 */
export class OwnSettings {
  readonly #server: Server
  readonly #file: StateFile
  #revision: RevisionFiles | undefined
  #mayBeSaved = true

  constructor(server: Server) {
    this.#server = server
    this.#file = server.stateFile(FILE, FORMAT)
  }

  /** Undefined if none were kept: then the files are read again. */
  get revision(): RevisionFiles | undefined {
    this.#revision ??= readKept(this.#file.load(this.#server.log))?.revision
    return this.#revision
  }

  /** If the own files are served, keeps them, with the hash of what is on the disk in their place. */
  async keep(): Promise<void> {
    const { loader, served, lifecycle } = this.#server
    const { applied } = loader.reloader
    if (applied !== undefined && !applied.isOwn) return
    const revision = applied ?? ownRevisionOf(served.configured)
    this.#revision = revision
    this.#mayBeSaved = true
    const hides = await loader.reloader.hashOwnFile()
    // With a full disk the way back lasts as long as this process. The driver reports that disk.
    if (lifecycle.ownsState.current)
      await this.#file.save(() => revision && { files: revision.files, hides }).catch(() => undefined)
  }

  /** Forgets the copy if the files themselves are served. */
  async tidy(): Promise<void> {
    const { loader, lifecycle } = this.#server
    if (!this.#mayBeSaved || loader.reloader.applied !== undefined || !lifecycle.ownsState.current) return
    this.#revision = undefined
    this.#mayBeSaved = false
    await this.#file.save(() => undefined).catch(() => undefined)
  }
}

/** What a start serves in place of own files with this hash, because a rollout of them has not succeeded. */
export function readOwnSettings(disk: Disk, stateDir: string, hash: string): RevisionFiles | undefined {
  const read = new StateFile(disk, join(stateDir, FILE), FORMAT).read()
  const kept = read !== undefined && 'content' in read ? readKept(read.content) : undefined
  return kept?.hides === hash ? kept.revision : undefined
}

function readKept(content: SavedContent | undefined): { revision: RevisionFiles; hides: unknown } | undefined {
  const files = FILES.safeParse(content?.['files']).data
  return files && { revision: { files, isOwn: true }, hides: content!['hides'] }
}

const FILES = z.record(z.string(), z.string())
const FILE = 'own-settings.json'
const FORMAT = 1

import { chownSync, existsSync, mkdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { replaceFileSync } from '@windrose/system'
import { installable } from '../folder/file-content.ts'
import { AGENT_PATH } from '../folder/machine-folder.ts'
import type { PlannedFile } from './plan-files.ts'

/** The user and the group that own a file. */
export interface FileOwner {
  readonly uid: number
  readonly gid: number
}

interface Installation {
  readonly etc: string
  /** The folder for copies of the files that are in conflict. */
  readonly backup: string
  readonly ownerOf: (file: PlannedFile) => FileOwner
}

/** Installs all files or none, each readable only by its owner. Returns a function that brings the former files back. */
export function installFiles(files: readonly PlannedFile[], { etc, backup, ownerOf }: Installation): () => void {
  const undos: (() => void)[] = []
  const undo = (): void => {
    for (const step of undos.toReversed()) step()
  }
  const makeFolder = (folder: string, { uid, gid }: FileOwner): void => {
    if (existsSync(folder)) return
    makeFolder(dirname(folder), { uid, gid })
    mkdirSync(folder, { mode: 0o700 })
    undos.push(() => rmSync(folder, { recursive: true }))
    chownSync(folder, uid, gid)
  }
  const write = (file: string, content: Uint8Array, access: FileOwner & { readonly mode: number }): void => {
    makeFolder(dirname(file), access)
    const before = existsSync(file) ? { content: readFileSync(file), access: statSync(file) } : undefined
    replaceFileSync(file, content, access)
    undos.push(() => (before === undefined ? rmSync(file) : replaceFileSync(file, before.content, before.access)))
  }
  try {
    for (const file of files) {
      const target = join(etc, file.path)
      if (file.action === 'conflict') write(join(backup, file.path), readFileSync(target), { ...SELF, mode: 0o600 })
      // systemd reads an agent's options as root, so the agent must not be able to change them.
      const access =
        file.path === AGENT_PATH
          ? { ...SELF, mode: 0o644 }
          : { ...ownerOf(file), mode: file.isExecutable ? 0o700 : 0o600 }
      write(target, installable(file.path, readFileSync(file.source), file.isExecutable), access)
    }
    return undo
  } catch (error) {
    undo()
    throw error
  }
}

/** chown(2) leaves an id of -1 as it is. */
const SELF: FileOwner = { uid: -1, gid: -1 }

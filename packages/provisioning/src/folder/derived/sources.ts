import { existsSync } from 'node:fs'
import { join, relative } from 'node:path'
import { outlineFile } from '@windrose/config'
import { CommandFailure } from '@windrose/terminal'
import { FLEET_FOLDER, RECEIVERS_FILE, SHARED_FOLDER, TOKENS_FILE } from '../layout.ts'
import { listFolderFiles } from '../machine-folder.ts'
import { FLEET_FILE } from '../revision/pulled-header.ts'

/** A file that stands once in the folder. Each server's folder has a copy. */
export interface SharedFile {
  /** In the folder, such as `shared/notify.url`. */
  readonly name: string
  /** Of the copy, below /etc. */
  readonly path: string
  readonly isExecutable: boolean
}

/**
 * The name of the shared folder in `dir`. A server that has this name keeps its folder, because its certificates and keys have the name
 * too.
 */
export function sharedFolderIn(dir: string): string {
  return existsSync(join(dir, SHARED_FOLDER, 'windrose')) ? `operator/${SHARED_FOLDER}` : SHARED_FOLDER
}

/** The path below /etc of the copy of a source. */
export function copyPathOf(dir: string, name: string): string {
  return `windrose/${name.slice((isSetting(name) ? FLEET_FOLDER : sharedFolderIn(dir)).length + 1)}`
}

/** Whether a source is one of the fleet settings. Servers only start with those, and get later changes by `apply`. */
export function isSetting(name: string): boolean {
  return name.startsWith(`${FLEET_FOLDER}/`)
}

/** The shared files, without the tokens and the receivers, which are merged. Throws a CommandFailure. */
export function listShared(dir: string): SharedFile[] {
  const top = sharedFolderIn(dir)
  const merged = [TOKENS_FILE, RECEIVERS_FILE].map((name) => `${top}/${name}`)
  return (existsSync(join(dir, top)) ? listFolderFiles(dir, top) : []).flatMap(({ path: name, isExecutable }) =>
    merged.includes(name) ? [] : { name, path: copyPathOf(dir, name), isExecutable },
  )
}

/** The files that `apply` would take. Undefined if they are missing, or half edited. */
export function listSettings(dir: string): SharedFile[] | undefined {
  const files = outlineFile(join(dir, FLEET_FOLDER, FLEET_FILE))?.listFiles()
  return files?.flatMap((file) => {
    const name = relative(dir, file).replaceAll('\\', '/')
    return isSetting(name) && existsSync(file) ? { name, path: copyPathOf(dir, name), isExecutable: false } : []
  })
}

/** Throws a CommandFailure if a shared file would take the place of another one. `taken` are paths below /etc. */
export function refuseClash(shared: readonly SharedFile[], taken: readonly string[]): void {
  const clash = shared.find(({ path }) => taken.includes(path))
  if (clash !== undefined)
    throw new CommandFailure(
      `${clash.name} would replace a server's own /etc/${clash.path}: rename it; nothing has changed`,
    )
}

/** Whether a path is that of a file of a DNSSEC key. */
export function isZoneKey(path: string): boolean {
  return /\/K[^/]*\+\d+\+\d+\.(key|private)$/.test(path)
}

/** Whether both are files of DNSSEC keys of one zone, in one folder. */
export function isOfSameZone(path: string, other: string): boolean {
  const zoneOf = (file: string): string => file.replace(/\+\d+\+\d+\.\w+$/, '')
  return isZoneKey(path) && isZoneKey(other) && zoneOf(path) === zoneOf(other)
}

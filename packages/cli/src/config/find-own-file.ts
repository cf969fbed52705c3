import { readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { defaultStateDir, MAIN_FILE, outlineFile } from '@windrose/config'

/** A server of this machine that starts with some file. */
export interface LocalServer {
  /** Epoch milliseconds of its first start with this file; 0 if that is not known. */
  readonly since: number
  /** Its own file includes a copy of the fleet settings, which a pull can replace. */
  readonly isCopy: boolean
}

/** Where the server that a command talks to has its own file and its state, on whichever machine it runs. */
export interface ServerPaths {
  readonly file: string
  readonly stateDir: string
}

/**
 * The server of this machine that has `file` as its own, or includes it as its copy of the fleet settings. It need not be running.
 * Equal machine settings prove nothing, because a file in a repository may have them too.
 */
export function findServerOf(file: string, asked?: ServerPaths): LocalServer | undefined {
  const match = (own: string, since: number): LocalServer | undefined => {
    if (realFolder(dirname(own)) !== realFolder(dirname(file))) return undefined
    const names = [basename(own), basename(outlineFile(own)?.fleetFile ?? own)]
    return names.includes(basename(file)) ? { since, isCopy: names[0] !== names[1] } : undefined
  }
  const beside = [file, MAIN_FILE, asked?.file ?? file].map((name) => join(dirname(file), basename(name)))
  const stateDirs = [
    ...[...new Set(beside)].map((candidate) => outlineFile(candidate)?.stateDir),
    process.env['WINDROSE_STATE_DIR'] ?? defaultStateDir(),
    asked?.stateDir,
  ]
  for (const stateDir of new Set(stateDirs)) {
    if (stateDir === undefined) continue
    const note = join(stateDir, 'own-file')
    let found: LocalServer | undefined
    try {
      found = match(readFileSync(note, 'utf8').trimEnd(), statSync(note).mtimeMs)
    } catch {
      // Other users cannot read the note. Servers of a fleet have the same paths.
      if (stateDir === asked?.stateDir && hasServer(stateDir)) found = match(asked.file, 0)
    }
    if (found !== undefined) return found
  }
  return undefined
}

/** The absolute path of a file, with the links of its folder followed. If the file itself is a link, it is another file. */
export function placeOf(file: string): string {
  return join(realFolder(dirname(file)), basename(file))
}

function realFolder(folder: string): string {
  try {
    return realpathSync(folder)
  } catch {
    return resolve(folder)
  }
}

function hasServer(stateDir: string): boolean {
  try {
    return statSync(join(stateDir, 'token')).isFile()
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EACCES'
  }
}

import { accessSync, chmodSync, constants, existsSync, mkdirSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { StartRefused } from '@windrose/snapshot'
import { isNoRoom } from './no-room.ts'

/**
 * Creates the directory for state that survives restarts, private to its owner, with missing parent directories. An existing
 * directory keeps its mode, except that other users lose write access.
 *
 * Throws a StartRefused that says what to do.
 */
export function makeStateDir(path: string): void {
  try {
    makeWithParents(path)
  } catch (error) {
    // The disk is full: files that cannot be written are handled one by one.
    if (isNoRoom(error)) return
    throw refuse(path, error)
  }
  const found = statSync(path)
  if (!found.isDirectory()) throw new StartRefused(`state_dir ${path} is not a directory: remove it, or name another`)
  const user = process.geteuid?.() ?? found.uid
  if (found.uid !== user) {
    throw new StartRefused(
      `state_dir ${path} belongs to uid ${found.uid}, and this runs as uid ${user}: run it as uid ${found.uid}, give the ` +
        `directory away with "chown -R ${user} ${path}", or name another`,
    )
  }
  try {
    accessSync(path, constants.R_OK | constants.W_OK | constants.X_OK)
    if ((found.mode & 0o022) !== 0) chmodSync(path, found.mode & 0o755)
  } catch (error) {
    throw refuse(path, error)
  }
}

/** Not `recursive`: that never ends where the system reports an existing parent as missing (/proc). */
function makeWithParents(path: string): void {
  const parent = dirname(path)
  if (parent !== path && !existsSync(parent)) makeWithParents(parent)
  try {
    mkdirSync(path, { mode: 0o700 })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
  }
}

function refuse(path: string, error: unknown): StartRefused {
  const { code = '', message } = error as NodeJS.ErrnoException
  const why = REASONS[code] ?? message
  return new StartRefused(`cannot use state_dir ${path}: ${why}; name a directory that this user may write to`, {
    cause: error,
  })
}

const REASONS: Readonly<Record<string, string>> = {
  EACCES: 'no permission',
  EPERM: 'it belongs to another user',
  EROFS: 'the file system is read-only',
  ENOENT: 'it cannot be created there',
  ENOTDIR: 'a part of the path is a file',
}

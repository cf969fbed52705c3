import { closeSync, constants, fstatSync, lstatSync, openSync, readFileSync, readlinkSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { isRunning } from '@windrose/server'

/**
 * Reads the token file that a server names. While windrose is stopped, any program can listen on its port and name a secret of
 * somebody else, or the token of the stopped server. So the file must be the token in a state directory that a running server has
 * locked, and belong to the user of that server. Returns undefined if it is not. Throws if it cannot be read.
 */
export function readServerToken(file: string): string | undefined {
  if (basename(file) !== 'token') return undefined
  const lock = join(dirname(file), 'lock')
  const locker = lstatSync(lock, { throwIfNoEntry: false })
  if (locker?.isSymbolicLink() !== true || !isRunning(readlinkSync(lock))) return undefined
  const token = readOwned(file)
  // Root may have started the server in the directory of another user.
  return token !== undefined && [0, token.owner].includes(locker.uid) ? token.text : undefined
}

/** Undefined if there is no file. A link, which may lead elsewhere, and a pipe, which may block, are none. */
function readOwned(file: string): { readonly text: string; readonly owner: number } | undefined {
  let descriptor: number | undefined
  try {
    descriptor = openSync(file, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK)
    const found = fstatSync(descriptor)
    return found.isFile() ? { text: readFileSync(descriptor, 'utf8'), owner: found.uid } : undefined
  } catch (error) {
    if (['ENOENT', 'ELOOP'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined
    throw error
  } finally {
    if (descriptor !== undefined) closeSync(descriptor)
  }
}

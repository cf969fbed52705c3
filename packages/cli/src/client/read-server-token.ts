import { constants, fstatSync, lstatSync, openSync, readFileSync, readlinkSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { isProcessRunning } from '@windrose/server'
import { ownDescriptor } from '@windrose/system'

/** A token, and the URL of the server that it may be sent to. */
export interface Credential {
  readonly token: string
  readonly api: string
}

/**
 * Reads the token file that the program at `api` names. That may be any program on a free port, or another server behind an ssh
 * tunnel, and it can name a secret of somebody else. So the file must be the token in a state directory that a running server has
 * locked, and belong to the user of that server, which must listen at `api`. Returns undefined if not. Throws if it cannot be read.
 */
export function readServerToken(file: string, api: string): Credential | undefined {
  if (basename(file) !== 'token') return undefined
  const lock = join(dirname(file), 'lock')
  const locker = lstatSync(lock, { throwIfNoEntry: false })
  if (locker?.isSymbolicLink() !== true || !isProcessRunning(readlinkSync(lock))) return undefined
  const token = readOwned(file)
  const addresses = readOwned(join(dirname(file), 'api'))
  if (token === undefined || addresses === undefined) return undefined
  // Root may have started the server in the directory of another user.
  if (![locker.uid, addresses.owner].every((uid) => uid === 0 || uid === token.owner)) return undefined
  const [pid = '', ...urls] = addresses.text.trim().split(' ')
  // A server that is starting has the lock, but the addresses are those of an earlier one, and may be another program's by now.
  if (!isProcessRunning(pid)) return undefined
  const { origin } = new URL(api)
  // The name leads to two addresses, and another program may have one of them.
  const meant = ['127.0.0.1', '[::1]'].map((address) => origin.replace(/(?<=\/\/)localhost(?=:|$)/, address))
  const own = urls.find((url) => meant.includes(URL.parse(url)?.origin ?? ''))
  return own === undefined ? undefined : { token: token.text.trim(), api: own }
}

/** Undefined if there is no file. A link, which may lead elsewhere, and a pipe, which may block, are none. */
function readOwned(file: string): { readonly text: string; readonly owner: number } | undefined {
  try {
    using opened = ownDescriptor(openSync(file, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK))
    const found = fstatSync(opened.fd)
    return found.isFile() ? { text: readFileSync(opened.fd, 'utf8'), owner: found.uid } : undefined
  } catch (error) {
    if (['ENOENT', 'ELOOP'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined
    throw error
  }
}

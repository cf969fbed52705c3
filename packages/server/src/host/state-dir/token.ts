import { randomBytes } from 'node:crypto'
import { tokenFile } from '@windrose/core'
import { StartRefused } from '@windrose/snapshot'
import { type Disk, followFile, type Machine } from '@windrose/system'
import type { Logger } from 'pino'
import { isNotKept } from './no-room.ts'
import { obtainPrivateFile, type PrivateFile } from './private-file.ts'

interface ObtainedToken {
  readonly token: string
  /** Set if other users could read the file, or if there is no file. */
  readonly warning?: string
  /** Whether the token is in its file, where the command line tool finds it. */
  readonly isKept: boolean
}

/**
 * The token for the control API. It is created at the first start and kept in the state directory: 256 random bits in base64url,
 * readable only by the owner. On a full disk the server uses a token that nobody knows.
 *
 * Throws a StartRefused if the file cannot be created, or contains no token.
 */
export function obtainToken(stateDir: string): ObtainedToken {
  const file = tokenFile(stateDir)
  let found: PrivateFile
  const made = randomBytes(32).toString('base64url')
  try {
    found = obtainPrivateFile(file, () => `${made}\n`)
  } catch (error) {
    if (isNotKept(error)) {
      const warning = `no disk space for the token file ${file}: until it can be written, only the tokens in control.tokens work`
      return { token: made, warning, isKept: false }
    }
    throw new StartRefused(`cannot use the token file ${file}: ${(error as Error).message}`, { cause: error })
  }
  const read = readOwnToken(found.content)
  if ('problem' in read) throw new StartRefused(`${file}: ${read.problem}; remove it to get a new one`)
  const { token } = read
  if (found.openedWith === undefined) return { token, isKept: true }
  return {
    token,
    warning: `${file} was accessible to other users (mode ${found.openedWith}) and is now private; remove it to get a new token`,
    isKept: true,
  }
}

/** Reads the token from the text of its file. */
export function readOwnToken(text: string): { readonly token: string } | { readonly problem: string } {
  const token = text.trim()
  return /^[\x21-\x7e]{16,}$/.test(token) ? { token } : { problem: 'no token of 16 characters or more' }
}

/** Writes a token that could not be saved before. Returns whether it is in its file now. */
export async function keepToken(disk: Disk, stateDir: string, token: string): Promise<boolean> {
  const file = tokenFile(stateDir)
  try {
    await disk.makePrivateFolder(stateDir)
    const found = await disk.read(file).then(String, () => '')
    if (found === '') await disk.replace(file, `${token}\n`, 0o600)
    return found === '' || found.trim() === token
  } catch {
    return false
  }
}

/**
 * Returns a function that gives the present token in the state directory. Creates the token if there is none. Throws a
 * StartRefused.
 */
export function followToken(
  stateDir: string,
  log: Logger,
  { clock, disk }: Pick<Machine, 'clock' | 'disk'>,
): () => string {
  const { token, warning, isKept } = obtainToken(stateDir)
  const event = isKept ? 'token_exposed' : 'token_not_saved'
  if (warning !== undefined) log.warn({ component: 'server', event }, warning)
  if (isKept) {
    const warn = (problem: string): void =>
      log.warn({ event: 'token_unusable' }, `token file not usable, using the last token: ${problem}`)
    const current = followFile({ clock, disk }, tokenFile(stateDir), readOwnToken, warn)
    return () => current().token
  }
  const cancel = clock.every(TOKEN_RETRY_MS, async () => {
    if (!(await keepToken(disk, stateDir, token))) return
    cancel()
    log.info({ component: 'server', event: 'token_saved' }, `token file ${tokenFile(stateDir)} written`)
  })
  return () => token
}

const TOKEN_RETRY_MS = 10_000

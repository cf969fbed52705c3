import { realpathSync, statSync } from 'node:fs'
import { join, sep } from 'node:path'
import { readSecret } from '../read-text.ts'

/**
 * Returns the path of a file that a check names: a secret, a certificate or a command on this machine. Throws an error with a
 * readable message if there is none.
 */
export type LocalFiles = (name: string) => string

/**
 * Allows only files in one directory. Checks come from servers: if they could contain paths, anyone who can write to a store
 * could make the agent read any file and send it to any address.
 */
export function openLocalFiles(directory: string | undefined): LocalFiles {
  return (name) => {
    if (directory === undefined)
      throw new Error(`the check needs the file ${name}, but no local directory is configured (local_dir, --local-dir)`)
    if (!/^[^/\0]+$/.test(name) || name === '.' || name === '..')
      throw new Error(`invalid file name "${name}": expected the name of a file in the local directory`)
    const path = orExplain(name, () => realpathSync(join(directory, name)))
    if (!path.startsWith(`${realpathSync(directory)}${sep}`))
      throw new Error(`the file ${name} is a link that leads out of the local directory`)
    // Reading a pipe would block all checks.
    if (!statSync(path).isFile()) throw new Error(`${name} is not a regular file`)
    return path
  }
}

/**
 * Reads the secret in a file, without the newline that editors add at the end. It is read for every probe, because secrets may be
 * replaced at any time. Throws an error with a readable message if it is not usable.
 */
export function readLocalSecret(localFiles: LocalFiles, name: string): string {
  const path = localFiles(name)
  const secret = orExplain(name, () => readSecret(path))
  if (secret !== '' && secret.length <= SECRET_LIMIT) return secret
  throw new Error(`the secret in ${name} is ${secret === '' ? 'empty' : 'too long'}`)
}

const SECRET_LIMIT = 4096

function orExplain<T>(name: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw new Error(`cannot read ${name}: ${(error as NodeJS.ErrnoException).code ?? (error as Error).message}`)
  }
}

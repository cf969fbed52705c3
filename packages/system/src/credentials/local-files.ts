import { realpathSync, statSync } from 'node:fs'
import { join, sep } from 'node:path'
import type { Disk, FileInfo } from '../host/disk.ts'
import { isDiskHang } from '../host/guard-disk.ts'

/**
 * The path of a file that a check names: a secret, a certificate or a command on this machine. Rejects with a readable message if
 * there is none.
 *
 * Allows only files in one directory. Checks come from servers: if they could contain paths, anyone who can write to a store
 * could make the agent read any file and send it to any address.
 */
export async function findLocalFile(disk: Disk, directory: string | undefined, name: string): Promise<string> {
  const named = pathIn(directory, name)
  const path = await disk.realPath(named).catch((error) => explain(name, error))
  return admit(name, path, await disk.realPath(directory!), await disk.stat(named))
}

/** `findLocalFile` for the compilation of a configuration. */
export function findLocalFileSync(directory: string | undefined, name: string): string {
  let path = pathIn(directory, name)
  try {
    path = realpathSync(path)
  } catch (error) {
    explain(name, error)
  }
  return admit(name, path, realpathSync(directory!), statSync(path))
}

function pathIn(directory: string | undefined, name: string): string {
  if (directory === undefined)
    throw new Error(`the check needs the file ${name}, but no local directory is configured (local_dir, --local-dir)`)
  if (!/^[^/\0]+$/.test(name) || name === '.' || name === '..')
    throw new Error(`invalid file name "${name}": expected the name of a file in the local directory`)
  return join(directory, name)
}

/** Both paths are without links. */
function admit(name: string, path: string, directory: string, info: FileInfo): string {
  if (!path.startsWith(`${directory}${sep}`))
    throw new Error(`the file ${name} is a link that leads out of the local directory`)
  if (!info.isFile()) throw new Error(`${name} is not a regular file`)
  return path
}

function explain(name: string, error: unknown): never {
  const { code, message } = error as NodeJS.ErrnoException
  throw isDiskHang(error) ? error : new Error(`cannot read ${name}: ${code ?? message}`)
}

import { chmodSync, linkSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'

/** A file that only its owner can read. */
export interface PrivateFile {
  readonly content: string
  /** Set if other users could open the file until now: its old mode, such as `644`. */
  readonly openedWith?: string
}

/**
 * Reads the file, or creates it with the given content. Removes access for other users. A new file is created under another name
 * and then linked, so no reader finds half of it, and if two processes create it at the same time, one wins.
 */
export function obtainPrivateFile(file: string, make: () => string): PrivateFile {
  const found = read(file)
  if (found !== undefined && found.content !== '') return found
  // A power failure may have left the name without the content.
  if (found !== undefined) rmSync(file, { force: true })
  const beside = `${file}.new-${process.pid}`
  rmSync(beside, { force: true })
  try {
    writeFileSync(beside, make(), { mode: 0o600, flag: 'wx', flush: true })
    linkSync(beside, file)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
  } finally {
    rmSync(beside, { force: true })
  }
  return read(file)!
}

function read(file: string): PrivateFile | undefined {
  let content: string
  try {
    content = readFileSync(file, 'utf8')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
  const mode = statSync(file).mode & 0o777
  if ((mode & 0o077) === 0) return { content }
  chmodSync(file, 0o600)
  return { content, openedWith: mode.toString(8).padStart(3, '0') }
}

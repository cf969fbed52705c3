import { lstatSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { CommandFailure } from '@windrose/terminal'

/** A file that is to be created. */
export interface NewFile {
  /** Relative to the folder that is written. */
  readonly path: string
  readonly text: string | Uint8Array
  /** Only its owner may read it. */
  readonly isSecret?: boolean
}

/**
 * Writes all files or none, and never replaces one. A machine's folder must be new as well, so that it does not mix the keys of
 * two runs. Returns a function that removes what was written.
 */
export function writeNewFiles(dir: string, files: readonly NewFile[]): () => void {
  const made: string[] = []
  const undo = (): void => {
    for (const path of made) rmSync(path, { recursive: true, force: true })
  }
  try {
    const tops = new Set(files.map(({ path }) => join(dir, path.split('/')[0]!)))
    const taken = [...tops].filter((path) => lstatSync(path, { throwIfNoEntry: false }) !== undefined)
    if (taken.length > 0) {
      throw new CommandFailure(
        `nothing written, because this command never overwrites ${taken.join(', ')}: choose another folder with --dir`,
      )
    }
    for (const { path, text, isSecret } of files) {
      const file = join(dir, path)
      const folder = mkdirSync(dirname(file), { recursive: true })
      if (folder !== undefined) made.push(folder)
      writeFileSync(file, text, { flag: 'wx', mode: isSecret ? 0o600 : 0o644 })
      made.push(file)
    }
    return undo
  } catch (error) {
    undo()
    if (error instanceof CommandFailure) throw error
    throw new CommandFailure(`cannot write to ${dir}: ${(error as Error).message}; choose another folder with --dir`)
  }
}

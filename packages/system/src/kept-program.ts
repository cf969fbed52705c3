import { access, constants, copyFile, mkdir, readdir, rename, rm, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

/** The process's own copy of the program. */
let copy: string | undefined

/**
 * Copies the installed program to `folder`. Threads that start later run the copy, because the package manager may replace or
 * remove the installed program while this process runs. Resolves with a function that removes the copy.
 *
 * Rejects if there is no space, or if the file system does not allow programs to run. Threads then run the installed program.
 */
export async function keepProgram(installed: URL, folder: string): Promise<() => Promise<void>> {
  const part = `${folder}.part`
  const remove = async (): Promise<void> => {
    copy = undefined
    for (const path of [part, folder]) await rm(path, { recursive: true, force: true })
  }
  await remove()
  try {
    await copyFolder(fileURLToPath(installed), part)
    await demandRunnable(part)
    await rename(part, folder)
  } catch (error) {
    await remove()
    throw error
  }
  copy = folder
  return remove
}

/** Takes a fifth of the processor time of Node's `cp`, which looks at each file several times. */
async function copyFolder(from: string, to: string): Promise<void> {
  await mkdir(to)
  const entries = await readdir(from, { withFileTypes: true })
  await Promise.all(
    entries.map((entry) => (entry.isDirectory() ? copyFolder : copyFile)(join(from, entry.name), join(to, entry.name))),
  )
}

/** The file that a new thread runs: from the copy, or from the installed program if there is no copy. */
export function keptFile(installed: URL): URL {
  return copy === undefined ? installed : pathToFileURL(join(copy, basename(installed.pathname)))
}

/** Rejects on a file system that is mounted with noexec: threads could not load native code from there. */
async function demandRunnable(folder: string): Promise<void> {
  const trial = join(folder, 'runnable')
  await writeFile(trial, '', { mode: 0o700 })
  await access(trial, constants.X_OK).catch(() =>
    Promise.reject(new Error(`no program may run from ${dirname(folder)}`)),
  )
}

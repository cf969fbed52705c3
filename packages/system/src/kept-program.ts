import { existsSync, readdirSync } from 'node:fs'
import { copyFile, mkdir, readdir, rename, rm } from 'node:fs/promises'
import { basename, join } from 'node:path'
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
    loadNative(join(part, 'native'))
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

/**
 * Fails on file systems that are mounted with noexec. The folder has one file per processor type and C library, and none for
 * systems other than Linux.
 */
function loadNative(folder: string): void {
  let problem: unknown
  for (const name of existsSync(folder) ? readdirSync(folder) : []) {
    try {
      process.dlopen({ exports: {} }, join(folder, name))
      return
    } catch (error) {
      problem = error
    }
  }
  if (problem !== undefined) throw problem
}

import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { keepProgram } from '@windrose/system'
import type { Logger } from 'pino'

/**
 * Copies the installed program into the state directory, for threads that this process starts later. Resolves with a function
 * that removes the copy. `predecessor` is the pid of a server that still uses its own copy; all others are left over from crashes and
 * are deleted.
 */
export async function keepOwnProgram(
  installed: URL,
  stateDir: string,
  log: Logger,
  predecessor: number | undefined,
): Promise<() => Promise<void>> {
  const nameOf = (pid: number | undefined): string => `program-${pid}`
  try {
    for (const name of await readdir(stateDir)) {
      if (name.startsWith('program-') && name !== nameOf(predecessor)) {
        await rm(join(stateDir, name), { recursive: true, force: true })
      }
    }
    return await keepProgram(installed, join(stateDir, nameOf(process.pid)))
  } catch (error) {
    log.warn(
      { component: 'server', event: 'program_not_copied' },
      `program not copied, so run "windrose upgrade" at once when you install another version: ${(error as Error).message}`,
    )
    return async () => undefined
  }
}

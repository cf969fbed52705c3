import {
  chmodSync,
  chownSync,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { type FolderBase, writeBase } from '@windrose/provisioning'
import { CommandFailure } from '@windrose/terminal'
import { PULLED_LIST, type PullPlan } from './plan-pull.ts'

/**
 * Carries a plan out. All is written aside first, so a full disk leaves the folder as it was. Returns the new folder with the
 * copies of `saves`, if there are any. Throws a CommandFailure.
 */
export function writePull(
  dir: string,
  { main, writes, removals, saves, folders, pulled }: PullPlan,
  base: FolderBase,
): string | undefined {
  const files = [[PULLED_LIST, `${JSON.stringify(pulled, null, 2)}\n`] as const, ...writes]
  let aside: string | undefined
  let backup: string | undefined
  try {
    mkdirSync(dir, { recursive: true })
    aside = mkdtempSync(join(dir, '.windrose-new-'))
    for (const [i, [name, octets]] of files.entries()) {
      writeFileSync(join(aside, `${i}`), octets)
      keepAccess(join(aside, `${i}`), [join(dir, name), join(dir, main)])
    }
    if (saves.length > 0) backup = mkdtempSync(join(dir, '.windrose-old-'))
    for (const name of saves) {
      mkdirSync(dirname(join(backup!, name)), { recursive: true })
      copyFileSync(join(dir, name), join(backup!, name))
    }
    for (const folder of [...folders, ...files.map(([name]) => dirname(name))])
      mkdirSync(join(dir, folder), { recursive: true })
    for (const name of removals) rmSync(join(dir, name))
    for (const [i, [name]] of files.entries()) renameSync(join(aside, `${i}`), join(dir, name))
    // Last, so that a pull that fails half way does not count.
    writeBase(dir, base)
    return backup
  } catch (error) {
    const saved = backup === undefined ? '' : `; copies of edited files are in ${backup}`
    throw new CommandFailure(`cannot write to ${dir}: ${(error as Error).message}; repair that, and pull again${saved}`)
  } finally {
    if (aside !== undefined) rmSync(aside, { recursive: true, force: true })
  }
}

/** A server must still be able to read the files that root pulls into its folder. The first of `models` that exists counts. */
function keepAccess(file: string, models: readonly string[]): void {
  const model = models.map((path) => statSync(path, { throwIfNoEntry: false })).find((stats) => stats !== undefined)
  if (model === undefined) return
  chmodSync(file, model.mode & 0o777)
  if (process.getuid?.() === 0) chownSync(file, model.uid, model.gid)
}

import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { describeFileError, replaceFileSync } from '@windrose/system'
import {
  type FolderChanges,
  type FolderFiles,
  FolderProblem,
  type FolderUpgrade,
  readFolderText,
} from './folder-upgrade.ts'
import { toFormat2 } from './to-format-2.ts'

/** The first one takes format 1 to format 2. A folder without the file of its format has format 1. */
const UPGRADES: readonly FolderUpgrade[] = [toFormat2]
const FORMAT = 1 + UPGRADES.length

/** The file that gives a new folder today's format. */
export const FOLDER_FORMAT: { readonly path: string; readonly text: string } = {
  path: 'operator/format',
  text: `${FORMAT}\n`,
}

/** What `migrateFolder` has done. Paths are relative to the folder. */
export interface MigratedFolder {
  readonly changed: readonly string[]
  /** The folders that have the former files. */
  readonly backups: readonly string[]
  readonly assumptions: readonly string[]
}

/**
 * Brings the folder of `init --servers` or `init --kubernetes` to today's format, and leaves any other folder alone. Each file is
 * replaced in one step, after its backup, and the format comes last: so after a crash or a full disk, the next call finishes the work.
 *
 * `write` is `replaceFileSync`, which only tests replace.
 */
export function migrateFolder(
  dir: string,
  write: typeof replaceFileSync = replaceFileSync,
): MigratedFolder | { readonly problem: string } {
  const done = { changed: [] as string[], backups: [] as string[], assumptions: [] as string[] }
  try {
    const folder = filesIn(dir)
    for (let format = formatOf(folder) ?? FORMAT; format < FORMAT; format++) {
      const { files, assumptions = [] } = UPGRADES[format - 1]!(folder)
      const backup = `operator/format-${format}`
      if (backUp(folder, files, backup, write)) done.backups.push(backup)
      for (const [path, content] of files) {
        if (folder.read(path) !== undefined && Buffer.from(content).equals(folder.read(path)!)) continue
        put(join(dir, path), content, write)
        done.changed.push(path)
      }
      put(join(dir, FOLDER_FORMAT.path), `${format + 1}\n`, write)
      done.assumptions.push(...assumptions)
    }
    return done
  } catch (error) {
    if (error instanceof FolderProblem) return { problem: error.message }
    const { code, path } = error as NodeJS.ErrnoException
    if (code === undefined) throw error
    const reason = [path ?? [], describeFileError(error)].flat().join(': ')
    return {
      problem: `cannot upgrade the folder ${dir} (${reason}). Nothing is lost: correct that, and run this again`,
    }
  }
}

/** Undefined if it is not the folder of a fleet. */
function formatOf(folder: FolderFiles): number | undefined {
  const file = join(folder.dir, FOLDER_FORMAT.path)
  const text = readFolderText(folder, FOLDER_FORMAT.path)?.trim()
  if (text === undefined) {
    const marks = ['operator/clusters.yaml', ...folder.list('').map((name) => `${name}/windrose/windrose.yaml`)]
    return existsSync(join(folder.dir, 'operator')) && marks.some((path) => folder.read(path)) ? 1 : undefined
  }
  if (!/^[1-9]\d{0,8}$/.test(text))
    throw new FolderProblem(
      `${file} is damaged: expected the number of the folder's format. Restore it; nothing has changed`,
    )
  if (Number(text) > FORMAT)
    throw new FolderProblem(
      `${file} has format ${text}, but this windrose knows formats up to ${FORMAT}: install the newer windrose that wrote it. Nothing has changed`,
    )
  return Number(text)
}

function filesIn(dir: string): FolderFiles {
  const unlessMissing = <T>(read: () => T): T | undefined => {
    try {
      return read()
    } catch (error) {
      if (['ENOENT', 'ENOTDIR', 'EISDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined
      throw error
    }
  }
  return {
    dir,
    list: (path) =>
      (unlessMissing(() => readdirSync(join(dir, path))) ?? []).sort((a, b) =>
        a.localeCompare(b, 'en', { numeric: true }),
      ),
    // As for the verbs, a file in a folder that is closed to this user, such as lost+found, does not exist.
    read: (path) => (existsSync(join(dir, path)) ? unlessMissing(() => readFileSync(join(dir, path))) : undefined),
  }
}

/** False if all files are new. */
function backUp(
  folder: FolderFiles,
  files: FolderChanges['files'],
  backup: string,
  write: typeof replaceFileSync,
): boolean {
  const present = files
    .keys()
    .filter((path) => folder.read(path) !== undefined)
    .toArray()
  for (const path of present) put(join(folder.dir, backup, path), folder.read(path)!, write, 0o600)
  return present.length > 0
}

function put(path: string, content: string | Uint8Array, write: typeof replaceFileSync, newMode = 0o644): void {
  mkdirSync(dirname(path), { recursive: true })
  const file = existsSync(path) ? realpathSync(path) : path
  // `fleet sync` would install the draft that a killed run has left.
  for (const name of readdirSync(dirname(file)).filter((entry) => /\.new-\d+-\d+$/.test(entry)))
    if (name.startsWith(`${basename(file)}.new-`)) rmSync(join(dirname(file), name))
  write(file, content, statSync(file, { throwIfNoEntry: false }) ?? { mode: newMode })
}

import { basename, dirname, resolve, sep } from 'node:path'
import { type Fields, isFields } from '../fields.ts'
import { FILE_KEYS } from './key-tables.ts'
import type { Path, Translation } from './translation.ts'

/** A file that a check names by its path. */
interface NamedFile {
  readonly path: Path
  /** Absolute. */
  readonly file: string
  /** What to write instead. */
  readonly form: string
}

/**
 * Replaces the paths in checks by names of files in `local_dir`. A check never gets a file outside that folder: if the file is
 * elsewhere, the warning states where to copy it. `folder` is that of the configuration.
 */
export function translateCheckFiles(translation: Translation, root: Fields, folder: string): void {
  const files = [...renameFileKeys(translation, folder), ...renameCommands(translation, folder)]
  const health = root['health'] ?? {}
  if (files.length === 0 || !isFields(health)) return
  const { local_dir: written } = health
  const implied = written === undefined ? impliedLocalDir(root, files, folder) : undefined
  if (implied !== undefined) root['health'] = Object.assign(health, { local_dir: implied })
  const localDir = typeof written === 'string' ? resolve(folder, written) : implied
  const byName = new Map<string, string>()
  for (const { path, file, form } of files) {
    const other = byName.get(basename(file)) ?? file
    byName.set(basename(file), other)
    if (other !== file) {
      const hint = 'copy both into "health.local_dir" under different names, and write these names'
      translation.refuse(path, `${file} and ${other} would be the same file in "health.local_dir"`, hint)
      continue
    }
    const steps = [
      ...(written === undefined ? [`set "health.local_dir" to ${implied ?? 'a new folder'}`] : []),
      ...(dirname(file) === localDir ? [] : [`copy ${file} into ${localDir ?? 'it'}`]),
      `write ${form}`,
      'give agents the file in their --local-dir',
    ]
    translation.warn(path, 'checks now name files in "health.local_dir", not paths', steps.join('; '))
  }
}

function renameFileKeys(translation: Translation, folder: string): readonly NamedFile[] {
  return Object.entries(FILE_KEYS).flatMap(([pattern, key]) =>
    translation.find(pattern).flatMap((entry) => {
      const { parent, value, path } = entry
      if (!translation.rename(entry, key) || typeof value !== 'string' || value === '') return []
      const file = resolve(folder, value)
      parent[key] = basename(file)
      return [{ path, file, form: `"${key}: ${basename(file)}"` }]
    }),
  )
}

function renameCommands(translation: Translation, folder: string): readonly NamedFile[] {
  return translation.find('checks.*.command').flatMap(({ value, path }) => {
    if (!Array.isArray(value) || typeof value[0] !== 'string' || !value[0].includes('/')) return []
    const file = resolve(folder, value[0])
    value[0] = basename(file)
    return [{ path, file, form: `"${basename(file)}" as the program` }]
  })
}

/**
 * The one folder with all the files, if it is the configuration's or inside it. None with `include`: the authors of included
 * files may write checks, but must not choose `local_dir`.
 */
function impliedLocalDir(root: Fields, files: readonly NamedFile[], folder: string): string | undefined {
  const [only, ...others] = new Set(files.map(({ file }) => dirname(file)))
  const isInside = `${only}${sep}`.startsWith(`${folder}${sep}`)
  return isInside && others.length === 0 && root['include'] === undefined ? only : undefined
}

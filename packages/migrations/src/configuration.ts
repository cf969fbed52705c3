import { isFields } from './fields.ts'
import { translateCheckFiles } from './keys/check-files.ts'
import { translateControlTargets, translateRamp, translateSigning } from './keys/health-keys.ts'
import { CAPACITY_MODES, IGNORED_KEYS, RENAMED_KEYS } from './keys/key-tables.ts'
import { translatePrefix, translateStore } from './keys/store-keys.ts'
import { type Note, type Path, Translation } from './keys/translation.ts'

/** What became of the keys of release 8ff3baa. */
export interface TranslatedConfiguration {
  /** One for each such key. */
  readonly notes: readonly Note[]
  /** Where the file has the value that is now at a path. */
  readonly writtenPath: (path: Path) => Path
}

/**
 * Changes the plain value of a configuration, in place, so that it has only today's keys. Invalid values are left to the schema.
 * `folder` is the absolute path of the folder with the file. Reads no files and never throws.
 */
export function translateConfiguration(root: unknown, folder: string): TranslatedConfiguration {
  const translation = new Translation(root)
  for (const [pattern, name] of Object.entries(RENAMED_KEYS)) {
    for (const entry of translation.find(pattern)) {
      if (translation.rename(entry, name)) translation.warn(entry.path, `renamed to "${name}"`, `write "${name}"`)
    }
  }
  for (const [pattern, instead] of Object.entries(IGNORED_KEYS)) {
    for (const { parent, key, path } of translation.find(pattern)) {
      delete parent[key]
      translation.warn(path, 'ignored', instead)
    }
  }
  for (const { parent, key, value, path } of translation.find('services.*.capacity')) {
    if (!CAPACITY_MODES.includes(value)) continue
    parent[key] = 'on'
    translation.warn(path, `"${value}" counts as "on"`, 'write "on": clients go on to the next site when one is full')
  }
  for (const { value: health } of translation.find('health')) {
    if (isFields(health)) for (const translate of HEALTH_STEPS) translate(translation, health)
  }
  if (isFields(root)) translateCheckFiles(translation, root, folder)
  return { notes: translation.notes, writtenPath: (path) => translation.writtenPath(path) }
}

const HEALTH_STEPS = [translateStore, translatePrefix, translateRamp, translateControlTargets, translateSigning]

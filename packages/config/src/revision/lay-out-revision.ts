import { basename, dirname, relative, resolve } from 'node:path'
import { matchGlob } from '@windrose/text'
import { createFileReader } from '../files/file-reader.ts'
import { readFileSettings } from '../read-file-settings.ts'
import { hasSettingsOf } from './pack-revision.ts'
import { MAIN_FILE, mountRevision, type RevisionFiles, upgradedFilesOf } from './revision-files.ts'

/** A revision as people read and edit it. */
export interface LaidOutRevision {
  /** The text of the main file. */
  readonly main: string
  /** The other texts, by relative path. */
  readonly others: ReadonlyMap<string, string>
  /** The folders in which patterns of `include` look for files, and whether they would find one with this relative path. */
  readonly folders: readonly string[]
  readonly isMatched: (name: string) => boolean
}

/** Closes the gaps that comments and machine settings have left in a stored revision. Its meaning and its `bareRevision` stay. */
export function layOutRevision(revision: RevisionFiles): LaidOutRevision {
  const file = resolve(FOLDER, MAIN_FILE)
  const reader = createFileReader(undefined, mountRevision(revision, file), { databases: [] })
  const read = readFileSettings(file, { reader, problems: [] })
  const texts = upgradedFilesOf(revision)
  let files = texts
  if (read !== undefined) {
    const yaml = new Set(reader.files())
    const networks = new Set(
      read.settings.geo.networks.flatMap((entry) => (typeof entry === 'string' ? resolve(FOLDER, entry) : [])),
    )
    const tidy = (tidyYaml: (text: string) => string): RevisionFiles['files'] =>
      Object.fromEntries(
        Object.entries(texts).map(([name, text]) => {
          const path = resolve(FOLDER, name)
          if (yaml.has(path)) return [name, tidyYaml(text)]
          // In UTF-16, the octets of a line end may be those of a letter.
          if (text.includes('\0')) return [name, text]
          return [name, withoutGaps(networks.has(path) ? text : withoutSemicolons(text))]
        }),
      )
    files = tidy((text) => withoutGaps(text).replace(/(:\r?\n)\r?\n(?= )/g, '$1'))
    // In a block scalar, empty lines are part of the value.
    if (!hasSettingsOf({ files }, read)) files = tidy((text) => text)
  }
  // The main file of a stored revision may do nothing but include the fleet file.
  const main = read?.fleetFile === undefined ? MAIN_FILE : relative(FOLDER, read.fleetFile)
  const patterns = [read?.settings.include ?? []]
    .flat()
    .map((pattern) => relative(FOLDER, resolve(FOLDER, pattern)))
    .filter((pattern) => basename(pattern).includes('*') && !pattern.startsWith('../'))
  return {
    main: files[main] ?? '',
    others: new Map(Object.entries(files).filter(([name]) => name !== main && name !== MAIN_FILE)),
    folders: [...new Set(patterns.map((pattern) => dirname(pattern)))],
    isMatched: (name) =>
      !basename(name).startsWith('.') &&
      patterns.some((pattern) => dirname(pattern) === dirname(name) && matchGlob(basename(pattern), basename(name))),
  }
}

/** Nothing is read from there. */
const FOLDER = '/revision'

function withoutGaps(text: string): string {
  const lines = text.split(/(?<=\n)/)
  const isEmpty = (line = ''): boolean => /^[ \t\r\n]*$/.test(line)
  const last = lines.findLastIndex((line) => !isEmpty(line))
  return lines.filter((line, i) => i <= last && !(isEmpty(line) && isEmpty(lines[i - 1]))).join('')
}

/** Of a comment in a zone file, the semicolon is stored. */
function withoutSemicolons(text: string): string {
  return text.replace(/(?<![^\n])[ \t]*;(?:\n|$)|(?<![\\\s])[ \t]*;(?![^\n])/g, '')
}

import { resolve } from 'node:path'
import { withoutTableComments } from '@windrose/geo'
import { contentDigest, fileTextOf, masterTextOf } from '../files/file-content.ts'
import type { FileReader } from '../files/file-reader.ts'
import { isYamlName, siteTest } from '../geo/read-network-csv.ts'
import { formatFleetSettings } from '../owners.ts'
import type { FileSettings } from '../read-file-settings.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { sourceTextAt } from '../yaml/source-document.ts'
import { blankComments } from './blank-machine-settings.ts'
import { localFileTest } from './machine-resources.ts'
import { octetsOfText, REVISION_OCTETS_MAX } from './revision-files.ts'

/**
 * Returns a function that removes the comments of a zone file, steer file or file of networks, by its absolute path. Every line
 * keeps its number and its meaning, and a file without comments keeps its octets.
 */
export function commentRemover(read: FileSettings): (path: string, octets: Uint8Array) => Uint8Array {
  const { document, settings } = read
  const removers = new Map<string, (text: string) => string>()
  const add = (path: DocumentPath, name: unknown, remove: (text: string) => string): void => {
    if (typeof name === 'string') removers.set(resolve(relativeFile(sourceTextAt(document, path).file, name)), remove)
  }
  for (const [apex, zone] of Object.entries(settings.zones)) {
    add(['zones', apex, 'steer_file'], zone.steer_file, withoutSteerComments)
  }
  for (const [i, name] of settings.geo.networks.entries()) {
    add(['geo', 'networks', i], name, (text) => {
      const table = isYamlName(String(name)) ? undefined : withoutTableComments(text, siteTest(read))
      return table ?? blankComments(text)
    })
  }
  return (path, octets) => {
    const remove = removers.get(path)
    const text = remove === undefined ? masterTextOf(octets) : fileTextOf(octets)
    const bare = (remove ?? withoutMasterComments)(text)
    return bare === text ? octets : octetsOfText(bare)
  }
}

/** The hash that these files have when they are stored as a revision. */
export function storedRevisionOf(read: FileSettings, reader: FileReader): string {
  return hashEdited(read, reader, commentRemover(read))
}

/** A hash that comments and empty lines do not change. Files that are too large for a revision have none: it takes time. */
export function bareRevisionOf(read: FileSettings, reader: FileReader, skipsLocal = false): string | undefined {
  return isTooLarge(read, reader) ? undefined : hashEdited(read, reader, bareEditor(read), skipsLocal)
}

/** A hash of each file that counts for the revision, by absolute path. Comments count only where `bareRevisionOf` has no hash. */
export function bareDigestsOf(read: FileSettings, reader: FileReader): ReadonlyMap<string, string> {
  const isLocal = localFileTest(read)
  const known = reader.knownFiles()
  const edit = isTooLarge(read, reader) ? undefined : bareEditor(read)
  // A file that is missing differs from one that is there. In a sandbox it may just not have been sent.
  const named = reader.sandbox === undefined ? reader.files().filter((path) => !reader.isCopy(path)) : []
  const contents = reader.contents()
  const digests = new Map(named.flatMap((path) => (contents.has(path) ? [] : [[path, 'missing']])))
  reader.revision(read.file, '', (path, octets) => {
    const isAsIs = edit === undefined || isLocal(path)
    return void digests.set(
      path,
      contentDigest(isAsIs ? (known.get(path) ?? { octets }) : { octets: edit(path, octets) }),
    )
  })
  return digests
}

function isTooLarge(read: FileSettings, reader: FileReader): boolean {
  const isLocal = localFileTest(read)
  const size = [...reader.contents()].reduce(
    (sum, [path, { length }]) => sum + (reader.isCopy(path) || isLocal(path) ? 0 : length),
    0,
  )
  return size > REVISION_OCTETS_MAX
}

const editors = new WeakMap<FileSettings, ReturnType<typeof commentRemover>>()

/** Removes comments and empty lines. Each file is edited once for all hashes of a compilation. */
function bareEditor(read: FileSettings): ReturnType<typeof commentRemover> {
  if (editors.has(read)) return editors.get(read)!
  const remove = commentRemover(read)
  const edited = new Map<string, Uint8Array>()
  editors.set(read, (path, octets) => {
    if (edited.has(path)) return edited.get(path)!
    const lines = masterTextOf(remove(path, octets)).split('\n')
    const filled = lines.map((line) => line.replace(/(?<!\\);$/, '').trimEnd()).filter((line) => line !== '')
    edited.set(path, octetsOfText(filled.join('\n')))
    return edited.get(path)!
  })
  return editors.get(read)!
}

function hashEdited(
  read: FileSettings,
  reader: FileReader,
  edit: ReturnType<typeof commentRemover>,
  skipsLocal = false,
): string {
  const isLocal = localFileTest(read)
  const settings = formatFleetSettings(read.settings)
  return reader.revision(read.file, settings, (path, own) => {
    if (!isLocal(path)) return edit(path, own)
    return skipsLocal ? undefined : own
  })
}

/** Removes the comments of a steer file. */
export function withoutSteerComments(text: string): string {
  return text.replace(/(?<!\S)#[^\n]*/g, '')
}

/**
 * Removes the comments of a master file. The semicolons stay, for the warning about text that one cuts off. So does an octet that is not
 * UTF-8, because it decides how the rest of the file is read.
 */
export function withoutMasterComments(text: string): string {
  return text.replace(/"[^"\\\n]*(?:\\[\s\S][^"\\\n]*)*"?|\\[^\n]|;[^\n]*/g, (found) => {
    if (!found.startsWith(';')) return found
    return /[\udc80-\udcff]/u.test(found) ? ';\udcff' : ';'
  })
}

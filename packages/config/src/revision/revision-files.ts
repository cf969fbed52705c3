import { isUtf8 } from 'node:buffer'
import { dirname, resolve } from 'node:path'
import { FILES_FORMAT, upgradeFiles } from '@windrose/migrations'
import type { Configuration } from '../configuration.ts'
import type { FileContents } from '../files/file-reader.ts'
import type { TeamFiles, TeamsFiles } from '../teams/team-files.ts'

/** The fleet settings of a configuration, with all files that they name. It has no machine settings. */
export interface RevisionFiles {
  /** Texts by relative path. The main file is always `windrose.yaml`. */
  readonly files: Readonly<Record<string, string>>
  /** The format of `files`; 1 if it is left out. It does not count for the hash. */
  readonly filesFormat?: number | undefined
  /** Left out until a team has applied. They are not among `files`, so no other file can include them. */
  readonly teams?: TeamsFiles
  /** These are the server's own files as it once served them, with their machine settings. They never leave it. */
  readonly isOwn?: true
}

/** The name of the main file of a revision. */
export const MAIN_FILE = 'windrose.yaml'
/** The size limit of all paths and texts of a revision together. */
export const REVISION_OCTETS_MAX: number = 16 << 20
const REVISION_FILES_MAX = 50_000
const PATH_MAX = 1024

/** Checks a value from a request, a store or the disk. It does not compile the files. */
export function readRevisionFiles(value: unknown): RevisionFiles | Invalid {
  const { files, filesFormat, teams } = (value ?? {}) as Readonly<Record<string, unknown>>
  const texts = readRevisionTexts(files)
  if ('problem' in texts) return texts
  const own = typeof filesFormat === 'number' && filesFormat >= 1 ? { ...texts, filesFormat } : texts
  if (!Object.hasOwn(own.files, MAIN_FILE)) return { problem: `the revision has no ${MAIN_FILE}` }
  if (teams === undefined) return own
  const read = Object.entries(teams ?? {}).map(([team, teamFiles]) => [team, readTeamFiles(teamFiles)] as const)
  const [wrong] = read.find(([, teamFiles]) => teamFiles === undefined) ?? []
  if (wrong !== undefined) return { problem: `invalid files of team ${JSON.stringify(wrong.slice(0, 100))}` }
  return { ...own, teams: Object.fromEntries(read) as TeamsFiles }
}

interface Invalid {
  readonly problem: string
}

function readTeamFiles(value: unknown): TeamFiles | undefined {
  const { files, previous, isOverruled } = (value ?? {}) as Partial<TeamFiles>
  const now = readRevisionTexts(files)
  const before = previous && readRevisionTexts(previous)
  if ('problem' in now || (before && 'problem' in before)) return undefined
  return { ...now, ...(before && { previous: before.files }), ...(isOverruled === true && { isOverruled }) }
}

/** Checks texts by relative path. */
export function readRevisionTexts(files: unknown): Pick<RevisionFiles, 'files'> | Invalid {
  if (typeof files !== 'object' || files === null || Array.isArray(files)) {
    return { problem: 'invalid revision: expected { files: { PATH: TEXT } }' }
  }
  const entries = Object.entries(files)
  if (entries.length > REVISION_FILES_MAX) {
    return { problem: `the revision has ${entries.length} files: expected at most ${REVISION_FILES_MAX}` }
  }
  let octets = 0
  for (const [path, text] of entries) {
    const shown = JSON.stringify(path.slice(0, 100))
    if (!isInside(path)) return { problem: `invalid path ${shown}: expected a relative path inside the folder` }
    if (typeof text !== 'string') return { problem: `invalid content of ${shown}: expected a text` }
    octets += Buffer.byteLength(path) + Buffer.byteLength(text)
  }
  if (octets > REVISION_OCTETS_MAX) {
    return {
      problem: `the revision is larger than ${REVISION_OCTETS_MAX >> 20} MiB: transfer large zones from a primary`,
    }
  }
  return { files: Object.fromEntries(entries) }
}

function isInside(path: string): boolean {
  if (path.length > PATH_MAX || /[\p{Cc}*\\]/u.test(path)) return false
  return path.split('/').every((part) => part !== '' && part !== '.' && part !== '..')
}

/** A text that gives the same octets again. In a file that is not UTF-8, U+DC80 to U+DCFF stand for the octets 128 to 255. */
export function textOfOctets(octets: Uint8Array): string {
  const buffer = Buffer.from(octets)
  if (isUtf8(buffer)) return buffer.toString()
  return buffer
    .toString('latin1')
    .replace(/[\x80-\xff]/g, (character) => String.fromCharCode(0xdc00 + character.charCodeAt(0)))
}

/** The octets of a text from `textOfOctets`. */
export function octetsOfText(text: string): Uint8Array {
  // Latin-1 keeps the low octet of each character.
  return Buffer.from(text, /[\udc80-\udcff]/u.test(text) ? 'latin1' : 'utf8')
}

/**
 * The entry of the contents that holds the applied revision. Whatever compiles these contents again, such as a zone transfer or
 * `explain --at`, gets the revision with them. Like the result of a pattern, it has a * in its name.
 */
export function revisionEntry(file: string): string {
  return `${resolve(file)}*revision`
}

const parsed = new WeakMap<Uint8Array, RevisionFiles>()

/** The revision that these contents were compiled with; undefined if they are those of the server's own `file` alone. */
export function revisionIn(contents: FileContents | undefined, file: string): RevisionFiles | undefined {
  const octets = contents?.get(revisionEntry(file))
  if (octets === undefined) return undefined
  return parsed.getOrInsertComputed(octets, () => JSON.parse(Buffer.from(octets).toString()) as RevisionFiles)
}

/** The contents as if the files of their revision, if they have one, were on the disk in place of the server's own. */
export function withRevisionUnpacked(contents: FileContents, file: string): FileContents {
  const revision = revisionIn(contents, file)
  if (revision === undefined) return contents
  const unpacked = new Map([...contents, ...mountRevision(revision, file)])
  unpacked.delete(revisionEntry(file))
  return unpacked
}

/** The own files of a configuration that was compiled without a revision. Undefined if they are too large to keep. */
export function ownRevisionOf({
  contents,
  configuration,
}: {
  readonly contents: FileContents
  readonly configuration: Pick<Configuration, 'file' | 'transfers'>
}): RevisionFiles | undefined {
  const main = resolve(configuration.file)
  const copies = new Set(configuration.transfers.map(({ file }) => file))
  const own = [...contents].filter(([path]) => !path.includes('*') && !copies.has(path))
  if (own.reduce((sum, [, { length }]) => sum + length, 0) > OWN_OCTETS_MAX) return undefined
  const nameOf = (path: string): string => (path === main ? MAIN_FILE : path)
  const files = Object.fromEntries(own.map(([path, octets]) => [nameOf(path), textOfOctets(octets)]))
  return { files, filesFormat: FILES_FORMAT, isOwn: true }
}

const OWN_OCTETS_MAX = 64 << 20

const upgraded = new WeakMap<RevisionFiles, RevisionFiles['files']>()

/** The files of a revision in today's format. */
export function upgradedFilesOf(revision: RevisionFiles): RevisionFiles['files'] {
  const { files, filesFormat = 1 } = revision
  if (filesFormat >= FILES_FORMAT) return files
  if (!upgraded.has(revision)) {
    const stored = new Map(Object.entries(files).map(([path, text]) => [path, octetsOfText(text)]))
    const today = [...upgradeFiles(stored, filesFormat)].map(([path, octets]) => [path, textOfOctets(octets)])
    upgraded.set(revision, Object.fromEntries(today))
  }
  return upgraded.get(revision)!
}

/** The files of a revision in today's format, by absolute path, with the main one at `main`. */
export function mountRevision(revision: RevisionFiles, main: string): FileContents {
  return mountFiles(upgradedFilesOf(revision), main)
}

/** Gives texts their absolute paths, with the main file at `main`. */
export function mountFiles(files: RevisionFiles['files'], main: string): FileContents {
  const { [MAIN_FILE]: text = '', ...others } = files
  const mounted = Object.entries(others).map(
    ([path, other]) => [resolve(dirname(main), path), octetsOfText(other)] as const,
  )
  return new Map([...mounted, [resolve(main), octetsOfText(text)]])
}

import { realpathSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import { FILES_FORMAT } from '@windrose/migrations'
import type { Problem } from '@windrose/text'
import { fileTextOf } from '../files/file-content.ts'
import { createFileReader, type FileContents, type FileReader } from '../files/file-reader.ts'
import { digestOfContents, readAgain } from '../files/read-again.ts'
import { readNamedFiles } from '../files/read-named-files.ts'
import { formatFleetSettings, joinSettings } from '../owners.ts'
import { hideForeignText } from '../problems/hide-foreign-text.ts'
import { isErrorProblem } from '../problems/is-error.ts'
import { type FileSettings, readFileSettings } from '../read-file-settings.ts'
import { blankMachineSettings } from './blank-machine-settings.ts'
import { findInlineSecrets } from './inline-secrets.ts'
import { commentRemover } from './remove-comments.ts'
import { MAIN_FILE, mountRevision, type RevisionFiles, readRevisionFiles, textOfOctets } from './revision-files.ts'

/**
 * Makes a revision of a configuration: its fleet settings with the included files, zone files, steer files and network files.
 *
 * It opens no secret, key or database, so it works where those are missing. It checks only the shape; a server compiles the rest.
 */
export async function packRevision(file: string): Promise<RevisionFiles | Unpackable> {
  const packed = packFolder(file)
  return 'problems' in packed ? packed : packed.revision
}

/** A revision, and a test of whether its files are still as they were read. */
export interface PackedFolder {
  readonly revision: RevisionFiles
  readonly isUnchanged: () => boolean
}

/** `packRevision` for a command that takes its time before it sends the result. */
export function packFolder(file: string): PackedFolder | Unpackable {
  const reader = createFileReader()
  const packed = readAndPack(file, reader)
  if ('problems' in packed) return packed
  const links = findLinksOut(file, reader)
  if (links.length > 0) return { problems: links }
  return { revision: packed.revision, isUnchanged: () => isUnchanged(reader) }
}

/** Whether the disk still has all that a reader has read. */
function isUnchanged(reader: FileReader): boolean {
  const contents = reader.contents()
  return digestOfContents(readAgain(contents.keys(), undefined, reader.knownFiles())) === digestOfContents(contents)
}

/** The revision that a server would store of a configuration. With `contents`, nothing is read from the disk. */
export function packBareRevision(file: string, contents?: FileContents): RevisionFiles | Unpackable {
  const packed = readAndPack(file, createFileReader(undefined, contents, contents && { databases: [] }))
  return 'problems' in packed ? packed : packed.bare
}

interface Unpackable {
  readonly problems: readonly Problem[]
}

function readAndPack(file: string, reader: FileReader): Record<'revision' | 'bare', RevisionFiles> | Unpackable {
  const problems: Problem[] = []
  const read = readFileSettings(file, { reader, problems })
  if (read === undefined || problems.some(isErrorProblem)) return { problems: problems.filter(isErrorProblem) }
  const { revision, bare, problems: found, secrets } = packFiles(read, reader, true)
  if (revision !== undefined && bare !== undefined) return { revision, bare }
  return { problems: [...secrets.filter(isErrorProblem), ...hideForeignText(found, file)] }
}

/** The result of packing. Without a revision, one of the lists has an error. */
export interface PackedFiles {
  /** What is sent and compiled. Its zone, steer and network files have their comments: some warnings depend on them. */
  readonly revision?: RevisionFiles
  /** What is stored: the same without comments. */
  readonly bare?: RevisionFiles
  readonly problems: readonly Problem[]
  /** Errors and warnings whose lines must not be quoted. */
  readonly secrets: readonly Problem[]
}

/**
 * Packs valid settings that `reader` has just read. The command does this, and the server does it again with what it is sent, so
 * it changes nothing in its own result. The server compiles the zones next, so only the command `findsErrors` in them.
 */
export function packFiles(read: FileSettings, reader: FileReader, findsErrors = false): PackedFiles {
  const file = read.fleetFile ?? read.file
  const own = read.fleetFile && resolve(read.file)
  const isFile = ([path]: readonly [string, unknown]): boolean => !path.includes('*') && path !== own
  const yamlTexts = new Map(
    [...reader.contents()].filter(isFile).map(([path, octets]) => [path, blankMachineSettings(fileTextOf(octets))]),
  )
  const secrets = [...yamlTexts].flatMap(([path, text]) =>
    findInlineSecrets(path === resolve(file) ? file : path, text),
  )
  const refuse = (message: string, hint?: string): PackedFiles => ({
    problems: [errorIn(file, message, hint)],
    secrets,
  })
  const { problems, excess } = readNamedFiles(read, reader, findsErrors)
  if (excess !== undefined) return { problems: [excess], secrets }
  if (problems.length > 0 || secrets.some(isErrorProblem)) return { problems, secrets }

  const files = new Map<string, string>()
  const bareFiles = new Map<string, string>()
  const folder = dirname(resolve(file))
  const removeComments = commentRemover(read)
  for (const [path, octets] of [...reader.contents()].filter(isFile)) {
    const name = path === resolve(file) ? MAIN_FILE : relative(folder, path)
    if (name.startsWith('../')) return refuse(`${path} is outside ${folder}`, 'move it there: a revision is one folder')
    if (files.has(name)) return refuse(`${path} has the name of a revision's main file`, 'rename it')
    files.set(name, yamlTexts.get(path) ?? textOfOctets(octets))
    bareFiles.set(name, yamlTexts.get(path) ?? textOfOctets(removeComments(path, octets)))
  }
  if (files.get(MAIN_FILE)!.trim() === '') return refuse('the file has no fleet settings')
  const revision = readRevisionFiles({ files: Object.fromEntries(files), filesFormat: FILES_FORMAT })
  if ('problem' in revision) return refuse(revision.problem)
  const bare = readRevisionFiles({ files: Object.fromEntries(bareFiles), filesFormat: FILES_FORMAT })
  if ('problem' in bare) return refuse(bare.problem)
  if (hasSettingsOf(revision, read)) return { revision, bare, problems: [], secrets }
  return refuse(
    'the fleet settings cannot be separated from the machine settings',
    'move anchors that they share into an x- key, and write "health" and "server" without aliases',
  )
}

/** A link must not bring in any file of the machine that packs. If the main file is a link, its real folder counts too. */
function findLinksOut(file: string, reader: FileReader): readonly Problem[] {
  const real = (path: string): string => {
    try {
      return realpathSync(path)
    } catch {
      // A pattern, or a file that has gone since it was read.
      return ''
    }
  }
  const folders = [real(dirname(file)), dirname(real(file))]
  return reader.files().flatMap((path) => {
    const target = real(path)
    if (target === '' || folders.some((folder) => !relative(folder, target).startsWith('../'))) return []
    const message = `${path} leads to ${target}, which is outside ${dirname(resolve(file))}`
    return errorIn(file, message, 'replace the link by a copy: a revision is one folder')
  })
}

function errorIn(file: string, message: string, hint?: string): Problem {
  return { severity: 'error', position: { file, line: 1, column: 1 }, message, ...(hint && { hint }) }
}

/** Whether a revision has the fleet settings that were read. */
export function hasSettingsOf(revision: RevisionFiles, { file, settings }: FileSettings): boolean {
  const reader = createFileReader(undefined, mountRevision(revision, file), { databases: [] })
  const problems: Problem[] = []
  const again = readFileSettings(file, { reader, problems })
  if (again === undefined || problems.some(isErrorProblem)) return false
  return formatFleetSettings(joinSettings(again.settings, settings)) === formatFleetSettings(settings)
}

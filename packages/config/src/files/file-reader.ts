import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { describeFileError, type ReadProblem, readRegularFile, toSharedMemory } from '@windrose/system'
import { matchGlob } from '@windrose/text'
import { contentDigest, type FileContent, fileTextOf, hashText, masterTextOf, stampOf } from './file-content.ts'

/** Reads text files and records their names: the revision covers all of them, and the watcher watches them. */
export interface FileReader {
  readonly sandbox: Sandbox | undefined
  /** The reader of the format refuses what is not text: see `decodeText`. */
  readonly read: (path: string) => { readonly file: string; readonly text: string } | ReadProblem
  /** The text of a master file is made only if it is needed. */
  readonly readMaster: (path: string) => MasterFile | { readonly problem: string }
  /** The files that match the pattern, sorted; a * stands for any characters. A problem if the folder cannot be read. */
  readonly list: (pattern: string) => readonly string[] | { readonly problem: string }
  /** `readMaster` for the copy of a transferred zone, which belongs to one server: it does not count for the revision. */
  readonly readCopy: (path: string) => MasterFile | { readonly problem: string }
  readonly isCopy: (path: string) => boolean
  /** Drops the content of a damaged file. False if it was given instead of read from the disk: then it may be new. */
  readonly dropSaved: (path: string) => boolean
  /** Whether this path was read from a revision, not from the disk. */
  readonly isMounted: (path: string) => boolean
  /** The text of a file that was already read. */
  readonly known: (path: string) => string | undefined
  /** Absolute paths in the order of first reading, including files that could not be read. */
  readonly files: () => readonly string[]
  /** The content of all files that were read. */
  readonly contents: () => FileContents
  readonly knownFiles: () => KnownFiles
  /**
   * The first 12 hexadecimal digits of a SHA-256 over everything that was read. `instead` replaces the text of `file` and of
   * files found by `list`. `edit` gives the octets that stand for each other file, or undefined to leave it out.
   */
  readonly revision: (
    file: string,
    instead: string,
    edit?: (path: string, octets: Uint8Array) => Uint8Array | undefined,
  ) => string
}

/**
 * The limits for a configuration from somebody who may not read this machine's files. It is compiled from given contents alone, without
 * secrets, so it can be asked for its answers but not served.
 */
export interface Sandbox {
  /** The geo databases that it may use. Each stands for any database with its file name. */
  readonly databases: readonly string[]
}

/** The files of a revision. They take the place of the disk. */
export interface MountedFiles {
  readonly files: FileContents
  /** The same files as they are stored. They count for the hash, so that it is the same in every program. */
  readonly stored: FileContents
  /** Whether the file with this absolute path belongs to the machine, and is read from the disk all the same. */
  readonly isLocal: (path: string) => boolean
}

/** A master file that was read. Its text is made only on demand. */
export interface MasterFile {
  readonly file: string
  /** In octets. */
  readonly size: number
  /** A hash of the octets. */
  readonly digest: string
  /** The text, or that of the first octets. */
  readonly text: (octets?: number) => string
}

/** The master files of a compilation by absolute path, so that the next one need not read those that are unchanged. */
export type KnownFiles = ReadonlyMap<string, FileContent>

/** The octets of files by absolute path. */
export type FileContents = ReadonlyMap<string, Uint8Array>

/**
 * Creates the reader for one compilation. Each file is read from the disk once, so one compilation sees one state of it. Only regular files
 * are read, and at most `octetsMax` in total: so reading always ends and fits into memory, whatever a file names.
 *
 * Files in `given` are not read from the disk; in a sandbox no others are read at all.
 */
export function createFileReader(
  octetsMax: number = OCTETS_MAX,
  given: FileContents = new Map(),
  sandbox?: Sandbox,
  before: KnownFiles = new Map(),
  mounted?: MountedFiles,
): FileReader {
  const contents = new Map<string, FileContent | ReadProblem>()
  /** Files that do not count for the revision. */
  const apart = new Set<string>()
  const copies = new Set<string>()
  let octetsLeft = octetsMax

  function isMounted(path: string): boolean {
    if (mounted === undefined) return false
    const absolute = resolve(path)
    return !copies.has(absolute) && !mounted.isLocal(absolute)
  }

  function load(absolute: string): FileContent | ReadProblem {
    const known = before.get(absolute)
    if (isMounted(absolute)) {
      const octets = mounted!.files.get(absolute)
      return octets === undefined ? { problem: `cannot read ${absolute}: ${NOT_IN_REVISION}` } : { octets }
    }
    const sent = given.get(absolute)
    if (sent !== undefined) return sent === known?.octets ? known : { octets: toSharedMemory(sent) }
    const stamp = sandbox ? undefined : stampOf(absolute)
    if (stamp !== undefined && stamp === known?.stamp) return known
    const octets = sandbox ? NOT_SENT : readRegularFile(absolute, octetsLeft)
    if ('problem' in octets) {
      const whole =
        octets.code === 'EFBIG' && octetsMax === OCTETS_MAX ? `, of ${octetsMax >> 20} MiB for all files` : ''
      return { ...octets, problem: `cannot read ${absolute}: ${octets.problem}${whole}` }
    }
    return known !== undefined && Buffer.compare(octets, known.octets) === 0 ? { ...known, stamp } : { octets, stamp }
  }

  function contentOf(path: string): FileContent | ReadProblem {
    const absolute = resolve(path)
    let content = contents.get(absolute)
    if (content === undefined) {
      content = load(absolute)
      contents.set(absolute, content)
      if ('octets' in content) octetsLeft -= content.octets.length
    }
    return content
  }

  function read(path: string): { file: string; text: string } | ReadProblem {
    const content = contentOf(path)
    return 'problem' in content ? content : { file: path, text: fileTextOf(content.octets) }
  }

  function readMaster(path: string): MasterFile | { problem: string } {
    const content = contentOf(path)
    if ('problem' in content) return content
    const { octets } = content
    return {
      file: path,
      size: octets.length,
      digest: contentDigest(content),
      text: (end) => masterTextOf(octets.subarray(0, end)),
    }
  }

  /** The result of a pattern is cached like a file. */
  function list(pattern: string): readonly string[] | { problem: string } {
    const listing = resolve(pattern)
    const isPattern = basename(pattern).includes('*')
    const names = isPattern
      ? ((mounted ? undefined : given.get(listing)) ?? matchNames(pattern, mounted?.files ?? (sandbox && given)))
      : Buffer.from(basename(pattern))
    if ('problem' in names) return names
    if (isPattern) contents.set(listing, { octets: names })
    // Given names may come from another thread, as plain octets.
    const files = Buffer.from(names)
      .toString()
      .split('\n')
      .filter((name) => name !== '')
      .map((name) => join(dirname(pattern), name))
    for (const path of [listing, ...files.map((file) => resolve(file))]) apart.add(path)
    return files
  }

  function revision(
    file: string,
    instead: string,
    edit = (path: string, octets: Uint8Array): Uint8Array | undefined =>
      isMounted(path) ? mounted!.stored.get(path) : octets,
  ): string {
    const hash = createHash('sha256')
    for (const [path, content] of contents) {
      if ('problem' in content || apart.has(path)) continue
      const text = path === resolve(file) ? instead : edit(path, content.octets)
      if (text !== undefined) hashText(hash, text)
    }
    return hash.digest('hex').slice(0, 12)
  }

  function known(path: string): string | undefined {
    const content = contents.get(resolve(path))
    return content === undefined || 'problem' in content ? undefined : fileTextOf(content.octets)
  }

  return {
    sandbox,
    read,
    list,
    readMaster,
    readCopy: (path) => {
      apart.add(resolve(path))
      copies.add(resolve(path))
      return readMaster(path)
    },
    isCopy: (path) => copies.has(resolve(path)),
    dropSaved: (path) => {
      if (given.has(resolve(path))) return false
      contents.set(resolve(path), { problem: `${path} is damaged` })
      return true
    },
    isMounted: (path) => contents.has(resolve(path)) && isMounted(path),
    known,
    files: () => [...contents.keys()],
    contents: () =>
      new Map([...contents].flatMap(([path, content]) => ('octets' in content ? [[path, content.octets]] : []))),
    knownFiles: () =>
      new Map(
        [...contents].flatMap(([path, content]) => ('digest' in content && !isMounted(path) ? [[path, content]] : [])),
      ),
    revision,
  }
}

/**
 * The matching files in the folder of a pattern, one a line. Hidden files are skipped, as in a shell. A missing folder is a
 * problem: it may be a lost mount, and the zones in it must not disappear.
 */
function matchNames(pattern: string, only: FileContents | undefined): Uint8Array | { problem: string } {
  const folder = dirname(pattern)
  try {
    const all = only === undefined ? readdirSync(folder) : namesIn(only, resolve(folder))
    const names = all.filter((name) => !name.startsWith('.') && matchGlob(basename(pattern), name))
    return Buffer.from(names.sort().join('\n'))
  } catch (error) {
    return { problem: `cannot read the folder ${folder}: ${describeFileError(error)}` }
  }
}

function namesIn(files: FileContents, folder: string): string[] {
  // The results of patterns are among the contents.
  return files
    .keys()
    .filter((path) => dirname(path) === folder && !path.includes('*'))
    .map((path) => basename(path))
    .toArray()
}

const NOT_IN_REVISION = 'it is not in the revision; name a file in the folder of the configuration, by a relative path'
const NOT_SENT: ReadProblem = { problem: 'it was not sent, and the running configuration does not have it' }

/** Enough for several million records. */
const OCTETS_MAX = 512 << 20

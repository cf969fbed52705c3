import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { matchGlob } from '@windrose/health'
import { readRegularFile, reasonOf } from './read-regular-file.ts'

/** Reads text files and records their names: the revision covers all of them, and the watcher watches them. */
export interface FileReader {
  readonly sandbox: Sandbox | undefined
  /** With `mayHoldOctets` the file does not have to be UTF-8: see `readMasterFile`. */
  readonly read: (
    path: string,
    mayHoldOctets?: boolean,
  ) => { readonly file: string; readonly text: string } | { readonly problem: string }
  /** The files that match the pattern, sorted; a * stands for any characters. A problem if the folder cannot be read. */
  readonly list: (pattern: string) => readonly string[] | { readonly problem: string }
  /** The same for a file that belongs to one server: it does not count for the revision. */
  readonly readOwn: (path: string) => { readonly file: string; readonly text: string } | { readonly problem: string }
  /** Drops the content of a damaged file. False if it was given instead of read from the disk: then it may be new. */
  readonly dropSaved: (path: string) => boolean
  /** The text of a file that was already read. */
  readonly known: (path: string) => string | undefined
  /** Absolute paths in the order of first reading, including files that could not be read. */
  readonly files: () => readonly string[]
  /** The content of all files that were read. */
  readonly contents: () => FileContents
  /**
   * The first 12 hexadecimal digits of a SHA-256 over everything that was read. `instead` replaces the text of `file` and of
   * files found by `list`.
   */
  readonly revision: (file: string, instead: string) => string
}

/**
 * For a configuration from somebody who may not read this machine's files. It is compiled from given contents alone, without
 * secrets, so it can be asked for its answers but not served.
 */
export interface Sandbox {
  /** The geo databases that it may use. Each stands for any database with its file name. */
  readonly databases: readonly string[]
}

/** The octets of files by absolute path. */
export type FileContents = ReadonlyMap<string, Uint8Array>

/**
 * Each file is read from the disk once, so one compilation sees one state of it. Only regular files are read, and at most
 * `octetsMax` in total: so reading always ends and fits into memory, whatever a file names.
 *
 * Files in `given` are not read from the disk; in a sandbox no others are read at all.
 */
export function createFileReader(
  octetsMax: number = OCTETS_MAX,
  given: FileContents = new Map(),
  sandbox?: Sandbox,
): FileReader {
  const contents = new Map<string, Content>()
  /** Files that do not count for the revision. */
  const apart = new Set<string>()
  let octetsLeft = octetsMax

  function read(path: string, mayHoldOctets = false): { file: string; text: string } | { problem: string } {
    const absolute = resolve(path)
    let content = contents.get(absolute)
    if (content === undefined) {
      const octets = given.get(absolute) ?? (sandbox ? NOT_SENT : readRegularFile(absolute, octetsLeft))
      content = readContent(absolute, octets)
      contents.set(absolute, content)
      if ('octets' in content) octetsLeft -= content.octets.length
    }
    if ('problem' in content) return content
    if (!content.isUtf8 && !mayHoldOctets) return { problem: `${path} is not UTF-8 text` }
    return { file: path, text: content.text }
  }

  /** The result of a pattern is cached like a file. */
  function list(pattern: string): readonly string[] | { problem: string } {
    const listing = resolve(pattern)
    const isPattern = basename(pattern).includes('*')
    const names = isPattern
      ? (given.get(listing) ?? matchNames(pattern, sandbox && given))
      : Buffer.from(basename(pattern))
    if ('problem' in names) return names
    if (isPattern) contents.set(listing, readContent(listing, names))
    // Given names may come from another thread, as plain octets.
    const files = Buffer.from(names)
      .toString()
      .split('\n')
      .filter((name) => name !== '')
      .map((name) => join(dirname(pattern), name))
    for (const path of [listing, ...files.map((file) => resolve(file))]) apart.add(path)
    return files
  }

  function revision(file: string, instead: string): string {
    const hash = createHash('sha256')
    for (const [path, content] of contents) {
      if ('problem' in content || apart.has(path)) continue
      const text = path === resolve(file) ? instead : content.text
      hash.update(`${text.length}\n`).update(text)
    }
    return hash.digest('hex').slice(0, 12)
  }

  function known(path: string): string | undefined {
    const content = contents.get(resolve(path))
    return content === undefined || 'problem' in content ? undefined : content.text
  }

  return {
    sandbox,
    read,
    list,
    readOwn: (path) => {
      apart.add(resolve(path))
      return read(path, true)
    },
    dropSaved: (path) => {
      if (given.has(resolve(path))) return false
      contents.set(resolve(path), { problem: `${path} is damaged` })
      return true
    },
    known,
    files: () => [...contents.keys()],
    contents: () => new Map([...contents].flatMap(([path, one]) => ('octets' in one ? [[path, one.octets]] : []))),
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
    return { problem: `cannot read the folder ${folder}: ${reasonOf(error)}` }
  }
}

function namesIn(files: FileContents, folder: string): string[] {
  // The results of patterns are among the contents.
  return [...files.keys()]
    .filter((path) => dirname(path) === folder && !path.includes('*'))
    .map((path) => basename(path))
}

const NOT_SENT = { problem: 'it was not sent, and the configuration in force does not have it' }

type Content =
  | { readonly text: string; readonly isUtf8: boolean; readonly octets: Uint8Array }
  | { readonly problem: string }

/** Enough for several million records. */
const OCTETS_MAX = 512 << 20

function readContent(path: string, octets: ReturnType<typeof readRegularFile>): Content {
  if ('problem' in octets) return { problem: `cannot read ${path}: ${octets.problem}` }
  try {
    return { text: UTF_8.decode(octets), isUtf8: true, octets }
  } catch {
    // The same encoding as in master files: U+DC80 to U+DCFF are the octets 128 to 255.
    const text = LATIN_1.decode(octets).replace(/[^\0-\x7f]/g, (_, at: number) =>
      String.fromCharCode(0xdc00 + octets[at]!),
    )
    return { text, isUtf8: false, octets }
  }
}

const UTF_8 = new TextDecoder('utf-8', { fatal: true })
const LATIN_1 = new TextDecoder('latin1')

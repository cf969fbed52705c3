import { isUtf8 } from 'node:buffer'
import { hash } from 'node:crypto'
import { decodeText, isUtf16 } from '@windrose/system'
import { parse } from 'yaml'

/** What an upgrade sees of the operator's folder. Paths are relative, with slashes. */
export interface FolderFiles {
  /** For messages. */
  readonly dir: string
  /** The names in a folder, in the order in which people count; none if it is not a folder. */
  list(path: string): readonly string[]
  /** Undefined if it is not a file. */
  read(path: string): Uint8Array | undefined
}

/** The way from one format to the next. */
export interface FolderChanges {
  /** The new contents, in the order of writing. An upgrade that finds only the first ones written must come to the same end. */
  readonly files: ReadonlyMap<string, string | Uint8Array>
  /** What was taken from other files, in sentences. */
  readonly assumptions?: readonly string[]
}

/** Upgrades a folder by one format. It is a pure function, and throws a FolderProblem if a person must decide. */
export type FolderUpgrade = (folder: FolderFiles) => FolderChanges

/** Why a folder cannot be opened, and what to do. */
export class FolderProblem extends Error {}

/** The text of a file in the folder; undefined if it is missing. */
export function readFolderText(folder: FolderFiles, path: string): string | undefined {
  const octets = folder.read(path)
  return octets && decodeText(octets)
}

/** The keys of a file in YAML or JSON; none if it is missing. */
export function readFolderFields<Fields extends object>(folder: FolderFiles, path: string): Partial<Fields> {
  try {
    const value: unknown = parse(readFolderText(folder, path) ?? '', { merge: true, logLevel: 'error' }) ?? {}
    if (typeof value !== 'object' || Array.isArray(value)) throw new Error('expected keys and values')
    return value as Partial<Fields>
  } catch (error) {
    // The other lines quote the file, which may hold a secret.
    const reason = (error as Error).message.split('\n')[0]!.replace(/[.:]$/, '')
    throw new FolderProblem(`${folder.dir}/${path}: ${reason}. Correct it first; nothing has changed`)
  }
}

/** The digest by which 0.6.0 and 0.7.0 know a text file. It does not depend on line ends or the encoding. */
export function digestOfText(octets: Uint8Array): string {
  const isText = isUtf16(octets) || (isUtf8(octets) && !octets.includes(0))
  return hash('sha256', isText ? decodeText(octets) : octets, 'hex')
}

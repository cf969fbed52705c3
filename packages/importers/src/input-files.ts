import { readdirSync, realpathSync, statSync } from 'node:fs'
import { decodeText, describeFileError, readRegularFile } from '@windrose/system'
import type { Position } from '@windrose/text'
import { formatUnreadable, type Unreadable } from '@windrose/text'
import type { Draft } from './draft.ts'

/** The text of an input file. */
export interface InputText {
  readonly text: string
}

/** How the octets of a file become text, and what its format cannot read. */
export interface InputFormat {
  readonly decode: (octets: Uint8Array) => string
  readonly findUnreadable?: (text: string) => Unreadable | undefined
}

/** Reads a file of the source, or returns the reason why it cannot. A pipe might never end, and is refused. */
export function readInput(
  path: string,
  format: InputFormat = { decode: decodeText },
): InputText | { readonly problem: string } {
  const octets = readRegularFile(path, INPUT_OCTETS_MAX)
  if ('problem' in octets) return octets
  const text = format.decode(octets)
  const found = format.findUnreadable?.(text)
  return found === undefined ? { text } : { problem: formatUnreadable(found) }
}

const INPUT_OCTETS_MAX = 64 << 20

/**
 * The sorted names in a folder, without hidden files but `.yaml`, where octoDNS may keep an apex; undefined if it is not a folder. A folder that cannot be read is reported,
 * and counts as empty.
 */
export function listFolder(
  draft: Draft,
  path: string,
  from: Position = { file: path, line: 1, column: 1 },
): string[] | undefined {
  try {
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) return undefined
    return readdirSync(path)
      .filter((name) => !name.startsWith('.') || name === '.yaml')
      .sort()
  } catch (error) {
    draft.leaveOut(from, `cannot read ${path}: ${describeFileError(error)}`)
    return []
  }
}

/** Reads files that include other files. Refuses circles, and more files than a real configuration has. */
export class IncludedFiles {
  readonly #open: string[] = []
  #count = 0

  /** Returns the text of a file, or the reason why it cannot be read. After a text, and all that it includes, call `close`. */
  open(path: string, format: InputFormat): InputText | { readonly problem: string } {
    const problem = includeLimitProblem(this.#open.length, this.#count)
    if (problem !== undefined) return { problem }
    const input = readInput(path, format)
    if ('problem' in input) return input
    // Symbolic links give a file several paths.
    const file = realpathSync(path)
    if (this.#open.includes(file)) return { problem: 'it includes itself' }
    this.#open.push(file)
    this.#count++
    return input
  }

  close(): void {
    this.#open.pop()
  }
}

/** Why no file may be included below `depth` others, after `count` in all; undefined if one may. */
export function includeLimitProblem(depth: number, count: number): string | undefined {
  if (depth > DEPTH_MAX) return `includes are nested deeper than ${DEPTH_MAX}`
  return count >= FILES_MAX ? `more than ${FILES_MAX} files are included` : undefined
}

/** The deepest nesting of includes, as for master files that windrose serves. */
const DEPTH_MAX = 16

const FILES_MAX = 10_000

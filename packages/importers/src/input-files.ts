import { isUtf8 } from 'node:buffer'
import { readdirSync, realpathSync, statSync } from 'node:fs'
import type { Position } from '@windrose/dns'
import { binaryProblem, decodeText, encodingOf, plainSpaces, readRegularFile, reasonOf } from '@windrose/system'
import type { Draft } from './draft.ts'

export interface InputText {
  readonly text: string
  /** Whether the file is not Unicode, so that each character of the text stands for one octet of it. */
  readonly isLegacy: boolean
}

/** Reads a file of the source, however it was saved, or returns the reason why it cannot. A pipe might never end, and is refused. */
export function readInput(path: string): InputText | { readonly problem: string } {
  const octets = readRegularFile(path, INPUT_OCTETS_MAX)
  if ('problem' in octets) return octets
  const problem = binaryProblem(octets)
  if (problem !== undefined) return { problem }
  return { text: plainSpaces(decodeText(octets)), isLegacy: encodingOf(octets) === 'utf-8' && !isUtf8(octets) }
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
    draft.leaveOut(from, `cannot read ${path}: ${reasonOf(error)}`)
    return []
  }
}

/** Reads files that include other files. Refuses circles, and more files than a real configuration has. */
export class IncludedFiles {
  readonly #open: string[] = []
  #count = 0

  /** Returns the text of a file, or the reason why it cannot be read. After a text, and all that it includes, call `close`. */
  open(path: string): InputText | { readonly problem: string } {
    const problem = includeLimitProblem(this.#open.length, this.#count)
    if (problem !== undefined) return { problem }
    const input = readInput(path)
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

/** As for master files that windrose serves. */
const DEPTH_MAX = 16

const FILES_MAX = 10_000

import {
  type DocumentPath,
  entriesInOrder,
  positionOf,
  readDocument,
  type SourceDocument,
  tagAt,
} from '@windrose/config'
import type { Position } from '@windrose/dns'
import type { Draft, Origin } from './draft.ts'
import { readText } from './read-text.ts'

/** A value in a YAML or JSON file, with its position. A missing value, or one of another type, is undefined or empty. */
export class SourceValue {
  readonly #source: { readonly document: SourceDocument; readonly lines: readonly string[] }
  readonly #path: DocumentPath
  readonly value: unknown

  constructor(source: { document: SourceDocument; lines: readonly string[] }, path: DocumentPath, value: unknown) {
    this.#source = source
    this.#path = path
    this.value = value
  }

  get position(): Position {
    return positionOf(this.#source.document, this.#path, 'value')
  }

  /** The position with the YAML comments: those on the lines above the key, and the one at the end of its line. */
  get origin(): Origin {
    const { document, lines } = this.#source
    const position = positionOf(document, this.#path, 'key')
    const beside = /^(?:[^"'#]|"[^"]*"|'[^']*'|\S#)*\s#+\s*(\S.*)/.exec(lines[position.line - 1] ?? '')?.[1]
    return { position, above: commentsAbove(lines, position.line), beside }
  }

  at(...keys: readonly string[]): SourceValue | undefined {
    const [key, ...rest] = keys
    if (key === undefined) return this
    const value = this.value as Readonly<Record<string, unknown>>
    const isThere = typeof value === 'object' && value !== null && !Array.isArray(value) && Object.hasOwn(value, key)
    return isThere ? this.#child(key, value[key]).at(...rest) : undefined
  }

  /** The items of a list. Any other value counts as a list with one item. */
  get items(): readonly SourceValue[] {
    if (this.value === null || this.value === undefined) return []
    return Array.isArray(this.value) ? this.value.map((item, i) => this.#child(i, item)) : [this]
  }

  /** The entries of a mapping in the order of the file. */
  get entries(): readonly (readonly [key: string, value: SourceValue])[] {
    if (typeof this.value !== 'object' || this.value === null || Array.isArray(this.value)) return []
    const entries = entriesInOrder(this.#source.document, this.#path, this.value as Record<string, unknown>)
    return entries.map(([key, value]) => [key, this.#child(key, value)])
  }

  /** The tag of the value in YAML, such as `!Ref`. */
  get tag(): string | undefined {
    return tagAt(this.#source.document, this.#path)
  }

  /** A text; a number is returned as its digits. */
  get text(): string | undefined {
    return typeof this.value === 'string' || typeof this.value === 'number' ? String(this.value) : undefined
  }

  textAt(...keys: readonly string[]): string | undefined {
    return this.at(...keys)?.text
  }

  /** A number, also one in quotes. */
  numberAt(...keys: readonly string[]): number | undefined {
    const text = this.textAt(...keys)?.trim()
    return text === undefined || text === '' || !Number.isFinite(Number(text)) ? undefined : Number(text)
  }

  #child(key: string | number, value: unknown): SourceValue {
    return new SourceValue(this.#source, [...this.#path, key], value)
  }
}

/** Reads a YAML or JSON file. If it cannot be read, reports that and returns undefined. */
export function readSource(draft: Draft, path: string): SourceValue | undefined {
  const text = readText(path)
  const start = { file: path, line: 1, column: 1 }
  if (typeof text !== 'string') return draft.leaveOut(start, `cannot read ${path}: ${text.problem}`)
  const { document, problems } = readDocument(path, text)
  const root = document && new SourceValue({ document, lines: text.split('\n') }, [], document.value)
  for (const { position, message, hint } of problems) {
    // The importer of CloudFormation templates reads their tags.
    if (root?.at('Resources') === undefined || !message.startsWith('the tag ')) draft.leaveOut(position, message, hint)
  }
  return root
}

/** The comments that begin with # directly above a line. */
export function commentsAbove(lines: readonly string[], line: number): readonly string[] | undefined {
  let first = line - 1
  while (first > 0 && /^\s*#/.test(lines[first - 1]!)) first--
  if (first === line - 1) return undefined
  return lines.slice(first, line - 1).map((text) => text.replace(/^\s*#+ ?/, ''))
}

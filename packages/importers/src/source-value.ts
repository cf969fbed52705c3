import { dirname, isAbsolute, join, resolve } from 'node:path'
import {
  type DocumentPath,
  declareYaml12,
  entriesInOrder,
  positionOf,
  problemFacts,
  readDocument,
  type SourceDocument,
  tagAt,
} from '@windrose/config'
import type { Position } from '@windrose/text'
import { visit } from 'yaml'
import type { Draft, SourceOrigin } from './draft.ts'
import { includeLimitProblem, readInput } from './input-files.ts'
import { mergeEntries, numberMergeKeys } from './merge-keys.ts'

/** How a program reads YAML, where that is not as in YAML 1.2. */
export interface YamlDialect {
  /** The text that a scalar without quotes stands for, if it begins like a number. */
  readonly numeral?: (written: string) => string
  /** Whether `!include PATH` stands for the value of that file, also after `<<`. */
  readonly includes?: boolean
}

interface SourceFile {
  /** Takes the mistakes that are found while values are read. */
  readonly draft: Draft
  readonly document: SourceDocument
  readonly lines: readonly string[]
  /** Reads an included file; missing if the file includes none. */
  readonly include?: ((path: SourceValue) => SourceValue | undefined) | undefined
  /** The mappings that were merged so far, if the merge keys of the file are numbered. */
  readonly merges?: Map<unknown, ReadonlyMap<string, SourceValue>> | undefined
}

/** The files that lead to an included one, and how many files the first of them has led to. */
interface Inclusion {
  readonly chain: readonly string[]
  readonly total: { count: number }
}

/** A value in a YAML or JSON file, with its position. A missing value, or one of another type, is undefined or empty. */
export class SourceValue {
  readonly #source: SourceFile
  readonly #path: DocumentPath
  readonly value: unknown

  constructor(source: SourceFile, path: DocumentPath, value: unknown) {
    this.#source = source
    this.#path = path
    this.value = value
  }

  get position(): Position {
    return withinLine(positionOf(this.#source.document, this.#path, 'value'), this.#source.lines)
  }

  /** The position with the YAML comments: those on the lines above the key, and the one at the end of its line. */
  get origin(): SourceOrigin {
    const { document, lines } = this.#source
    const position = withinLine(positionOf(document, this.#path, 'key'), lines)
    const beside = /^(?:[^"'#]|"[^"]*"|'[^']*'|\S#)*\s#+\s*(\S.*)/.exec(lines[position.line - 1] ?? '')?.[1]
    return { position, above: commentsAboveLine(lines, position.line), beside }
  }

  at(...keys: readonly string[]): SourceValue | undefined {
    const [key, ...rest] = keys
    if (key === undefined) return this
    const value = this.value as Readonly<Record<string, unknown>>
    if (!this.isMapping) return undefined
    const merged = this.#merged()
    if (merged !== undefined) return merged.get(key)?.at(...rest)
    return Object.hasOwn(value, key) ? this.#child(key, value[key]).at(...rest) : undefined
  }

  get isMapping(): boolean {
    return typeof this.value === 'object' && this.value !== null && !Array.isArray(this.value)
  }

  /** The items of a list. Any other value counts as a list with one item. */
  get items(): readonly SourceValue[] {
    if (this.value === null || this.value === undefined) return []
    return Array.isArray(this.value) ? this.value.map((item, i) => this.#child(i, item)) : [this]
  }

  /** The entries of a mapping in the order of the file. */
  get entries(): readonly (readonly [key: string, value: SourceValue])[] {
    return this.isMapping ? [...(this.#merged() ?? this.#written())] : []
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
  get number(): number | undefined {
    const text = this.text?.trim()
    return text === undefined || text === '' || !Number.isFinite(Number(text)) ? undefined : Number(text)
  }

  /** Reports a value that is not a number, because the caller will use a default in its place. */
  numberAt(...keys: readonly string[]): number | undefined {
    const found = this.at(...keys)
    if (found === undefined || found.number !== undefined) return found?.number
    return this.#source.draft.leaveOut(
      found.position,
      `${keys.join('.')}: expected a number`,
      'correct it in the source',
    )
  }

  /** A switch, also one in quotes or in the words of YAML 1.1, which octoDNS and CloudFormation read. */
  flagAt(...keys: readonly string[]): boolean | undefined {
    const word = String(this.at(...keys)?.value)
    return /^(true|yes|on)$/i.test(word) ? true : /^(false|no|off)$/i.test(word) ? false : undefined
  }

  #written(): SourceValue['entries'] {
    const entries = entriesInOrder(this.#source.document, this.#path, this.value as Record<string, unknown>)
    return entries.map(([key, value]) => [key, this.#child(key, value)])
  }

  #merged(): ReadonlyMap<string, SourceValue> | undefined {
    const { draft, merges } = this.#source
    if (merges?.has(this.value) === false) merges.set(this.value, mergeEntries<SourceValue>(draft, this.#written()))
    return merges?.get(this.value)
  }

  #child(key: string | number, value: unknown): SourceValue {
    const { include } = this.#source
    const child = new SourceValue(this.#source, [...this.#path, key], value)
    if (include === undefined || child.tag !== '!include') return child
    return include(child) ?? new SourceValue(this.#source, child.#path, null)
  }
}

/** Reads a YAML or JSON file. If it cannot be read, reports that and returns undefined. */
export function readSource(
  draft: Draft,
  path: string,
  dialect: YamlDialect = {},
  inclusion: Inclusion = { chain: [], total: { count: 0 } },
): SourceValue | undefined {
  const input = readInput(path)
  if ('problem' in input) return draft.leaveOut(startOfFile(path), `cannot read ${path}: ${input.problem}`)
  const text = declareYaml12(input.text)
  const lines = text.split('\n')
  const { document, problems, hasMerges } = readInDialect(path, text, dialect)
  const include =
    dialect.includes === true && text.includes('!include') ? includer(draft, path, dialect, inclusion) : undefined
  const merges = hasMerges ? new Map() : undefined
  const root = document && new SourceValue({ draft, document, lines, include, merges }, [], document.value)
  for (const problem of problems) {
    const { unknownTag } = problemFacts(problem)
    // The importer of CloudFormation templates reads their tags.
    const isRead = (include !== undefined && unknownTag?.includes('!include')) || root?.at('Resources') !== undefined
    if (unknownTag !== undefined && isRead) continue
    draft.leaveOut(withinLine(problem.position, lines), problem.message, problem.hint)
  }
  return include !== undefined && root?.tag === '!include' ? include(root) : root
}

function readInDialect(
  path: string,
  written: string,
  { numeral, includes }: YamlDialect,
): ReturnType<typeof readDocument> & { readonly hasMerges: boolean } {
  const plain = readDocument(path, written)
  const hasMerges = includes === true && plain.document === undefined && written.includes('<<')
  const text = hasMerges ? numberMergeKeys(written) : written
  const read = hasMerges ? readDocument(path, text) : plain
  const quoted = read.document && numeral ? quoteNumerals(read.document, text, numeral) : text
  return { ...(quoted === text ? read : readDocument(path, quoted)), hasMerges }
}

/** The position of the first character of a file. */
export function startOfFile(file: string): Position {
  return { file, line: 1, column: 1 }
}

/** Returns a function that reads each file that `file` includes once. */
function includer(draft: Draft, file: string, dialect: YamlDialect, above: Inclusion): SourceFile['include'] {
  const known = new Map<string, SourceValue | undefined>()
  const chain = [...above.chain, resolve(file)]
  const total = above.total
  const read = (path: string, from: Position): SourceValue | undefined => {
    const problem = chain.includes(resolve(path))
      ? 'it includes itself'
      : includeLimitProblem(chain.length, total.count++)
    if (problem !== undefined) return draft.leaveOut(from, `cannot read ${path}: ${problem}`)
    return readSource(draft, path, dialect, { chain, total })
  }
  return ({ text = '', position }) => {
    const path = isAbsolute(text) ? text : join(dirname(file), text)
    return known.getOrInsertComputed(path, () => read(path, position))
  }
}

/** Puts quotes around the scalars that the program reads in another way. They keep their lines, but move what is behind them. */
function quoteNumerals({ yaml }: SourceDocument, text: string, numeral: (written: string) => string): string {
  const parts: string[] = []
  let copied = 0
  visit(yaml, {
    Scalar: (_, { type, source = '', value, range, tag }) => {
      const isNumeral = type === 'PLAIN' && tag === undefined && /^[-+.\d][^\s]*$/.test(source)
      if (!isNumeral || !range || numeral(source) === String(value)) return
      parts.push(text.slice(copied, range[0]), JSON.stringify(numeral(source)))
      copied = range[1]
    },
  })
  return parts.join('') + text.slice(copied)
}

function withinLine(position: Position, lines: readonly string[]): Position {
  return { ...position, column: Math.min(position.column, (lines[position.line - 1]?.length ?? 0) + 1) }
}

/** The comments that begin with # directly above a line. */
export function commentsAboveLine(lines: readonly string[], line: number): readonly string[] | undefined {
  let first = line - 1
  while (first > 0 && /^\s*#/.test(lines[first - 1]!)) first--
  if (first === line - 1) return undefined
  return lines.slice(first, line - 1).map((text) => text.replace(/^\s*#+ ?/, ''))
}

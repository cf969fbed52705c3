import { basename, dirname, isAbsolute, join } from 'node:path'
import { decodeText } from '@windrose/system'
import type { Position } from '@windrose/text'
import { findUnreadable, lineComments } from '@windrose/text'
import type { Draft, SourceOrigin } from '../draft.ts'
import { IncludedFiles, type InputFormat, listFolder } from '../input-files.ts'
import { commentsAboveLine } from '../source-value.ts'

/** A value of gdnsd's configuration language: a text, a list or a hash. */
export type Vscf = string | readonly Vscf[] | VscfHash
/** A hash of gdnsd's configuration language. */
export type VscfHash = ReadonlyMap<string, VscfEntry>

/** One key of a hash, with its value and its position. */
export interface VscfEntry extends SourceOrigin {
  readonly key: string
  readonly value: Vscf
  readonly position: Position
}

/**
 * Reads a file in gdnsd's configuration language (`gdnsd.config(5)`), with all included files. An error is reported, and the rest
 * of that file is skipped.
 */
export function readVscf(
  draft: Draft,
  path: string,
  from: Position = { file: path, line: 1, column: 1 },
  files: IncludedFiles = new IncludedFiles(),
): Vscf | undefined {
  const input = files.open(path, VSCF)
  if ('problem' in input) return draft.leaveOut(from, `cannot read ${path}: ${input.problem}`)
  const value = new VscfReader(draft, path, input.text, files).readFile()
  files.close()
  return value
}

const VSCF: InputFormat = { decode: decodeText, findUnreadable: (text) => findUnreadable(text, lineComments(/[#;]/)) }

class VscfReader {
  readonly #draft: Draft
  readonly #path: string
  readonly #text: string
  readonly #files: IncludedFiles
  readonly #lines: readonly string[]
  readonly #lineStarts: readonly number[]
  #at = 0

  constructor(draft: Draft, path: string, text: string, files: IncludedFiles) {
    this.#draft = draft
    this.#path = path
    this.#text = text
    this.#files = files
    this.#lines = text.split('\n')
    this.#lineStarts = [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)]
  }

  readFile(): Vscf | undefined {
    try {
      const value = this.#take(/\[/y) === undefined ? this.#readEntries(/$/y) : this.#readList()
      return this.#take(/$/y) === undefined ? this.#refuse('the end of the file') : value
    } catch (error) {
      const isFault = error instanceof VscfFault || error instanceof RangeError
      if (isFault) return this.#draft.leaveOut(this.#position(), error.message, 'correct it and import again')
      throw error
    }
  }

  /** Skips whitespace and comments, then the pattern if it matches. */
  #take(pattern: RegExp): string | undefined {
    const match = (what: RegExp): string | undefined => {
      what.lastIndex = this.#at
      const found = what.exec(this.#text)?.[0]
      this.#at += found?.length ?? 0
      return found
    }
    match(/(?:\s|[#;][^\n]*)*/y)
    return match(pattern)
  }

  #refuse(expected: string): never {
    const found = this.#take(/\S/y)
    throw new VscfFault(`${found === undefined ? 'the file ends' : `found "${found}"`}, expected ${expected}`)
  }

  #position(at: number = this.#at): Position {
    const line = this.#lineStarts.findLastIndex((start) => start <= at)
    return { file: this.#path, line: line + 1, column: at - this.#lineStarts[line]! + 1 }
  }

  #readWord(what: string): string {
    const word = this.#take(/"(?:[^"\\]|\\[\s\S])*"|(?:[^\s\][}{;#,"=\\$]|\\[\s\S])(?:[^\s\][}{;#,"=\\]|\\[\s\S])*/y)
    if (word === undefined) return this.#refuse(what)
    const resolve = (_: string, code: string): string => (/\d/.test(code) ? String.fromCharCode(Number(code)) : code)
    return word.replace(/^"([\s\S]*)"$/, '$1').replace(/\\(\d{3}|[\s\S])/g, resolve)
  }

  #readValue(): Vscf {
    if (this.#take(/\[/y) !== undefined) return this.#readList()
    if (this.#take(/\{/y) !== undefined) return this.#readEntries(/\}/y)
    if (this.#take(/\$include\{/y) !== undefined) return this.#include()[0] ?? new Map()
    return this.#readWord('a value')
  }

  #readList(): Vscf[] {
    const items: Vscf[] = []
    for (; this.#take(/\]/y) === undefined; this.#take(/,/y)) items.push(this.#readValue())
    return items
  }

  #readEntries(end: RegExp): VscfHash {
    const entries = new Map<string, VscfEntry>()
    for (; this.#take(end) === undefined; this.#take(/,/y)) {
      if (this.#take(/\$include\{/y) !== undefined) {
        for (const hash of this.#include())
          if (hash instanceof Map) for (const [key, entry] of hash) entries.set(key, entry)
        continue
      }
      this.#take(/(?=\S)/y)
      const start = this.#at
      const key = this.#readWord('a key')
      if (this.#take(/=>?/y) === undefined) this.#refuse(`"=>" after the key ${key}`)
      const value = this.#readValue()
      entries.set(key, { key, value, ...this.#comments(start), position: this.#position(start) })
    }
    return entries
  }

  /** Returns the comments above an entry at the start of a line, and the comment after it. */
  #comments(start: number): SourceOrigin {
    const { line, column } = this.#position(start)
    const beside = /[ \t]*,?[ \t]*#+[ \t]*([^\n]*\S)/y
    beside.lastIndex = this.#at
    const isFirst = this.#text.slice(start - column + 1, start).trim() === ''
    return { above: isFirst ? commentsAboveLine(this.#lines, line) : undefined, beside: beside.exec(this.#text)?.[1] }
  }

  /** Reads `$include{path}`: one file, or all files that match a pattern in the last part of the path. */
  #include(): Vscf[] {
    const position = this.#position()
    const written = this.#readWord('a path')
    if (this.#take(/\}/y) === undefined) this.#refuse('"}" after the path')
    const path = isAbsolute(written) ? written : join(dirname(this.#path), written)
    const paths =
      listFolder(this.#draft, path, position)?.map((name) => join(path, name)) ?? this.#match(path, position)
    return paths.flatMap((included) => readVscf(this.#draft, included, position, this.#files) ?? [])
  }

  #match(path: string, position: Position): string[] {
    if (!/[*?[]/.test(path)) return [path]
    const pattern = basename(path)
      .replace(/[.+^${}()|\\]/g, '\\$&')
      .replace(/\*/g, '.*')
      .replace(/\?/g, '.')
    const isMatch = new RegExp(`^${pattern}$`)
    const names = (listFolder(this.#draft, dirname(path), position) ?? []).filter((name) => isMatch.test(name))
    if (names.length === 0) this.#draft.leaveOut(position, `no file matches ${path}`)
    return names.map((name) => join(dirname(path), name))
  }
}

class VscfFault extends Error {}

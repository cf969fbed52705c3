import { suggestName } from '@windrose/text'
import { readFileName } from '../name-text.ts'
import { readPeriod, TTL_MAX } from '../period.ts'
import { PERIOD } from '../rdata/number-fields.ts'
import type { Word } from '../rdata/words.ts'
import type { MasterFileEntry } from './entries.ts'
import { addError, addWarning, type MasterFileState, type OpenFile } from './master-file-state.ts'

/** The file of an $INCLUDE and, if given, its initial origin. */
export interface IncludeRequest {
  readonly path: Word
  readonly origin: OpenFile['origin']
}

/** Reads $ORIGIN, RFC 1035 section 5.1. */
export function readOrigin(reading: MasterFileState, open: OpenFile, entry: MasterFileEntry): void {
  const word = soleArgument(reading, open, entry, 'a name')
  if (word === undefined) return
  const origin = readFileName(reading.toAscii?.(word.text) ?? word.text, open.origin)
  if ('problem' in origin) addError(reading, open, word, { message: `invalid name "${word.text}": ${origin.problem}` })
  else open.origin = origin
}

/** Skips $DATE, with which BIND begins files that it has dumped. */
export function readDate(reading: MasterFileState, open: OpenFile, entry: MasterFileEntry): void {
  soleArgument(reading, open, entry, 'a date')
}

/** Reads $TTL, RFC 2308 section 4. */
export function readDefaultTtl(reading: MasterFileState, open: OpenFile, entry: MasterFileEntry): void {
  const word = soleArgument(reading, open, entry, 'a TTL')
  if (word === undefined) return
  const seconds = readPeriod(word.text)
  if (seconds === undefined) {
    addError(reading, open, word, { message: `invalid TTL "${word.text}": expected ${PERIOD}` })
  } else reading.defaultTtl = boundTtl(reading, open, word, seconds)
}

/** Returns a TTL, or 0 with a warning if it is 2^31 seconds or more (RFC 2181 section 8). */
export function boundTtl(reading: MasterFileState, open: OpenFile, word: Word, seconds: number): number {
  if (seconds <= TTL_MAX) return seconds
  addWarning(reading, open, word, { message: `the TTL ${word.text} is above 2^31 - 1 seconds and counts as 0` })
  return 0
}

/** Reads $INCLUDE, RFC 1035 section 5.1: a file and perhaps an origin. */
export function readInclude(
  reading: MasterFileState,
  open: OpenFile,
  entry: MasterFileEntry,
): IncludeRequest | undefined {
  const [directive, path, name, extra] = entry.words as [Word, Word?, Word?, Word?]
  if (path === undefined) addError(reading, open, directive, { message: '$INCLUDE needs a file' })
  else if (extra !== undefined) addError(reading, open, extra, { message: `unexpected "${extra.text}" after $INCLUDE` })
  else if (name === undefined) return { path, origin: open.origin }
  else {
    const origin = readFileName(reading.toAscii?.(name.text) ?? name.text, open.origin)
    if (!('problem' in origin)) return { path, origin }
    addError(reading, open, name, { message: `invalid name "${name.text}": ${origin.problem}` })
  }
  return undefined
}

/** Complains about a directive that does not exist. */
export function refuseDirective(reading: MasterFileState, open: OpenFile, entry: MasterFileEntry): void {
  const word = entry.words[0]!
  const meant = suggestName(word.text, ['$ORIGIN', '$TTL', '$INCLUDE', '$GENERATE'])
  const message = `unknown directive "${word.text}"`
  const hint = meant === undefined ? `for a name that begins with $ write \\${word.text}` : `did you mean ${meant}?`
  addError(reading, open, word, { message, hint })
}

function soleArgument(
  reading: MasterFileState,
  open: OpenFile,
  entry: MasterFileEntry,
  what: string,
): Word | undefined {
  const [directive, word, extra] = entry.words as [Word, Word?, Word?]
  if (word === undefined) addError(reading, open, directive, { message: `${directive.text} needs ${what}` })
  else if (extra !== undefined) {
    addError(reading, open, extra, { message: `unexpected "${extra.text}" after ${directive.text}` })
  } else return word
  return undefined
}

import { dirname, isAbsolute, join } from 'node:path'
import { EntryReader, findUnreadableInMaster, formatName, type Name, readName, type Word } from '@windrose/dns'
import { decodeKeepingOctets } from '@windrose/system'
import type { Position } from '@windrose/text'
import { formatOctet } from './character-strings.ts'
import type { Draft } from './draft.ts'
import { IncludedFiles } from './input-files.ts'
import type { MasterRecord, Piece } from './piece.ts'

/** The differences between programs that read master files. */
export interface MasterFileDialect {
  /** Whether a $TTL in an included file applies only to that file. */
  readonly restoresTtl: boolean
  /** Whether each file begins with the origin as owner. Otherwise an included file continues the last owner. */
  readonly beginsAtOrigin: boolean
  /** The TTL of the first record without $TTL. Each later one has the TTL of the record before it. */
  readonly firstTtl?: string
  /** Whether the words of a TXT record without quotes are one string. Otherwise each is a string of its own. */
  readonly joinsWords?: boolean
  /**
   * Converts a word of a record or directive to standard syntax. Position 0 is the first word of the rdata. The type is empty for
   * names before it, and $TTL for the argument of that directive.
   */
  readonly respell: (word: Word, context: { type: string; position: number; apex: Name; fileOrigin: Name }) => string
}

interface MasterFileContext {
  readonly draft: Draft
  readonly apex: Name
  readonly dialect: MasterFileDialect
  readonly pieces: Piece[]
  readonly files: IncludedFiles
  /** The TTL of the last $TTL directive. */
  ttl: string | undefined
  lastTtl: string | undefined
}

/**
 * Splits a master file into pieces, and replaces $INCLUDE by the pieces of the included file. Comments and lines stay as they
 * are. Errors are reported.
 */
export function readPieces(draft: Draft, path: string, apex: Name, dialect: MasterFileDialect): Piece[] {
  const files = new IncludedFiles()
  const reading: MasterFileContext = {
    draft,
    apex,
    dialect,
    pieces: [],
    files,
    ttl: undefined,
    lastTtl: dialect.firstTtl,
  }
  readFile(reading, { path, origin: apex, from: { file: path, line: 1, column: 1 } })
  return reading.pieces
}

interface FileToRead {
  readonly path: string
  readonly origin: Name
  readonly from: Position
  /** The last owner of the file that includes this one. */
  readonly last?: Name | undefined
}

function readFile(reading: MasterFileContext, { path, origin: fileOrigin, from, last }: FileToRead): void {
  const { draft, apex, dialect, pieces, files } = reading
  const input = files.open(path, { decode: decodeKeepingOctets, findUnreadable: findUnreadableInMaster })
  if ('problem' in input) {
    draft.leaveOut(from, `cannot read ${path}: ${input.problem}`)
    return
  }
  const { text } = input
  const reader = new EntryReader(text)
  let origin = fileOrigin
  let owner = dialect.beginsAtOrigin ? fileOrigin : last
  let copied = 0
  const nameOf = (word: Word): Name | undefined => {
    const name = readName(dialect.respell(withOctets(word), { type: '', position: -1, apex, fileOrigin }), origin)
    if (!('problem' in name)) return name
    return draft.leaveOut({ file: path, ...word }, `${word.text}: not a name: ${name.problem}`)
  }
  const keep = (kept: string, line: number): number =>
    pieces.push({ text: kept, position: { file: path, line, column: 1 } })
  for (let entry = reader.next(); entry !== undefined; entry = reader.next()) {
    const own = text.slice(reader.start, reader.end)
    const [first, argument, more] = entry.words
    const { line, column } = entry.fault ?? first!
    const position = { file: path, line, column }
    const between = text.slice(copied, reader.start)
    const isRecord = entry.fault === undefined && (entry.isIndented || !first!.text.startsWith('$') || first!.quoted)
    const above = isRecord ? COMMENTS_ABOVE.exec(between)![0] : ''
    if (between !== above) keep(between.slice(0, between.length - above.length), line)
    copied = reader.end
    if (entry.fault !== undefined) draft.leaveOut(position, `${quoteRecord(own)}: ${entry.fault.message}`)
    else if (isRecord) {
      if (!entry.isIndented) owner = nameOf(first!)
      if (owner === undefined) continue
      const { words, isIndented } = entry
      const piece = readRecord(reading, { words, isIndented, own, owner, origin, fileOrigin })
      pieces.push({ position, above, ...piece })
      // If the text gets quotes here, the check of the result cannot see that.
      if (/^(TXT|SPF)$/.test(piece.record!.type) && words.at(-1)!.touchesComment && piece.text !== own) {
        const what = 'the text ends at the semicolon, which begins a comment'
        draft.toDo(position, `${quoteRecord(own)}: ${what}`, 'put the whole text between two " characters')
      }
    } else if (/^\$ORIGIN$/i.test(first!.text)) {
      origin = (argument && nameOf(argument)) ?? origin
      keep(`$ORIGIN ${formatName(origin)}\n`, line)
    } else if (/^\$INCLUDE$/i.test(first!.text)) {
      const written = argument?.text.replace(/\\(.)/g, '$1') ?? ''
      const included = isAbsolute(written) ? written : join(dirname(path), written)
      const { ttl } = reading
      const inner = (more && nameOf(more)) ?? origin
      keep(`$ORIGIN ${formatName(inner)}\n`, line)
      readFile(reading, { path: included, origin: inner, from: position, last: owner })
      const isRestored = dialect.restoresTtl && ttl !== undefined
      if (isRestored) reading.ttl = ttl
      keep(`$ORIGIN ${formatName(origin)}\n${isRestored ? `$TTL ${ttl}\n` : ''}`, line)
    } else if (argument !== undefined && /^\$TTL$/i.test(first!.text)) {
      reading.ttl = dialect.respell(argument, { type: '$TTL', position: -1, apex, fileOrigin })
      keep(reading.ttl === argument.text ? own : `$TTL ${reading.ttl}\n`, line)
    } else keep(own, line)
  }
  if (copied < text.length) keep(text.slice(copied), 1)
  files.close()
}

const COMMENTS_ABOVE = /(?:(?<![^\n])[ \t]*;[^\n]*\n)*$/

/** The comment lines directly above these records, as texts. */
export function commentsOfPieces(pieces: readonly Piece[]): readonly string[] {
  return pieces.flatMap(({ above = '' }) => above.split('\n').slice(0, -1)).map((line) => line.replace(/^[\s;]+/, ''))
}

interface WrittenRecord extends Pick<MasterRecord, 'owner' | 'isIndented' | 'origin'> {
  readonly words: readonly Word[]
  readonly own: string
  readonly fileOrigin: Name
}

/** Reads TTL and class in any order, the type, and the rdata. If a word has to be converted, the record is written on one line. */
function readRecord(reading: MasterFileContext, written: WrittenRecord): Omit<Piece, 'position'> {
  const { apex, dialect } = reading
  const { words, isIndented, own, fileOrigin, ...names } = written
  const headAt = isIndented ? 0 : 1
  let typeAt = headAt
  let ownTtl: string | undefined
  for (; typeAt < words.length - 1 && /^(\d.*|IN|CH|HS)$/i.test(words[typeAt]!.text); typeAt++) {
    if (/^\d/.test(words[typeAt]!.text)) ownTtl = words[typeAt]!.text
  }
  const type = words[typeAt]?.text.toUpperCase() ?? ''
  const rdata = words.slice(typeAt + 1)
  const isBare = dialect.joinsWords === true && /^(TXT|SPF)$/.test(type) && !rdata.some(({ quoted }) => quoted)
  const format = (word: Word, i: number): string => {
    const context = { type: i < headAt ? '' : type, position: i - typeAt - 1, apex, fileOrigin }
    const text = dialect.respell(withOctets(word), context)
    return word.quoted && !text.startsWith('"') ? `"${text}"` : text
  }
  const respelt = (isBare && rdata.length > 1 ? [...words.slice(0, typeAt + 1), joinWords(rdata)] : words).map(format)
  // The record before this one may become a service, so its TTL is written out.
  const inherited = (ownTtl ?? reading.ttl) === undefined ? reading.lastTtl : undefined
  if (inherited !== undefined) respelt.splice(headAt, 0, inherited)
  if (dialect.firstTtl !== undefined) reading.lastTtl = ownTtl ?? reading.lastTtl
  const isAsWritten = respelt.join(' ') === words.map(({ text, quoted }) => (quoted ? `"${text}"` : text)).join(' ')
  const comment = /;[ \t]*([^;"]*[^;"\s])\s*$/.exec(own)?.[1]
  const record = { ...names, isIndented, type, ttl: ownTtl ?? reading.ttl ?? inherited, rdata, comment }
  const line = `${isIndented ? ' ' : ''}${respelt.join(' ')}${comment === undefined ? '' : ` ; ${comment}`}\n`
  return { text: isAsWritten ? own : line, record }
}

/** One quoted string, with the blanks that were between the words. */
function joinWords(words: readonly Word[]): Word {
  const spaced = words.map(({ text, line, column }, i) => {
    const next = words[i + 1]
    if (next === undefined) return text
    return next.line === line ? text.padEnd(next.column - column) : `${text} `
  })
  return { ...words[0]!, text: spaced.join(''), quoted: true }
}

/** Escapes the octets of a word that are not UTF-8. A server answers with the octets of its file, and the new file is UTF-8. */
function withOctets(word: Word): Word {
  const text = word.text.replace(/\\[\0-\x7f]|\\?([\udc80-\udcff])/gu, (found, octet: string | undefined) =>
    octet === undefined ? found : formatOctet(octet.charCodeAt(0) - 0xdc00),
  )
  return text === word.text ? word : { ...word, text }
}

/** Shortens a record for findings. */
export function quoteRecord(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim()
  return line.length > 60 ? `${line.slice(0, 60)}...` : line
}

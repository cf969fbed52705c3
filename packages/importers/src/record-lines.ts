import { asciiName } from '@windrose/config'
import { type Name, TTL_MAX } from '@windrose/dns'
import type { Position } from '@windrose/text'
import type { SourceOrigin } from './draft.ts'
import { steeredName } from './names.ts'
import type { Piece } from './piece.ts'

/** A record from a source that is not a master file, with its comments there. */
export interface RecordLine extends SourceOrigin {
  readonly owner: Name
  /** The TTL in seconds. */
  readonly ttl: number
  readonly type: string
  /** The rdata in presentation format. Names are absolute, but the final dot may be missing. */
  readonly rdata: string
  readonly position: Position
}

/** Formats records for a master file, with their most common TTL at the top. */
export function recordPieces(lines: readonly RecordLine[], apex: Name): { header: string; pieces: Piece[] } {
  const counts = new Map<number, number>()
  // An invalid TTL stays at its record, which is then refused.
  const usable = lines.filter(({ ttl }) => Number.isInteger(ttl) && ttl >= 0 && ttl <= TTL_MAX)
  for (const { ttl } of usable) counts.set(ttl, (counts.get(ttl) ?? 0) + 1)
  const [[common] = [3600]] = [...counts].sort((a, b) => b[1] - a[1])
  const isSoa = ({ type }: RecordLine): boolean => type === 'SOA'
  const inOrder = [...lines.filter(isSoa), ...lines.filter((line) => !isSoa(line))]
  const pieces = inOrder.map((line) => recordPiece(line, apex, common))
  const unique = new Map(pieces.toReversed().map((piece) => [piece.text, piece]))
  return { header: `$TTL ${common}\n`, pieces: pieces.filter((piece) => unique.get(piece.text) === piece) }
}

/**
 * Distributes the comments of a record over its lines in the master file: each line gets its own ones, and the first also those of
 * the whole record. Comments are not repeated.
 */
export function createComments({ above = [], beside }: SourceOrigin): (own: SourceOrigin) => SourceOrigin {
  const used = new Set<string | undefined>([undefined])
  const isNew = (comment: string | undefined): comment is string => !used.has(comment) && !!used.add(comment)
  return (own) => {
    const last = [own.beside, beside].find(isNew)
    return { above: [...above, beside, ...(own.above ?? [])].filter(isNew), beside: last }
  }
}

/** Formats a record with names relative to the origin; the TTL is omitted if it is the usual one. */
export function recordPiece(line: RecordLine, origin: Name, usualTtl: number): Piece {
  const { owner, ttl, type, rdata, position, above = [], beside } = line
  const name = steeredName(owner, origin).padEnd(15)
  const text = `${name} ${ttl === usualTtl ? '' : `${ttl} `}${type} ${withFinalDots(type, rdata)}${beside === undefined ? '' : ` ; ${beside}`}\n`
  const record = { owner, isIndented: false, type, ttl: String(ttl), rdata: [], origin, comment: beside }
  return { text, above: above.map((comment) => `; ${comment}\n`).join(''), position, record }
}

/** The positions of names in the rdata. */
const NAMES: Readonly<Record<string, readonly number[]>> = {
  CNAME: [0],
  AFSDB: [1],
  DNAME: [0],
  KX: [1],
  RP: [0, 1],
  NS: [0],
  PTR: [0],
  SOA: [0, 1],
  MX: [1],
  SVCB: [1],
  HTTPS: [1],
  SRV: [3],
  NAPTR: [5],
}

function withFinalDots(type: string, rdata: string): string {
  const words = rdata.replace(/[\r\n]+/g, ' ').trim()
  const names = NAMES[type]
  if (names === undefined) return words
  return (words.match(/(?:"(?:[^"\\]|\\.)*"|\S)+/g) ?? [])
    .map((word, i) => (names.includes(i) ? asciiName(word.endsWith('.') ? word : `${word}.`) : word))
    .join(' ')
}

import { LOWER_CASE } from '@windrose/dns'
import type { Position } from '@windrose/text'
import { grown } from './grow.ts'

/** The records of a zone while it is built. Each is a row, numbered in the order of the files; its owner is a node. */
export class RecordTable {
  count = 0
  #rows: Int32Array
  /** The rdata of all rows, one after the other. */
  #octets: Uint8Array
  #used = 0
  /** Where the rows of another file begin. */
  readonly #files: { readonly row: number; readonly file: string }[] = []
  #file: string | undefined

  /** Memory for `expected` records is reserved, which costs nothing until it is written. */
  constructor(expected: number) {
    this.#rows = new Int32Array(expected * ROW_WORDS)
    this.#octets = new Uint8Array(expected * USUAL_OCTETS)
  }

  add(node: number, rtype: number, ttl: number, rdata: Uint8Array, { file, line, column }: Position): void {
    const row = this.count++
    if (file !== this.#file) {
      this.#file = file
      this.#files.push({ row, file })
    }
    const at = row * ROW_WORDS
    const rows = grown(this.#rows, at + ROW_WORDS)
    const start = this.#used
    const octets = grown(this.#octets, start + rdata.length)
    rows[at + NODE] = node
    rows[at + TYPE_AND_LENGTH] = rtype | (rdata.length << 16)
    rows[at + TTL] = ttl
    rows[at + RDATA] = start
    rows[at + LINE] = line
    rows[at + COLUMN] = column
    for (let i = 0; i < rdata.length; i++) octets[start + i] = rdata[i]!
    this.#rows = rows
    this.#octets = octets
    this.#used = start + rdata.length
  }

  /** The row's owner; -1 if the row was dropped. */
  node(row: number): number {
    return this.#rows[row * ROW_WORDS + NODE]!
  }

  rtype(row: number): number {
    return this.#rows[row * ROW_WORDS + TYPE_AND_LENGTH]! & 0xffff
  }

  ttl(row: number): number {
    return this.#rows[row * ROW_WORDS + TTL]! >>> 0
  }

  rdataLength(row: number): number {
    return this.#rows[row * ROW_WORDS + TYPE_AND_LENGTH]! >>> 16
  }

  rdata(row: number): Uint8Array {
    const start = this.#start(row)
    return this.#octets.slice(start, start + this.rdataLength(row))
  }

  position(row: number): Position {
    const { file } = this.#files.findLast((run) => run.row <= row)!
    return { file, line: this.#rows[row * ROW_WORDS + LINE]!, column: this.#rows[row * ROW_WORDS + COLUMN]! }
  }

  /** Copies the row's rdata to `at`. Returns the end. */
  copyRdata(row: number, to: Uint8Array, at: number): number {
    const start = this.#start(row)
    const length = this.rdataLength(row)
    for (let i = 0; i < length; i++) to[at + i] = this.#octets[start + i]!
    return at + length
  }

  /** Whether two rows have the same rdata, if the case of letters is ignored. */
  hasLikeRdata(row: number, otherRow: number): boolean {
    const length = this.rdataLength(row)
    if (length !== this.rdataLength(otherRow)) return false
    const octets = this.#octets
    const a = this.#start(row)
    const b = this.#start(otherRow)
    for (let i = 0; i < length; i++) {
      if (LOWER_CASE[octets[a + i]!] !== LOWER_CASE[octets[b + i]!]) return false
    }
    return true
  }

  drop(row: number): void {
    this.#rows[row * ROW_WORDS + NODE] = -1
  }

  setTtl(row: number, ttl: number): void {
    this.#rows[row * ROW_WORDS + TTL] = ttl
  }

  #start(row: number): number {
    return this.#rows[row * ROW_WORDS + RDATA]!
  }
}

const ROW_WORDS = 6
const NODE = 0
/** The word of a row that has the type in its lower half, and the length of the rdata in its upper one. */
const TYPE_AND_LENGTH = 1
const TTL = 2
const RDATA = 3
const LINE = 4
const COLUMN = 5

const USUAL_OCTETS = 16

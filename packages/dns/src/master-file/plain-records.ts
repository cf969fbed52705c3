import { readAddress } from '@windrose/ip'
import { isWithin, LABEL_OCTETS_MAX, NAME_OCTETS_MAX, type Name } from '../name.ts'
import { TTL_MAX } from '../period.ts'
import { Rclass } from '../rclass.ts'
import { Rtype } from '../rtype.ts'
import type { MasterFileState, OpenFile } from './master-file-state.ts'

/**
 * A shortcut for the lines that make up large zones: `[owner] [TTL] [IN] A|AAAA|CNAME|NS|PTR value`. It makes no words, and reuses
 * its octets. It takes only lines that `readRecord` would read the same and without a problem, and leaves all others to it.
 */
export class PlainRecords {
  readonly #reading: MasterFileState
  readonly #open: OpenFile
  readonly #text: string
  /** Two readers for owners. They take turns, so that the last owner outlives a line that turns out not to be plain. */
  #owner = new PlainName()
  #lastOwner = new PlainName()
  readonly #target = new PlainName()
  readonly #ipv4 = new Uint8Array(4)
  #at = 0

  constructor(reading: MasterFileState, open: OpenFile) {
    this.#reading = reading
    this.#open = open
    this.#text = open.text
  }

  /** Hands on the record of the line at `start`, and returns the start of the next line; -1 if the line is not plain. */
  read(start: number, line: number): number {
    const reading = this.#reading
    const open = this.#open
    this.#at = start
    const isIndented = this.#skipBlanks()
    const column = this.#at - start + 1
    const owner = isIndented ? open.owner : this.#owner.read(this.#text, start, open.origin)
    if (owner === undefined) return -1
    if (!isIndented) {
      this.#at = this.#owner.end
      if (!this.#skipBlanks()) return -1
    }
    const written = this.#number()
    if (written >= 0 && !this.#skipBlanks()) return -1
    const ttl = written >= 0 ? written : reading.defaultTtl
    if (ttl === undefined || ttl > TTL_MAX) return -1
    let word = this.#mnemonic()
    if (word === IN) word = this.#mnemonic()
    const rtype = RTYPES.get(word)
    const rdata = rtype === undefined ? undefined : this.#rdata(rtype)
    if (rdata === undefined || !this.#endLine()) return -1
    if (written >= 0) reading.lastTtl = written
    if (!isIndented) {
      const free = this.#lastOwner
      this.#lastOwner = this.#owner
      this.#owner = free
      open.owner = owner
      open.isOwnerLost = false
    }
    reading.take({ owner, rtype: rtype!, rclass: Rclass.IN, ttl, rdata, position: { file: open.file, line, column } })
    return this.#at
  }

  #rdata(rtype: number): Uint8Array | undefined {
    if (rtype === Rtype.A) return this.#readIpv4()
    if (rtype === Rtype.AAAA) return this.#readIpv6()
    const name = this.#target.read(this.#text, this.#at, this.#open.origin)
    this.#at = this.#target.end
    // It may be an address, which is worth a warning.
    const last = this.#code(this.#at - (this.#code(this.#at - 1) === DOT ? 2 : 1))
    return this.#target.hasDots && last >= ZERO && last <= NINE ? undefined : name
  }

  #readIpv4(): Uint8Array | undefined {
    for (let i = 0; i < 4; i++) {
      if (i > 0 && this.#code(this.#at++) !== DOT) return undefined
      const start = this.#at
      const value = this.#number()
      if (value < 0 || value > 255 || (this.#code(start) === ZERO && this.#at > start + 1)) return undefined
      this.#ipv4[i] = value
    }
    return this.#ipv4
  }

  #readIpv6(): Uint8Array | undefined {
    const start = this.#at
    while (this.#code(this.#at) > SPACE && this.#code(this.#at) !== SEMICOLON) this.#at++
    const address = readAddress(this.#text.slice(start, this.#at))
    return address?.length === 16 ? address : undefined
  }

  /** Reads a decimal number; -1 if there is no digit. */
  #number(): number {
    let value = -1
    for (let code = this.#code(this.#at); code >= ZERO && code <= NINE; code = this.#code(++this.#at)) {
      value = Math.max(value, 0) * 10 + code - ZERO
    }
    return value
  }

  /** A word of capital letters as a number, if blanks follow it; otherwise -1. */
  #mnemonic(): number {
    let packed = 0
    for (let code = this.#code(this.#at); code >= A && code <= Z; code = this.#code(++this.#at)) {
      packed = packed * 32 + code - A + 1
    }
    return this.#skipBlanks() ? packed : -1
  }

  /** Skips blanks, and returns whether there were any. */
  #skipBlanks(): boolean {
    const start = this.#at
    while (this.#code(this.#at) === SPACE || this.#code(this.#at) === TAB) this.#at++
    return this.#at > start
  }

  /** Moves past the line feed, if only blanks and a comment come before it. */
  #endLine(): boolean {
    this.#skipBlanks()
    if (this.#code(this.#at) === SEMICOLON) this.#at = this.#text.indexOf('\n', this.#at)
    else if (this.#code(this.#at) === CR) this.#at++
    return this.#at >= 0 && this.#code(this.#at++) === LF
  }

  /** The character code at an offset; 0 past the end, where `charCodeAt` would make V8 drop the compiled code. */
  #code(at: number): number {
    return at < this.#text.length ? this.#text.charCodeAt(at) : 0
  }
}

const TAB = 9
const LF = 10
const CR = 13
const SPACE = 32
const DOT = 46
const ZERO = 48
const NINE = 57
const SEMICOLON = 59
const A = 65
const Z = 90

const pack = (word: string): number =>
  [...word].reduce((packed, letter) => packed * 32 + letter.charCodeAt(0) - A + 1, 0)
const IN = pack('IN')
const RTYPES = new Map((['A', 'AAAA', 'CNAME', 'NS', 'PTR'] as const).map((name) => [pack(name), Rtype[name]]))

/** Reads names of letters, digits, `-`, `_` and `*` without making objects. A name is valid until the next one is read. */
class PlainName {
  /** The offset after the name that was read last. */
  end = 0
  hasDots = false
  readonly #octets = new Uint8Array(NAME_OCTETS_MAX + 1)
  /** Views of the first octets of the name, by their length. */
  readonly #views: Name[] = []

  /** Reads the name at `start`. Undefined if the word at `start` is anything else, or may lack its final dot. */
  read(text: string, start: number, origin: Name): Name | undefined {
    const octets = this.#octets
    let length = 1
    let label = 0
    let at = start
    for (; at < text.length && length <= NAME_OCTETS_MAX; at++) {
      const code = text.charCodeAt(at)
      if (code !== DOT) {
        if (code >= IS_PLAIN.length || IS_PLAIN[code] === 0) break
        octets[length++] = code
        continue
      }
      const size = length - 1 - label
      if (size === 0 || size > LABEL_OCTETS_MAX) return undefined
      octets[label] = size
      label = length++
    }
    const size = length - 1 - label
    const whole = size === 0 ? length : length + origin.length
    if (at === start || size > LABEL_OCTETS_MAX || whole > NAME_OCTETS_MAX) return undefined
    octets[label] = size
    this.end = at
    this.hasDots = label > 0
    if (this.hasDots && size > 0) {
      octets[length] = 0
      if (isWithin(this.#first(length + 1), origin)) return undefined
    }
    for (let i = length; i < whole; i++) octets[i] = origin[i - length]!
    return this.#first(whole)
  }

  #first(length: number): Name {
    this.#views[length] ??= this.#octets.subarray(0, length)
    return this.#views[length]
  }
}

const IS_PLAIN = Uint8Array.from({ length: 128 }, (_, code) => Number(/[\w*-]/.test(String.fromCharCode(code))))

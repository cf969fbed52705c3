import { LOWER_CASE, type Name } from '@windrose/dns'
import { APEX } from '../image/layout.ts'
import { hashName, homeSlot, slotsFor } from '../lookup/hash-name.ts'
import { grown } from './grow.ts'

/**
 * All names that exist in a zone, including the empty non-terminals between them and the apex (RFC 4592 section 2.2.2). Each is a
 * node, numbered in the order of first mention; every name comes after the name above it. All names that are passed in must be at
 * or below the apex.
 */
export class NameTable {
  count = 1
  readonly #apexLength: number
  #rows: Int32Array
  /** The names as first written. An empty non-terminal is the end of the name that made it exist. */
  #octets: Uint8Array
  #view: DataView
  #used: number
  /** A hash table of the names: a node in each slot, or 0. The apex is not entered. */
  #index: Int32Array = new Int32Array(slotsFor(64))

  /** Memory for `expected` names is reserved, which costs nothing until it is written. */
  constructor(apex: Name, expected: number) {
    this.#apexLength = apex.length
    this.#rows = new Int32Array((expected + 1) * ROW_WORDS)
    this.#octets = new Uint8Array((expected + 1) * (apex.length + USUAL_OCTETS))
    this.#view = new DataView(this.#octets.buffer)
    this.#octets.set(apex)
    this.#used = apex.length
    this.#rows.set([0, apex.length, -1])
  }

  /** The octets that `start` refers to. */
  get octets(): Uint8Array {
    return this.#octets.subarray(0, this.#used)
  }

  /** The node of a name. It is created if necessary, with the names between it and the nearest existing one. */
  add(name: Name): number {
    const count = this.count
    const node = this.#add(this.#stage(name), name.length)
    if (this.count > count) this.#used += name.length
    return node
  }

  /** The node of a name, or -1. */
  find(name: Name): number {
    if (name.length === this.#apexLength) return APEX
    const start = this.#stage(name)
    return this.#index[this.#slotOf(start, name.length, this.#hashAt(start, name.length))]! || -1
  }

  name(node: number): Name {
    return this.#octets.slice(this.start(node), this.start(node) + this.length(node))
  }

  start(node: number): number {
    return this.#rows[node * ROW_WORDS + START]!
  }

  length(node: number): number {
    return this.#rows[node * ROW_WORDS + LENGTH]!
  }

  /** The name above; -1 at the apex. */
  parent(node: number): number {
    return this.#rows[node * ROW_WORDS + PARENT]!
  }

  /** The hashName of the labels below the apex. */
  hash(node: number): number {
    return this.#rows[node * ROW_WORDS + HASH]!
  }

  /** Whether the first label is an asterisk, below the apex. */
  isWildcard(node: number): boolean {
    const start = this.start(node)
    return node !== APEX && this.#octets[start] === 1 && this.#octets[start + 1] === ASTERISK
  }

  /** Copies a name behind the others, where it stays only if it is new. Returns its start. */
  #stage(name: Name): number {
    const start = this.#used
    if (start + name.length > this.#octets.length) {
      this.#octets = grown(this.#octets, start + name.length)
      this.#view = new DataView(this.#octets.buffer)
    }
    const octets = this.#octets
    for (let i = 0; i < name.length; i++) octets[start + i] = name[i]!
    return start
  }

  #add(start: number, length: number): number {
    if (length === this.#apexLength) return APEX
    const hash = this.#hashAt(start, length)
    const known = this.#index[this.#slotOf(start, length, hash)]!
    if (known > 0) return known
    const label = 1 + this.#octets[start]!
    const parent = this.#add(start + label, length - label)
    const node = this.count++
    const at = node * ROW_WORDS
    const rows = grown(this.#rows, at + ROW_WORDS)
    rows[at + START] = start
    rows[at + LENGTH] = length
    rows[at + PARENT] = parent
    rows[at + HASH] = hash
    this.#rows = rows
    if (2 * this.count <= this.#index.length) this.#enter(node)
    else {
      this.#index = new Int32Array(2 * this.#index.length)
      for (let each = 1; each < this.count; each++) this.#enter(each)
    }
    return node
  }

  #hashAt(start: number, length: number): number {
    return hashName(this.#view, start, length - this.#apexLength)
  }

  #enter(node: number): void {
    const index = this.#index
    const mask = index.length - 1
    let slot = homeSlot(this.hash(node), mask)
    while (index[slot] !== 0) slot = (slot + 1) & mask
    index[slot] = node
  }

  /** The slot that has the name, or the empty one where the search ends. */
  #slotOf(start: number, length: number, hash: number): number {
    const index = this.#index
    const mask = index.length - 1
    for (let slot = homeSlot(hash, mask); ; slot = (slot + 1) & mask) {
      const node = index[slot]!
      if (node === 0 || (this.hash(node) === hash && this.#hasName(node, start, length))) return slot
    }
  }

  #hasName(node: number, start: number, length: number): boolean {
    if (this.length(node) !== length) return false
    const octets = this.#octets
    const own = this.start(node)
    for (let i = 0; i < length - this.#apexLength; i++) {
      if (LOWER_CASE[octets[own + i]!] !== LOWER_CASE[octets[start + i]!]) return false
    }
    return true
  }
}

const ROW_WORDS = 4
const START = 0
const LENGTH = 1
const PARENT = 2
const HASH = 3

/** Octets of a usual name below the apex. */
const USUAL_OCTETS = 16
const ASTERISK = 0x2a

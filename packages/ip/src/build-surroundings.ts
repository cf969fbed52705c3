import { BinaryTrie, type TrieRoots } from './binary-trie.ts'
import { buildPrefixTrie } from './build-prefix-trie.ts'

/** The most different numbers in the leaves of a scope that is larger than a block. */
export const SURROUNDINGS_MAX = 16

/** The most leaves that a query reads inside a block to widen its scope. */
export const BLOCK_LEAVES_MAX = 32

/** The number in the last word of a list. No leaf may have it. */
export const LIST_END = 0xffffff

/** A marker in place of a scope: the block itself must be divided. */
export const DIVIDED = 127

/**
 * Divides the address space into blocks. It lists for each block the different numbers in it, then the further ones in the prefix
 * of twice its size, and so on. A query reads its list up to the first number of another class. Most prefixes have hundreds of
 * leaves, but only a few different numbers.
 *
 * A block is a leaf or a /16. In IPv6, a block of more than BLOCK_LEAVES_MAX leaves is halved, down to /32.
 *
 *   a prefix trie     its leaves are the positions of the lists, counted from the first one
 *   the lists         `scope << 24 | number`: the scope if this is the first number of another class
 *   one word          the position of the first list
 */
export function buildSurroundings(trie: BinaryTrie, roots: TrieRoots): Uint32Array {
  const builder = new SurroundingsBuilder(trie)
  const ipv4 = builder.write(builder.summarise(roots.ipv4, 0, 16), 0)
  const ipv6 = builder.write(builder.summarise(roots.ipv6, 0, 32), 0)
  return builder.finish({ ipv4, ipv6 })
}

/** The words of a summary, before its numbers. A block has no halves, and 0 in their place. */
const ZERO = 0
const ONE = 1
const COUNT = 2
const NUMBERS = 3
const LIST_WORDS = SURROUNDINGS_MAX + 1

/**
 * Builds the lists of `buildSurroundings`. It works in flat arrays, because objects for all prefixes would keep the garbage collector busy.
 * Unused memory costs only address space.
 */
class SurroundingsBuilder {
  readonly #trie: BinaryTrie
  readonly #blocks = new BinaryTrie(1 << 17)
  /** The different numbers in each prefix down to the blocks. The search ends at one more than the limit. */
  #summaries = new Int32Array(1 << 22)
  #summariesEnd = 1
  /** By number: the last summary that has it, or its negative while the list of that summary is made. */
  readonly #marks = new Int32Array(LIST_END)
  /** By depth + 1: the list of the prefix that is being written. */
  readonly #open = new Int32Array(34 * LIST_WORDS).fill(LIST_END)
  /** The finished lists. The first list is that of all blocks without room: their queries read the leaves. */
  readonly #lists = new Uint32Array(LIST_END).fill((DIVIDED << 24) | LIST_END, 0, 1)
  #end = 1

  constructor(trie: BinaryTrie) {
    this.#trie = trie
  }

  /** Summarises the numbers below a reference. Returns the position of the summary. */
  summarise(reference: number, depth: number, deepest: number): number {
    if (reference >= 0 || depth === deepest || (depth >= 16 && this.#countDown(reference, BLOCK_LEAVES_MAX) >= 0)) {
      const block = this.#begin(0, 0)
      this.#collect(reference, block)
      return block
    }
    const zero = this.summarise(this.#trie.half(reference, 0), depth + 1, deepest)
    const oneBranch = this.summarise(this.#trie.half(reference, 1), depth + 1, deepest)
    const summary = this.#begin(zero, oneBranch)
    const words = this.#summaries
    for (let i = 0; i < words[zero + COUNT]!; i++) this.#collect(words[zero + NUMBERS + i]!, summary)
    for (let i = 0; i < words[oneBranch + COUNT]!; i++) this.#collect(words[oneBranch + NUMBERS + i]!, summary)
    return summary
  }

  #begin(zeroBranch: number, oneBranch: number): number {
    const summary = this.#summariesEnd
    if (summary + NUMBERS + LIST_WORDS > this.#summaries.length) {
      this.#summaries = new Int32Array(this.#summaries.buffer.transfer(2 * this.#summaries.byteLength))
    }
    this.#summaries[summary + ZERO] = zeroBranch
    this.#summaries[summary + ONE] = oneBranch
    this.#summariesEnd += NUMBERS
    return summary
  }

  /** Subtracts the leaves below a reference, until the result is negative. */
  #countDown(reference: number, left: number): number {
    if (reference >= 0 || left < 0) return left - 1
    return this.#countDown(this.#trie.half(reference, 1), this.#countDown(this.#trie.half(reference, 0), left))
  }

  /** Adds the numbers below a reference to the last summary. */
  #collect(reference: number, summary: number): void {
    if (this.#summaries[summary + COUNT]! > SURROUNDINGS_MAX) return
    if (reference < 0) {
      this.#collect(this.#trie.half(reference, 0), summary)
      this.#collect(this.#trie.half(reference, 1), summary)
    } else if (this.#marks[reference] !== summary) {
      this.#marks[reference] = summary
      this.#summaries[this.#summariesEnd++] = reference
      this.#summaries[summary + COUNT]!++
    }
  }

  /** Writes the lists of a prefix's blocks, and returns their trie. */
  write(summary: number, depth: number): number {
    const words = this.#summaries
    const isBlock = words[summary + ZERO] === 0
    const start = (depth + 1) * LIST_WORDS
    const end = this.#openList(summary, start, (isBlock ? DIVIDED : depth + 1) << 24)
    if (!isBlock) {
      const zero = this.write(words[summary + ZERO]!, depth + 1)
      return this.#blocks.join(zero, this.write(words[summary + ONE]!, depth + 1))
    }
    const position = this.#end
    if (position + LIST_WORDS > this.#lists.length) return 0
    for (let at = start; at < end; at++) this.#lists[this.#end++] = this.#open[at]!
    return position
  }

  /** Makes a list of a summary's numbers and the further ones of its parent's list. Returns its end. */
  #openList(summary: number, start: number, scope: number): number {
    const open = this.#open
    const count = this.#summaries[summary + COUNT]!
    if (count > SURROUNDINGS_MAX) {
      open[start] = scope | LIST_END
      return start + 1
    }
    for (let i = 0; i < count; i++) {
      const number = this.#summaries[summary + NUMBERS + i]!
      this.#marks[number] = -summary
      open[start + i] = scope | number
    }
    let end = start + count
    let above = start - LIST_WORDS
    for (; (open[above]! & LIST_END) !== LIST_END; above++) {
      if (this.#marks[open[above]! & LIST_END] !== -summary) open[end++] = open[above]!
    }
    open[end] = open[above]!
    return end + 1
  }

  finish(roots: TrieRoots): Uint32Array {
    const blocks = buildPrefixTrie(this.#blocks, roots)
    const words = new Uint32Array(new SharedArrayBuffer(4 * (blocks.length + this.#end + 1)))
    words.set(blocks)
    words.set(this.#lists.subarray(0, this.#end), blocks.length)
    words[words.length - 1] = blocks.length
    return words
  }
}

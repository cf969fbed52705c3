import { BinaryTrie, type TrieRoots } from './binary-trie.ts'
import { buildPrefixTrie } from './build-prefix-trie.ts'

/** A prefix that is larger than a block can be a scope only if its leaves have at most so many different numbers. */
export const SURROUNDINGS_MAX = 16

/** Inside a block, a query reads at most so many leaves to widen its scope. */
export const BLOCK_LEAVES_MAX = 32

/** The number in the last word of a list. No leaf may have it. */
export const END = 0xffffff

/** In place of a scope: the block itself must be divided. */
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
  const ipv4 = builder.write(builder.summarise(roots.ipv4, 0, 16), 0, [END])
  const ipv6 = builder.write(builder.summarise(roots.ipv6, 0, 32), 0, [END])
  return builder.finish({ ipv4, ipv6 })
}

interface Summary {
  /** The different numbers in a prefix. The search ends at one more than the limit. */
  readonly numbers: readonly number[]
  /** Left out for a block. */
  readonly halves?: readonly [Summary, Summary]
}

class SurroundingsBuilder {
  readonly #trie: BinaryTrie
  readonly #blocks = new BinaryTrie(1 << 17)
  /** Room for the most lists that there can be: unused memory costs only address space. */
  readonly #lists = new Uint32Array(END)
  #end = 0

  constructor(trie: BinaryTrie) {
    this.#trie = trie
  }

  summarise(reference: number, depth: number, deepest: number): Summary {
    const numbers: number[] = []
    if (reference >= 0 || depth === deepest || (depth >= 16 && this.#countDown(reference, BLOCK_LEAVES_MAX) >= 0)) {
      this.#collect(reference, numbers)
      return { numbers }
    }
    const zero = this.summarise(this.#trie.half(reference, 0), depth + 1, deepest)
    const one = this.summarise(this.#trie.half(reference, 1), depth + 1, deepest)
    for (const number of zero.numbers) numbers.push(number)
    for (const number of one.numbers) this.#collect(number, numbers)
    return { numbers, halves: [zero, one] }
  }

  /** Subtracts the leaves below a reference, until the result is negative. */
  #countDown(reference: number, left: number): number {
    if (reference >= 0 || left < 0) return left - 1
    return this.#countDown(this.#trie.half(reference, 1), this.#countDown(this.#trie.half(reference, 0), left))
  }

  #collect(reference: number, numbers: number[]): void {
    if (numbers.length > SURROUNDINGS_MAX) return
    if (reference < 0) {
      this.#collect(this.#trie.half(reference, 0), numbers)
      this.#collect(this.#trie.half(reference, 1), numbers)
    } else if (!numbers.includes(reference)) numbers.push(reference)
  }

  /** Writes the lists of a prefix's blocks, and returns their trie. `above` is the list that its parent would have. */
  write({ numbers, halves }: Summary, depth: number, above: readonly number[]): number {
    const scope = (halves === undefined ? DIVIDED : depth + 1) << 24
    const isListed = numbers.length <= SURROUNDINGS_MAX
    const list = isListed ? numbers.map((number) => scope | number) : [scope | END]
    if (isListed) for (const word of above) if (!numbers.includes(word & END)) list.push(word)
    if (halves !== undefined) {
      return this.#blocks.join(this.write(halves[0], depth + 1, list), this.write(halves[1], depth + 1, list))
    }
    // The first list is that of all blocks without room: their queries read the leaves.
    if (this.#end === 0) this.#lists[this.#end++] = (DIVIDED << 24) | END
    if (this.#end + list.length > this.#lists.length) return 0
    for (const word of list) this.#lists[this.#end++] = word
    return this.#end - list.length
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

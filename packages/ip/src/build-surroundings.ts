import type { BinaryTrie, TrieRoots } from './binary-trie.ts'
import { TABLE_WORDS } from './prefix-trie.ts'

/** A prefix of 16 bits or less can be a scope only if its leaves have at most so many different numbers. */
export const SURROUNDINGS_MAX = 16

/** The number in the last word of a list. No leaf may have it. */
export const END = 0xffffff

/**
 * Lists for each /16 the different numbers in it, then the further ones in its /15, and so on. A query reads its list up to the
 * first number of another class. Most prefixes have hundreds of leaves, but only a few different numbers.
 *
 *   words 0 .. 131,071   the position of the list of each /16, in the order of a prefix trie's tables
 *   then lists           `scope << 24 | number`: the scope if this is the first number of another class
 *
 * Scope 17 means that the /16 itself must be divided.
 */
export function buildSurroundings(trie: BinaryTrie, roots: TrieRoots): Uint32Array {
  const builder = new SurroundingsBuilder(trie)
  builder.write(builder.summarise(roots.ipv4, 0), 0, 0, [END])
  builder.write(builder.summarise(roots.ipv6, 0), TABLE_WORDS, 0, [END])
  return builder.finish()
}

interface Summary {
  /** The different numbers in a prefix. The search ends at one more than the limit. */
  readonly numbers: readonly number[]
  readonly halves?: readonly [Summary, Summary]
}

class SurroundingsBuilder {
  readonly #trie: BinaryTrie
  /** Room for the longest lists: unused memory costs only address space. */
  readonly #words = new Uint32Array(2 * TABLE_WORDS * (SURROUNDINGS_MAX + 2))
  #end: number = 2 * TABLE_WORDS

  constructor(trie: BinaryTrie) {
    this.#trie = trie
  }

  summarise(reference: number, depth: number): Summary {
    const numbers: number[] = []
    if (reference >= 0 || depth === 16) {
      this.#collect(reference, numbers)
      return { numbers }
    }
    const zero = this.summarise(this.#trie.half(reference, 0), depth + 1)
    const one = this.summarise(this.#trie.half(reference, 1), depth + 1)
    for (const half of [zero, one]) for (const number of half.numbers) this.#collect(number, numbers)
    return { numbers, halves: [zero, one] }
  }

  #collect(reference: number, numbers: number[]): void {
    if (numbers.length > SURROUNDINGS_MAX) return
    if (reference < 0) {
      this.#collect(this.#trie.half(reference, 0), numbers)
      this.#collect(this.#trie.half(reference, 1), numbers)
    } else if (!numbers.includes(reference)) numbers.push(reference)
  }

  /** Writes the lists of the prefix that starts at `index` of the tables. `above` is the list that its parent would have. */
  write({ numbers, halves }: Summary, index: number, depth: number, above: readonly number[]): void {
    const scope = (depth + 1) << 24
    const isListed = numbers.length <= SURROUNDINGS_MAX
    const list = isListed ? numbers.map((number) => scope | number) : [scope | END]
    if (isListed) for (const word of above) if (!numbers.includes(word & END)) list.push(word)
    if (halves === undefined) {
      this.#words.fill(this.#end, index, index + (TABLE_WORDS >> depth))
      for (const word of list) this.#words[this.#end++] = word
    } else {
      this.write(halves[0], index, depth + 1, list)
      this.write(halves[1], index + (TABLE_WORDS >> (depth + 1)), depth + 1, list)
    }
  }

  finish(): Uint32Array {
    const words = new Uint32Array(new SharedArrayBuffer(4 * this.#end))
    words.set(this.#words.subarray(0, this.#end))
    return words
  }
}

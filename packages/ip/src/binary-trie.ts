import type { Prefix } from './prefix.ts'

/** The roots of both address families in a binary trie whose leaves are numbers of 24 bits. */
export interface TrieRoots {
  readonly ipv4: number
  readonly ipv6: number
}

/**
 * A binary trie over an address space, with numbers chosen by the caller as leaves (0 to 2^31 - 1).
 *
 * Prefix tries for look-ups are built from it. It is made once, outside the query path. Nodes lie in one growing Int32Array, two
 * words each, and are addressed by references:
 *
 *   reference >= 0    a leaf: the number holds for the whole range
 *   reference < 0     the node `~reference`
 *
 * Equal sibling leaves are merged when they are joined, so a trie made only with `join` and `withPrefix` is always the smallest
 * possible. A node never changes once it is made, so several tries can share nodes: a layer over a trie copies only what it
 * changes.
 */
export class BinaryTrie {
  #children: Int32Array
  #size = 0

  constructor(capacity = 1024) {
    this.#children = new Int32Array(capacity * 2)
  }

  /** The number of nodes made so far. */
  get size(): number {
    return this.#size
  }

  /** Joins two halves to one range. */
  join(lower: number, upper: number): number {
    if (lower === upper && lower >= 0) return lower
    const at = this.#size * 2
    if (at === this.#children.length) this.#grow()
    this.#children[at] = lower
    this.#children[at + 1] = upper
    return ~this.#size++
  }

  /** The lower (0) or upper (1) half of a node. The reference must not be a leaf. */
  half(reference: number, bit: number): number {
    return this.#children[~reference * 2 + bit]!
  }

  /**
   * Copies the tries below `roots` into `to`, and replaces every leaf by its number in `numbers`. Returns the new roots.
   * If `to` is this trie, the copy takes the place of all its nodes.
   *
   * A node is always made after its halves, so one pass over the array is enough. That is several times as fast as a walk from the
   * roots, which also visits a shared node once for each of its parents.
   */
  copyLeaves(roots: TrieRoots, numbers: Int32Array, to: BinaryTrie): TrieRoots {
    const children = this.#children
    const copies = new Int32Array(this.#size)
    if (to === this) this.#size = 0
    const copyOf = (reference: number): number => (reference < 0 ? copies[~reference]! : numbers[reference]!)
    for (let node = 0; node < copies.length; node++) {
      copies[node] = to.join(copyOf(children[2 * node]!), copyOf(children[2 * node + 1]!))
    }
    return { ipv4: copyOf(roots.ipv4), ipv6: copyOf(roots.ipv6) }
  }

  /** The trie below `root` with the number set for every address of the prefix, replacing what was there. */
  withPrefix(root: number, prefix: Prefix, leaf: number): number {
    return this.#withPrefix(root, prefix, leaf, 0)
  }

  #withPrefix(reference: number, prefix: Prefix, leaf: number, depth: number): number {
    if (depth === prefix.length || reference === leaf) return leaf
    const zero = reference < 0 ? this.half(reference, 0) : reference
    const oneBranch = reference < 0 ? this.half(reference, 1) : reference
    const bit = (prefix.address[depth >> 3]! >> (7 - (depth & 7))) & 1
    if (bit === 0) return this.join(this.#withPrefix(zero, prefix, leaf, depth + 1), oneBranch)
    return this.join(zero, this.#withPrefix(oneBranch, prefix, leaf, depth + 1))
  }

  /** Grows the array of nodes in large steps: unused memory costs only address space, but copying takes time. */
  #grow(): void {
    const grown = new Int32Array(this.#children.length * 4)
    grown.set(this.#children)
    this.#children = grown
  }
}

import type { BinaryTrie } from '@windrose/ip'

/**
 * Merges two tries: takes `first`, or `second` where that knows more. `rank` measures how much a leaf knows: 0 for nothing, which
 * only leaf 0 has, up to 2 for everything. If both are equal, `first` wins.
 */
export function mergeTries(trie: BinaryTrie, first: number, second: number, rank: (leaf: number) => number): number {
  if (second === 0 || (first >= 0 && rank(first) === 2)) return first
  if (first === 0) return second
  if (first >= 0 && second >= 0) return rank(second) > rank(first) ? second : first
  const zero = mergeTries(trie, halfOf(trie, first, 0), halfOf(trie, second, 0), rank)
  return trie.join(zero, mergeTries(trie, halfOf(trie, first, 1), halfOf(trie, second, 1), rank))
}

/** A layer over a trie: its own leaves, and 0 where it changes nothing. */
export interface Layer {
  readonly trie: BinaryTrie
  /** The new leaf for `below`, the leaf of the base, and `above`, the leaf of the layer, which is not 0. */
  readonly combine: (below: number, above: number) => number
  /** Whether the result of `combine` does not depend on the leaf below. */
  readonly hidesBelow: boolean
}

/** Puts a layer over `base`. Parts that the layer does not change are shared, not copied. */
export function overlay(trie: BinaryTrie, base: number, layer: Layer, reference: number): number {
  if (reference === 0) return base
  if (reference > 0 && (base >= 0 || layer.hidesBelow)) return layer.combine(Math.max(0, base), reference)
  const zero = overlay(trie, halfOf(trie, base, 0), layer, halfOf(layer.trie, reference, 0))
  return trie.join(zero, overlay(trie, halfOf(trie, base, 1), layer, halfOf(layer.trie, reference, 1)))
}

/** The half of a node for bit 0 or 1. Both halves of a leaf are the leaf itself. */
export function halfOf(trie: BinaryTrie, reference: number, bit: number): number {
  return reference < 0 ? trie.half(reference, bit) : reference
}

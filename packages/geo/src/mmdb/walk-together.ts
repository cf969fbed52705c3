import { type BinaryTrie, findLeaf, leafLength, leafNumber, type TrieRoots } from '@windrose/ip'

/** An address space with a number for each address. */
export interface NumberedSpace extends TrieRoots {
  readonly trie: BinaryTrie
}

/** The spaces to walk. A map of the world that is left out has one district, 0. */
export interface WalkedSpace {
  readonly places: NumberedSpace
  /** The network of each address. By default every address is in network 0. */
  readonly networks?: NumberedSpace | undefined
  /** Two maps of the world, such as before and after a change; the same object if the map does not change. */
  readonly before?: Uint32Array | undefined
  readonly after?: Uint32Array | undefined
}

/** Called for each part of the space with its numbers, its districts, and its prefix. The walk overwrites `octets`. */
export type VisitPart = (
  place: number,
  network: number,
  before: number,
  after: number,
  length: number,
  octets: Uint8Array,
) => void

/**
 * Divides the address space of a family into prefixes inside which nothing changes: place, network, and the district in both
 * maps. Each address is in exactly one prefix; they come in the order of addresses.
 *
 * The binary tries are walked bit by bit. In the flat maps, the leaf of a part's first address is looked up. Another
 * look-up is needed only if that leaf does not cover the whole part, which is rare: districts cover more than places do.
 */
export function walkTogether(space: WalkedSpace, family: 4 | 6, visit: VisitPart): void {
  new Walk(space, family, visit).walk()
}

class Walk {
  readonly #places: BinaryTrie
  readonly #networks: BinaryTrie
  readonly #roots: { readonly places: number; readonly networks: number }
  readonly #before: Uint32Array | undefined
  readonly #after: Uint32Array | undefined
  readonly #family: 4 | 6
  readonly #visit: VisitPart
  /** The first address of the current part. */
  readonly #octets: Uint8Array = new Uint8Array(16)

  constructor({ places, networks, before, after }: WalkedSpace, family: 4 | 6, visit: VisitPart) {
    const root = family === 4 ? 'ipv4' : 'ipv6'
    this.#places = places.trie
    this.#networks = networks?.trie ?? places.trie
    this.#roots = { places: places[root], networks: networks?.[root] ?? 0 }
    this.#before = before
    this.#after = after
    this.#family = family
    this.#visit = visit
  }

  walk(): void {
    const { places, networks } = this.#roots
    // If both maps are the same, one look-up is enough.
    if (this.#after === this.#before) this.#walkOne(places, networks, 0, this.#leaf(this.#before))
    else this.#walkTwo(places, networks, 0, this.#leaf(this.#before), this.#leaf(this.#after))
  }

  /** Walks a part of the space that has one leaf in the map of the world. `leaf` is that of the part's first address. */
  #walkOne(place: number, network: number, depth: number, leaf: number): void {
    const isWhole = leafLength(leaf) <= depth
    if (isWhole && place >= 0 && network >= 0) {
      this.#visit(place, network, leafNumber(leaf), leafNumber(leaf), depth, this.#octets)
      return
    }
    this.#walkOne(this.#place(place, 0), this.#network(network, 0), depth + 1, leaf)
    this.#flip(depth)
    const second = isWhole ? leaf : this.#leaf(this.#before)
    this.#walkOne(this.#place(place, 1), this.#network(network, 1), depth + 1, second)
    this.#flip(depth)
  }

  #walkTwo(place: number, network: number, depth: number, before: number, after: number): void {
    const isBeforeWhole = leafLength(before) <= depth
    const isAfterWhole = leafLength(after) <= depth
    if (isBeforeWhole && isAfterWhole && place >= 0 && network >= 0) {
      this.#visit(place, network, leafNumber(before), leafNumber(after), depth, this.#octets)
      return
    }
    this.#walkTwo(this.#place(place, 0), this.#network(network, 0), depth + 1, before, after)
    this.#flip(depth)
    const secondBefore = isBeforeWhole ? before : this.#leaf(this.#before)
    const secondAfter = isAfterWhole ? after : this.#leaf(this.#after)
    this.#walkTwo(this.#place(place, 1), this.#network(network, 1), depth + 1, secondBefore, secondAfter)
    this.#flip(depth)
  }

  #leaf(words: Uint32Array | undefined): number {
    return words === undefined ? 0 : findLeaf(words, this.#octets, 0, this.#family)
  }

  /** One half of a reference in the trie of places. Both halves of a leaf are the leaf itself. */
  #place(reference: number, bit: number): number {
    return reference < 0 ? this.#places.half(reference, bit) : reference
  }

  #network(reference: number, bit: number): number {
    return reference < 0 ? this.#networks.half(reference, bit) : reference
  }

  #flip(depth: number): void {
    this.#octets[depth >> 3]! ^= 0x80 >> (depth & 7)
  }
}

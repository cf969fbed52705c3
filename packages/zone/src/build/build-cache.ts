import { type Block, copyBlock } from '../image/block.ts'

/** Something that is expensive to make, and whose bulk is one block. */
export interface Built {
  readonly image: Block
}

/** The builds of one compilation by their keys, which name their kind and their inputs. It is handed to the next one. */
export type KeptBuilds = ReadonlyMap<string, Built>

/**
 * Lets a compilation use the builds of the one before. Only builds that it asks for are kept, so nothing accumulates.
 *
 * Small blocks are moved into common buffers: Node takes time with the square of the number of shared buffers in a message.
 */
export class BuildCache {
  readonly #before: KeptBuilds
  readonly #kept = new Map<string, Built>()
  #slab = new SharedArrayBuffer(0)
  #used = 0

  constructor(before: KeptBuilds = new Map()) {
    this.#before = before
  }

  get kept(): KeptBuilds {
    return this.#kept
  }

  /** The earlier build with this key. The kind in the key decides its type. */
  find<Kind extends Built>(key: string): Kind | undefined {
    return this.#before.get(key) as Kind | undefined
  }

  /** Keeps a build for the next compilation, and returns it as it is kept. */
  keep<Kind extends Built>(key: string, build: Kind): Kind {
    const kept = { ...build, image: this.#pack(build.image) }
    this.#kept.set(key, kept)
    return kept
  }

  /** The earlier build with this key, or a new one. */
  take<Kind extends Built>(key: string, build: () => Kind): Kind {
    return this.keep(key, this.find<Kind>(key) ?? build())
  }

  #pack(block: Block): Block {
    const size = Math.ceil((block.words.byteLength + block.octets.length) / CACHE_LINE) * CACHE_LINE
    if (size > SMALL_OCTETS_MAX) return block
    if (this.#used + size > this.#slab.byteLength) {
      this.#slab = new SharedArrayBuffer(Math.min(SLAB_OCTETS_MAX, 2 * (size + this.#slab.byteLength)))
      this.#used = 0
    }
    this.#used += size
    return copyBlock(block, this.#slab, this.#used - size)
  }
}

const CACHE_LINE = 64
const SMALL_OCTETS_MAX = 256 << 10
const SLAB_OCTETS_MAX = 4 << 20

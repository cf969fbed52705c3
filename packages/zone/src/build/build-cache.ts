import { type Block, type BlockList, BlockViews, copyBlock, listBlocks } from '../image/block.ts'

/** Something that is expensive to make, and whose bulk is one block. All else in it must survive JSON. */
export interface Built {
  readonly image: Block
}

/**
 * The builds of one compilation, for the next one. They pass through the main thread, which would take a second to receive and send
 * the objects of ten thousand builds.
 */
export interface KeptBuilds {
  readonly images: BlockList
  /** JSON: for each image its key, which names its kind and its inputs, and the rest of its build. */
  readonly facts: string
}

/**
 * Lets a compilation use the builds of the one before. Only builds that it asks for are kept, so nothing accumulates.
 *
 * Small blocks are moved into common buffers: Node takes time with the square of the number of shared buffers in a message.
 */
export class BuildCache {
  readonly #images: BlockViews | undefined
  readonly #before = new Map<string, { readonly index: number; readonly facts: object }>()
  readonly #kept = new Map<string, Built>()
  #slab = new SharedArrayBuffer(0)
  #used = 0

  constructor(before?: KeptBuilds) {
    this.#images = before && new BlockViews(before.images)
    const listed = JSON.parse(before?.facts ?? '[]') as readonly (readonly [string, object])[]
    for (const [index, [key, facts]] of listed.entries()) this.#before.set(key, { index, facts })
  }

  get kept(): KeptBuilds {
    const facts = [...this.#kept].map(([key, build]) => [key, { ...build, image: undefined }])
    return {
      images: listBlocks(
        this.#kept
          .values()
          .map(({ image }) => image)
          .toArray(),
      ),
      facts: JSON.stringify(facts),
    }
  }

  /** The earlier build with this key. The kind in the key decides its type. */
  find<Kind extends Built>(key: string): Kind | undefined {
    const known = this.#before.get(key)
    return known && ({ ...known.facts, image: this.#images!.at(known.index) } as Kind)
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

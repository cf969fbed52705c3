/** Immutable data in one piece of shared memory: 32-bit words for tables, then octets. */
export interface Block {
  readonly words: Int32Array
  readonly octets: Uint8Array
  /** The same memory as `octets`. */
  readonly view: DataView
}

/**
 * Blocks as they are sent to a thread. The thread makes the views of a block when it first reads it: receiving those of ten
 * thousand zones would keep it from answering.
 */
export interface BlockList {
  readonly buffers: readonly ArrayBufferLike[]
  /** For each block: its buffer, its offset there, and the numbers of its words and octets. */
  readonly table: Int32Array
}

const ENTRY_WORDS = 4

/** A block of zeros, at `offset` of the buffer or in a new one. */
export function createBlock(
  words: number,
  octets: number,
  buffer: ArrayBufferLike = new SharedArrayBuffer(4 * words + octets),
  offset = 0,
): Block {
  const start = offset + 4 * words
  return {
    words: new Int32Array(buffer, offset, words),
    octets: new Uint8Array(buffer, start, octets),
    view: new DataView(buffer, start, octets),
  }
}

/** A copy of a block, at `offset` of the buffer or in a new one. */
export function copyBlock({ words, octets }: Block, buffer?: ArrayBufferLike, offset?: number): Block {
  const copy = createBlock(words.length, octets.length, buffer, offset)
  copy.words.set(words)
  copy.octets.set(octets)
  return copy
}

/** Packs blocks into a list that can be sent to a thread. */
export function listBlocks(blocks: readonly Block[]): BlockList {
  const buffers = new Map<ArrayBufferLike, number>()
  const table = new Int32Array(new SharedArrayBuffer(4 * ENTRY_WORDS * blocks.length))
  for (const [i, { words, octets }] of blocks.entries()) {
    table.set(
      [buffers.getOrInsert(words.buffer, buffers.size), words.byteOffset, words.length, octets.length],
      i * ENTRY_WORDS,
    )
  }
  return { buffers: [...buffers.keys()], table }
}

/** The number of blocks in a list. */
export function blockCount({ table }: BlockList): number {
  return table.length / ENTRY_WORDS
}

/** One thread's views of the blocks of a list. */
export class BlockViews {
  readonly count: number
  readonly #list: BlockList
  readonly #opened: (Block | undefined)[]

  constructor(list: BlockList) {
    this.#list = list
    this.count = blockCount(list)
    this.#opened = new Array(this.count).fill(undefined)
  }

  /** The block at an index. It allocates only the first time. */
  at(index: number): Block {
    return this.#opened[index] ?? this.#open(index)
  }

  #open(index: number): Block {
    const { buffers, table } = this.#list
    const [buffer, offset, words, octets] = table.subarray(index * ENTRY_WORDS)
    const block = createBlock(words!, octets!, buffers[buffer!], offset)
    this.#opened[index] = block
    return block
  }
}

import type { ReadValue, Store, StoreEntry, StoreLink } from '../store.ts'

/** The data that several MemoryStores share, like clients of one Redis. */
export class SharedMemory {
  #values = new Map<string, Uint8Array>()
  #frozen: ReadonlyMap<string, Uint8Array> | undefined
  readonly listeners: Set<MemoryStore> = new Set()
  /** The store does not answer. */
  isLost = false

  get values(): Map<string, Uint8Array> {
    return this.#values
  }

  /** What reads return: while the store is frozen, a copy from the moment when it froze. */
  get seen(): ReadonlyMap<string, Uint8Array> {
    return this.#frozen ?? this.#values
  }

  get isFrozen(): boolean {
    return this.#frozen !== undefined
  }

  set isFrozen(isFrozen: boolean) {
    this.#frozen = isFrozen ? (this.#frozen ?? new Map(this.#values)) : undefined
  }

  empty(): void {
    this.#values = new Map()
    this.#frozen &&= new Map()
  }
}

/** A client of a store in memory, for tests and simulations. Its operations take no time. */
export class MemoryStore implements Store {
  readonly label: string
  readonly #memory: SharedMemory
  /** The client is cut off from the store. */
  isCut = false
  #onHint: (key: string) => void = () => undefined

  constructor(memory: SharedMemory, label = 'memory') {
    this.#memory = memory
    this.label = label
  }

  get link(): StoreLink {
    const up = !this.isCut && !this.#memory.isLost
    return { up, since: 0, reason: up ? '' : 'unreachable' }
  }

  async read(keys: readonly string[], max: number): Promise<readonly ReadValue[]> {
    this.#demandLink()
    const { seen } = this.#memory
    return keys.map((key) => {
      const octets = seen.get(key)
      return octets !== undefined && octets.length > max ? { problem: `more than ${max} bytes` } : octets
    })
  }

  async write(entries: readonly StoreEntry[]): Promise<void> {
    this.#demandLink()
    for (const [key, octets] of entries) this.#memory.values.set(key, octets)
  }

  async list(): Promise<readonly string[]> {
    this.#demandLink()
    return [...this.#memory.seen.keys()]
  }

  hint(key: string): void {
    if (!this.link.up) return
    for (const other of this.#memory.listeners) if (other !== this && other.link.up) other.#onHint(key)
  }

  listen(onHint: (key: string) => void): void {
    this.#onHint = onHint
    this.#memory.listeners.add(this)
  }

  async close(): Promise<void> {
    this.#memory.listeners.delete(this)
  }

  #demandLink(): void {
    if (!this.link.up) throw UNREACHABLE
  }
}

/** Thrown thousands of times a second while histories are played. */
const UNREACHABLE = new Error('unreachable')

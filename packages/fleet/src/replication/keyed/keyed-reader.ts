import type { PeerEntry } from '@windrose/store'
import { levelNames } from '@windrose/store'
import { minOf } from '@windrose/system'

/** The fields of another process's entry that a reader of keyed data needs. */
export type KeyedEntries = Pick<PeerEntry, 'start' | 'incarnation' | 'parts' | 'versions'>

/**
 * Reads the map that one `KeyedWriter` publishes in several parts. In whatever order the parts arrive, a key never goes back to an older
 * value.
 */
export class KeyedReader {
  readonly #names: readonly string[]
  readonly #prefix: string
  readonly #entries = new Map<string, { sequence: number; readonly value: unknown }>()
  readonly #taken = new WeakSet<object>()
  #start: number | undefined
  #floor = 0

  /** Only the keys that begin with `prefix` are kept. */
  constructor(map: string, prefix = '') {
    this.#prefix = prefix
    this.#names = levelNames(map)
  }

  /** The value of a key. It is not validated. */
  get(key: string): unknown {
    return this.#entries.get(key)?.value
  }

  /** All keys, also those of tombstones. */
  keys(): Iterable<string> {
    return this.#entries.keys()
  }

  /**
   * Takes the levels that are new, and returns the keys that have changed. The values from before a restart of the writer stay
   * until all levels of the new process are here.
   */
  read({ start, incarnation, parts, versions }: KeyedEntries): readonly string[] {
    const changed: string[] = []
    if (this.#entries.size === 0 && !versions.has(this.#names[0]!)) return changed
    if (start !== this.#start) {
      this.#start = start
      this.#floor = EARLIER
      for (const entry of this.#entries.values()) entry.sequence = EARLIER
    }
    const floors = this.#names.map((name) => {
      if (!versions.has(name)) return 0
      const part = parts.get(name)
      if (part?.incarnation !== incarnation || !Array.isArray(part.body)) return EARLIER
      if (!this.#taken.has(part)) for (const entry of part.body) this.#take(entry, changed)
      this.#taken.add(part)
      return isSequence(part.body[0]) ? part.body[0] : EARLIER
    })
    this.#raiseFloor(minOf(floors), changed)
    return changed
  }

  /** Whether all levels are here in at least these versions. */
  has(versions: KeyedEntries['versions'], { incarnation, parts }: KeyedEntries): boolean {
    if (!versions.has(this.#names[0]!)) return true
    return this.#names.every((name) => {
      const part = parts.get(name)
      return !versions.has(name) || (part?.incarnation === incarnation && part.part >= versions.get(name)!)
    })
  }

  #take(entry: unknown, changed: string[]): void {
    if (!Array.isArray(entry)) return
    const [sequence, key, value] = entry as unknown[]
    if (!isSequence(sequence) || sequence < this.#floor || typeof key !== 'string' || !key.startsWith(this.#prefix))
      return
    const known = this.#entries.get(key)
    if (known === undefined ? this.#entries.size >= KEYS_MAX : known.sequence >= sequence) return
    this.#entries.set(key, { sequence, value })
    changed.push(key)
  }

  #raiseFloor(floor: number, changed: string[]): void {
    if (floor <= this.#floor) return
    this.#floor = floor
    for (const [key, { sequence }] of this.#entries) {
      if (sequence < floor && this.#entries.delete(key)) changed.push(key)
    }
  }
}

function isSequence(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

/** The sequence number of all that an earlier process wrote. */
const EARLIER = -1
/** The most keys of one writer, with tombstones. Further keys are skipped. */
const KEYS_MAX = 1_000_000

import type { Replicator } from '@windrose/store'
import { levelNames } from '@windrose/store'
import { LeveledMap } from '../entries/leveled-map.ts'

/** A value with its sequence number. An entry without a value is a tombstone. */
type KeyedEntry = readonly [sequence: number, key: string, value?: unknown]

/**
 * Publishes a map that only this process writes, in levels; `KeyedReader` reads it. The part of a level is `[floor, ...entries]`.
 *
 * When most keys are tombstones, the others are written again, and `floor` becomes the first of their sequence numbers. So a reader
 * that has missed a tombstone still learns that the key is gone, however long it was away.
 */
export class KeyedWriter {
  readonly #names: readonly string[]
  readonly #replicator: Pick<Replicator, 'publishPart'>
  readonly #values = new Map<string, unknown>()
  readonly #tombstones = new Set<string>()
  /** Undefined until the first value: a fleet without sources has none of these parts. */
  #levels: LeveledMap<KeyedEntry> | undefined
  #sequence = 0

  constructor(map: string, replicator: Pick<Replicator, 'publishPart'>) {
    this.#names = levelNames(map)
    this.#replicator = replicator
  }

  /** Sets the value of a key. Does nothing if it has an equal one. */
  set(key: string, value: unknown): void {
    if (JSON.stringify(this.#values.get(key)) === JSON.stringify(value)) return
    this.#levels ??= this.#openLevels()
    this.#values.set(key, value)
    this.#tombstones.delete(key)
    this.#levels.set(key, [this.#sequence++, key, value])
  }

  delete(key: string): void {
    if (!this.#values.delete(key)) return
    this.#tombstones.add(key)
    this.#levels!.set(key, [this.#sequence++, key])
  }

  /** Publishes what has changed. */
  flush(isUrgent: boolean): void {
    if (this.#tombstones.size > Math.max(TOMBSTONES_MIN, this.#values.size)) {
      this.#tombstones.clear()
      this.#levels = this.#openLevels()
      for (const [key, value] of this.#values) this.#levels.set(key, [this.#sequence++, key, value])
    }
    this.#levels?.flush(isUrgent)
  }

  #openLevels(): LeveledMap<KeyedEntry> {
    const floor = this.#sequence
    return new LeveledMap((level, entries, isUrgent) =>
      this.#replicator.publishPart(this.#names[level]!, [floor, ...entries], isUrgent),
    )
  }
}

const TOMBSTONES_MIN = 1000

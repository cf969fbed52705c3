/**
 * Publishes a large map in a few parts, so that one change writes few octets however large the map is.
 *
 * As in a log-structured merge tree, a change goes into the smallest level, and a level that is full moves into the next, which is
 * eight times as large. So a key may stand in several levels, and a reader may get the levels at different times: every value
 * needs a version by which the reader keeps the newest.
 */
export class LeveledMap<T> {
  readonly #publish: (level: number, values: readonly T[], isUrgent: boolean) => void
  readonly #levels: Level<T>[] = LEVEL_OCTETS.map(() => ({
    entries: new Map(),
    octets: 0,
    isChanged: true,
    hasOutdated: false,
  }))

  constructor(publish: (level: number, values: readonly T[], isUrgent: boolean) => void) {
    this.#publish = publish
  }

  set(key: string, value: T): void {
    for (const level of this.#levels) level.hasOutdated = remove(level, key) || level.hasOutdated
    put(this.#levels[0]!, key, { value, octets: JSON.stringify(value).length + 1 })
  }

  /**
   * Forgets a key without telling the readers. Its values leave the stores, so this may write large levels:
   * forget many keys at a time, and seldom.
   */
  forget(key: string): void {
    for (const level of this.#levels) {
      level.isChanged = remove(level, key) || level.hasOutdated || level.isChanged
    }
  }

  /** Publishes the levels that have changed; the first call publishes all. */
  flush(isUrgent: boolean): void {
    for (const [i, level] of this.#levels.entries()) {
      if (level.octets <= LEVEL_OCTETS[i]!) continue
      for (const [key, entry] of level.entries) put(this.#levels[i + 1]!, key, entry)
      level.entries.clear()
      level.octets = 0
    }
    const changed = this.#levels
      .entries()
      .filter(([, { isChanged }]) => isChanged)
      .toArray()
    for (const [i, level] of changed) {
      level.isChanged = false
      level.hasOutdated = false
      const values = level.entries
        .values()
        .map(({ value }) => value)
        .toArray()
      // An urgent part is written at once. The others must be in that write.
      this.#publish(i, values, isUrgent && i === changed.at(-1)![0])
    }
  }
}

interface Level<T> {
  readonly entries: Map<string, Sized<T>>
  octets: number
  isChanged: boolean
  /** Whether its part in the stores has values that a smaller level has replaced. */
  hasOutdated: boolean
}

interface Sized<T> {
  readonly value: T
  readonly octets: number
}

function remove<T>(level: Level<T>, key: string): boolean {
  level.octets -= level.entries.get(key)?.octets ?? 0
  return level.entries.delete(key)
}

function put<T>(level: Level<T>, key: string, entry: Sized<T>): void {
  level.octets += entry.octets - (level.entries.get(key)?.octets ?? 0)
  level.entries.set(key, entry)
  level.isChanged = true
}

/** The size limit of each level. The last has none: the owner of the map limits its size. */
const LEVEL_OCTETS = [512, 4096, 32_768, 262_144, 2_097_152, Number.POSITIVE_INFINITY]

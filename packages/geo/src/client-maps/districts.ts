/** The most entries in all class tables of a configuration together. They then take 512 MiB. */
export const TABLE_ENTRIES_MAX: number = 2 ** 27

/**
 * Divides profiles into districts: two profiles are in one district if they have the same class in every map. With one map, the
 * districts are its classes.
 */
export class Districts {
  /** The district of each profile. */
  readonly districtOf: Int32Array
  /** By district: the one that it was split from. */
  readonly #parents: number[] = [0]
  /** By map: the classes of the districts that existed after it was added. */
  readonly #tables: Uint32Array[] = []

  constructor(profiles: number) {
    this.districtOf = new Int32Array(profiles)
  }

  get size(): number {
    return this.#parents.length
  }

  /** Splits the districts whose profiles differ in one more map. `classOf` is by profile. */
  add(classOf: Uint32Array): void {
    const { districtOf } = this
    const classes = this.#parents.map(() => -1)
    const parts = new Map<number, number>()
    for (let profile = 0; profile < districtOf.length; profile++) {
      const district = districtOf[profile]!
      const number = classOf[profile]!
      if (classes[district] === -1) classes[district] = number
      if (classes[district] === number) continue
      const key = district * 2 ** 24 + number
      if (!parts.has(key)) {
        parts.set(key, this.#parents.push(district) - 1)
        classes.push(number)
      }
      districtOf[profile] = parts.get(key)!
    }
    this.#tables.push(Uint32Array.from(classes))
  }

  /** By map: the class of each district. The tables lie in one shared buffer. */
  tables(): Uint32Array[] {
    const { size } = this
    const all = new Uint32Array(new SharedArrayBuffer(4 * size * this.#tables.length))
    return this.#tables.map((known, map) => {
      const table = all.subarray(map * size, (map + 1) * size)
      table.set(known)
      for (let district = known.length; district < size; district++) table[district] = table[this.#parents[district]!]!
      return table
    })
  }
}

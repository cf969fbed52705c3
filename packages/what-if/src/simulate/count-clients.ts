import { type Coordinates, walkTogether } from '@windrose/geo'
import { type ClientSpace, EMBEDDING, UNPLACED_REGION } from './client-space.ts'

/**
 * The units for counting clients: the prefixes that steering can tell apart in IPv4, and those that one location usually gets in
 * IPv6.
 */
export const UNIT_LENGTH = { 4: 24, 6: 48 } as const

/** The number of clients with one combination of classes, or of districts, before and after. */
export interface ClassCount {
  /** The class or district before the change; 0 if that state has no client map. */
  readonly before: number
  readonly after: number
  /** Number of /24s or /48s. A longer prefix counts as a fraction. */
  readonly units: number
}

/** The clients around one point of a country. */
export interface CountedRegion extends Coordinates {
  readonly classes: readonly ClassCount[]
}

/** The number of clients by class. */
export interface ClientCount {
  /** The clients of each country, by index into the space's countries. */
  readonly countries: readonly (readonly ClassCount[])[]
  /** The same clients by cell, as far as they have coordinates. */
  readonly regions: readonly (readonly CountedRegion[])[]
  /** Clients that no database locates. By class, only those in networks that the configuration names, such as private ones. */
  readonly named: readonly ClassCount[]
  readonly networks: NetworkCount
}

/** The clients by network, stored in columns because there are hundreds of thousands of rows. */
export interface NetworkCount {
  /** Indexes into the space's networks. A network has a row for each pair of districts. */
  readonly networks: readonly number[]
  /** Indexes into `classes`. */
  readonly pairs: readonly number[]
  readonly units: readonly number[]
  readonly classes: readonly ClassPair[]
}

interface ClassPair {
  readonly before: number
  readonly after: number
}

/** Counts the clients of a family by district, exactly, by walking the space and both maps of the world together. */
export function countClients(
  space: ClientSpace,
  before: Uint32Array | undefined,
  after: Uint32Array | undefined,
  family: 4 | 6,
): ClientCount {
  const counting = new Counting(space, family)
  walkTogether({ places: space.places, networks: space.networks, before, after }, family, counting.add)
  return counting.result()
}

class Counting {
  readonly #regions: Int32Array
  readonly #weights: Float64Array
  /** The region number for addresses without a place. */
  readonly #named: number
  readonly #pairs: ClassPairs = new ClassPairs()
  /** Units by pair and region, in rows of `#rowLength`. */
  #units: Float64Array
  readonly #rowLength: number
  /** Units by network and pair. */
  readonly #networks: GroupUnits
  readonly #cells: ClientSpace['cells']
  /** Units by cell and pair. */
  readonly #inCells: GroupUnits

  constructor({ regions, countries, cells, networks }: ClientSpace, family: 4 | 6) {
    this.#networks = new GroupUnits(networks?.list.length ?? 0)
    this.#cells = cells
    this.#inCells = new GroupUnits(cells.list.length)
    this.#regions = regions
    this.#weights = Float64Array.from({ length: 129 }, (_, length) => 2 ** (UNIT_LENGTH[family] - length))
    this.#named = countries.length
    this.#rowLength = countries.length + 1
    this.#units = new Float64Array(this.#rowLength * 64)
  }

  readonly add = (place: number, network: number, before: number, after: number, length: number): void => {
    let region = this.#regions[place]!
    if (region === EMBEDDING) return
    if (region === UNPLACED_REGION) region = this.#named
    const pair = this.#pairs.number(before, after)
    const at = pair * this.#rowLength + region
    if (at >= this.#units.length) this.#grow()
    const units = this.#weights[length]!
    this.#units[at] = this.#units[at]! + units
    if (network !== 0 && region !== this.#named) this.#networks.add(network, pair, units)
    const cell = this.#cells.ofPlace[place]!
    if (cell >= 0) this.#inCells.add(cell, pair, units)
  }

  result(): ClientCount {
    const rowOf = (region: number): ClassCount[] =>
      this.#pairs.list.flatMap(({ before, after }, pair) => {
        const units = this.#units[pair * this.#rowLength + region] ?? 0
        return units === 0 ? [] : { before, after, units }
      })
    const { groups: networks, pairs, units } = this.#networks.columns
    return {
      countries: Array.from({ length: this.#named }, (_, region) => rowOf(region)),
      regions: this.#countRegions(),
      named: rowOf(this.#named),
      networks: { networks, pairs, units, classes: this.#pairs.list },
    }
  }

  #countRegions(): CountedRegion[][] {
    const { groups, pairs, units } = this.#inCells.columns
    const classes = this.#cells.list.map((): ClassCount[] => [])
    for (const [row, cell] of groups.entries())
      classes[cell]!.push({ ...this.#pairs.list[pairs[row]!]!, units: units[row]! })
    const regions = Array.from({ length: this.#named }, (): CountedRegion[] => [])
    for (const [cell, { country, ...point }] of this.#cells.list.entries()) {
      if (classes[cell]!.length > 0) regions[country]!.push({ ...point, classes: classes[cell]! })
    }
    return regions
  }

  #grow(): void {
    const grown = new Float64Array(this.#units.length * 2)
    grown.set(this.#units)
    this.#units = grown
  }
}

/** Numbers the pairs of districts that occur. Neighbours mostly have the same pair, so the last one is cached. */
class ClassPairs {
  readonly list: ClassPair[] = []
  readonly #numbers: Map<number, number> = new Map()
  #lastKey = -1
  #last = 0

  number(before: number, after: number): number {
    const key = before * CLASSES + after
    if (key === this.#lastKey) return this.#last
    const number = this.#numbers.getOrInsertComputed(key, () => this.list.push({ before, after }) - 1)
    this.#lastKey = key
    this.#last = number
    return number
  }
}

/** The bound for the numbers of districts and of classes, which have 24 bits. */
export const CLASSES: number = 2 ** 24

/** Units by pair and group (a network or a cell). Neighbours mostly have the same ones, so the last row is cached. */
class GroupUnits {
  readonly columns = { groups: [] as number[], pairs: [] as number[], units: [] as number[] }
  readonly #count: number
  readonly #rows: Map<number, number> = new Map()
  #lastKey = -1
  #last = 0

  /** `count` is the number of groups. */
  constructor(count: number) {
    this.#count = count
  }

  add(group: number, pair: number, units: number): void {
    const key = pair * this.#count + group
    if (key !== this.#lastKey) {
      this.#lastKey = key
      this.#last = this.#rowOf(key, group, pair)
    }
    this.columns.units[this.#last]! += units
  }

  #rowOf(key: number, group: number, pair: number): number {
    const known = this.#rows.get(key)
    if (known !== undefined) return known
    const { groups, pairs, units } = this.columns
    groups.push(group)
    pairs.push(pair)
    const row = units.push(0) - 1
    this.#rows.set(key, row)
    return row
  }
}

import { Distances } from './distances.ts'
import type { Coordinates } from './great-circle.ts'

/** A site with coordinates. Sites without them are never chosen by distance. */
export interface PlacedSite extends Coordinates {
  /** Index into the configuration's sites. */
  readonly index: number
  /** -99 to 99: a positive value attracts clients, a negative one keeps them away. */
  readonly bias: number
}

/** The sites of one client map. */
export interface MeasuredSites {
  readonly sites: readonly PlacedSite[]
  /** Whether distances follow the cables. By default they are great circles. */
  readonly isAlongCables?: boolean
}

/**
 * Measures the distances to the sites of all client maps at once. A site has a column for each bias and kind of distance that
 * some map gives it. Columns are in the order of the sites' indexes.
 */
export class SiteDistances {
  /** By column: the index of its site. */
  readonly sites: readonly number[]
  readonly #columns: ReadonlyMap<string, number>
  readonly #factors: readonly number[]
  /** For each kind of distance: its columns, and their indexes among its points. A site is one point with any bias. */
  readonly #measures: readonly {
    readonly columns: number[]
    readonly points: number[]
    readonly distances: Distances
  }[]

  constructor(maps: readonly MeasuredSites[]) {
    const all = maps.flatMap(({ sites, isAlongCables = false }) => sites.map((site) => ({ site, isAlongCables })))
    const distinct = new Map(all.map((column) => [columnKey(column.site, column.isAlongCables), column]))
    const listed = [...distinct.values()].sort((a, b) => a.site.index - b.site.index)
    this.sites = listed.map(({ site }) => site.index)
    this.#columns = new Map(listed.map(({ site, isAlongCables }, column) => [columnKey(site, isAlongCables), column]))
    this.#factors = listed.map(({ site }) => biasFactor(site.bias))
    this.#measures = [false, true].flatMap((isAlongCables) => {
      const columns = listed
        .keys()
        .filter((column) => listed[column]!.isAlongCables === isAlongCables)
        .toArray()
      const keys = columns.map((column) => columnKey({ ...listed[column]!.site, bias: 0 }, isAlongCables))
      const sites = new Map(keys.map((key, i) => [key, listed[columns[i]!]!.site]))
      const distinct = [...sites.keys()]
      const points = keys.map((key) => distinct.indexOf(key))
      return columns.length === 0
        ? []
        : { columns, points, distances: new Distances([...sites.values()], isAlongCables) }
    })
  }

  columnOf(site: PlacedSite, isAlongCables = false): number {
    return this.#columns.get(columnKey(site, isAlongCables))!
  }

  /** By column: the kilometres from a point, with the bias applied. */
  from(at: Coordinates): readonly number[] {
    const row = this.#factors.slice()
    for (const { columns, points, distances } of this.#measures) {
      const km = distances.km(at)
      for (let i = 0; i < columns.length; i++) row[columns[i]!]! *= km[points[i]!]!
    }
    return row
  }
}

function columnKey({ index, latitude, longitude, bias }: PlacedSite, isAlongCables: boolean): string {
  return `${index} ${latitude} ${longitude} ${bias} ${isAlongCables}`
}

/** Sorts columns in place, the nearest first. At equal distance the lower index comes first. */
export function sortByDistance(columns: number[], km: ArrayLike<number>): number[] {
  // Most lists have a few sites, and `sort` takes ten times as long for them.
  if (columns.length > 32) return columns.sort((a, b) => km[a]! - km[b]! || a - b)
  for (let i = 1; i < columns.length; i++) {
    const column = columns[i]!
    let at = i
    for (; at > 0 && (km[column]! - km[columns[at - 1]!]! || column - columns[at - 1]!) < 0; at--) {
      columns[at] = columns[at - 1]!
    }
    columns[at] = column
  }
  return columns
}

/**
 * The factor for a distance: 1 - b/100 for a bias b of 0 or more, 1 / (1 + b/100) below 0. So +50 halves a distance and -50
 * doubles it. (Amazon Route 53 documents only the first formula, which would give 1.5 for -50.)
 */
export function biasFactor(bias: number): number {
  return bias >= 0 ? 1 - bias / 100 : 1 / (1 + bias / 100)
}

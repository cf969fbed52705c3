import type { Coordinates, PlaceMap } from '@windrose/geo'

/** The places of one country that lie in one square of a grid. Its point is their mean. */
export interface Cell extends Coordinates {
  /** An index into the countries of the client space. */
  readonly country: number
}

export interface PlaceCells {
  readonly list: readonly Cell[]
  /** By place number: an index into `list`; -1 for a place without coordinates. */
  readonly ofPlace: Int32Array
}

/** About 330 km: finer than the included database, and a few thousand cells for the largest one. */
const CELL_DEGREES = 3

/** Groups places into the cells that maps draw as regions. `countryOf` has the country of each place. */
export function placeCells({ places }: PlaceMap, countryOf: Int32Array): PlaceCells {
  const ofPlace = new Int32Array(countryOf.length).fill(-1)
  const sums = new Map<number, { index: number; country: number; north: number; east: number; count: number }>()
  for (let place = 1; place < places.size; place++) {
    if (!places.hasPoint(place)) continue
    const { latitude, longitude } = places.coordinates(place)
    const country = countryOf[place]!
    const row = Math.floor((latitude + 90) / CELL_DEGREES)
    const narrowing = Math.sin(((row + 0.5) * CELL_DEGREES * Math.PI) / 180)
    const key = (country * 360 + row) * 360 + Math.floor(((longitude + 180) * narrowing) / CELL_DEGREES)
    const sum = sums.get(key) ?? { index: sums.size, country, north: 0, east: 0, count: 0 }
    sums.set(key, sum)
    sum.north += latitude
    sum.east += longitude
    sum.count++
    ofPlace[place] = sum.index
  }
  const list = [...sums.values()].map(({ country, north, east, count }) => {
    const mean = (sum: number): number => Math.round((100 * sum) / count) / 100
    return { country, latitude: mean(north), longitude: mean(east) }
  })
  return { list, ofPlace }
}

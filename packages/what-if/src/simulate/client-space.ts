import type { AllNetworks, Coordinates, NumberedSpace, PlaceMap } from '@windrose/geo'
import { EMBEDDING_PREFIXES, type Prefix, SPECIAL_PURPOSE } from '@windrose/ip'

/** The locations of all clients in the databases. */
export interface ClientSpace {
  readonly places: NumberedSpace
  /** The region of each place: an index into `countries`, or one of the constants below. */
  readonly regions: Int32Array
  /** ISO 3166-1 alpha-2 codes. */
  readonly countries: readonly string[]
  readonly cells: PlaceCells
  /** The autonomous systems; absent if no database has AS numbers. */
  readonly networks: AllNetworks | undefined
}

/** The region of addresses that no database locates, and of all special-purpose addresses. */
export const UNPLACED_REGION: number = -1
/** The region of IPv6 addresses that contain an IPv4 address: such clients are looked up and counted as IPv4. */
export const EMBEDDING: number = -2

/** The code for places without a country in the databases. */
const NO_COUNTRY = '??'

/** Builds the client space from a place map. */
export function clientSpace(map: PlaceMap, networks: AllNetworks | undefined): ClientSpace {
  const { places } = map
  const countries: string[] = []
  const numbers = new Map<string, number>()
  const regions = new Int32Array(places.size + 1)
  regions[0] = UNPLACED_REGION
  for (let place = 1; place < places.size; place++) {
    const code = places.regions[places.region(place)]!.country || NO_COUNTRY
    const number = numbers.getOrInsertComputed(code, () => countries.push(code) - 1)
    regions[place] = number
  }
  // One more than the number of places.
  regions[places.size] = EMBEDDING
  return { places: withoutSpecial(map, places.size), regions, countries, cells: placeCells(map, regions), networks }
}

/**
 * Returns the space without places for special-purpose addresses, and with a separate place for IPv6 addresses that contain an
 * IPv4 address.
 */
export function withoutSpecial({ trie, ipv4, ipv6 }: NumberedSpace, embedding: number): NumberedSpace {
  const lay = (root: number, prefixes: readonly Prefix[], place: number): number =>
    prefixes.reduce((laid, prefix) => trie.withPrefix(laid, prefix, place), root)
  const special4 = SPECIAL_PURPOSE.filter(isIpv4)
  const special6 = SPECIAL_PURPOSE.filter((prefix) => !isIpv4(prefix))
  return { trie, ipv4: lay(ipv4, special4, 0), ipv6: lay(lay(ipv6, special6, 0), EMBEDDING_PREFIXES, embedding) }
}

function isIpv4({ address }: Prefix): boolean {
  return address.length === 4
}

/** The places of one country that lie in one square of a grid. Its point is their mean. */
interface Cell extends Coordinates {
  /** An index into the countries of the client space. */
  readonly country: number
}

interface PlaceCells {
  readonly list: readonly Cell[]
  /** By place number: an index into `list`; -1 for a place without coordinates. */
  readonly ofPlace: Int32Array
}

/** The side of a cell: about 330 km. That is finer than the included database, and gives a few thousand cells for the largest one. */
const CELL_DEGREES = 3

/** Groups places into the cells that maps draw as regions. `countryOf` has the country of each place. */
function placeCells({ places }: PlaceMap, countryOf: Int32Array): PlaceCells {
  const ofPlace = new Int32Array(countryOf.length).fill(-1)
  const sums = new Map<number, { index: number; country: number; north: number; east: number; count: number }>()
  for (let place = 1; place < places.size; place++) {
    if (!places.hasPoint(place)) continue
    const { latitude, longitude } = places.coordinates(place)
    const country = countryOf[place]!
    const row = Math.floor((latitude + 90) / CELL_DEGREES)
    const narrowing = Math.sin(((row + 0.5) * CELL_DEGREES * Math.PI) / 180)
    const key = (country * 360 + row) * 360 + Math.floor(((longitude + 180) * narrowing) / CELL_DEGREES)
    const sum = sums.getOrInsert(key, { index: sums.size, country, north: 0, east: 0, count: 0 })
    sum.north += latitude
    sum.east += longitude
    sum.count++
    ofPlace[place] = sum.index
  }
  const list = sums
    .values()
    .map(({ country, north, east, count }) => {
      const mean = (sum: number): number => Math.round((100 * sum) / count) / 100
      return { country, latitude: mean(north), longitude: mean(east) }
    })
    .toArray()
  return { list, ofPlace }
}

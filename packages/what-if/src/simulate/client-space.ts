import type { AllNetworks, NumberedSpace, PlaceMap } from '@windrose/geo'
import { EMBEDDING_PREFIXES, type Prefix, SPECIAL_PURPOSE } from '@windrose/ip'
import { type PlaceCells, placeCells } from './place-cells.ts'

/** The locations of all clients in the databases. */
export interface ClientSpace {
  readonly places: NumberedSpace
  /** By place number: an index into `countries`, or one of the constants below. */
  readonly regions: Int32Array
  /** ISO 3166-1 alpha-2 codes. */
  readonly countries: readonly string[]
  readonly cells: PlaceCells
  /** Absent if no database has AS numbers. */
  readonly networks: AllNetworks | undefined
}

/** The region of addresses that no database locates, and of all special-purpose addresses. */
export const UNPLACED: number = -1
/** The region of IPv6 addresses that contain an IPv4 address: such clients are looked up and counted as IPv4. */
export const EMBEDDING: number = -2

/** The code for places without a country in the databases. */
const NO_COUNTRY = '??'

export function clientSpace(map: PlaceMap, networks: AllNetworks | undefined): ClientSpace {
  const { places } = map
  const countries: string[] = []
  const numbers = new Map<string, number>()
  const regions = new Int32Array(places.size + 1)
  regions[0] = UNPLACED
  for (let place = 1; place < places.size; place++) {
    const code = places.regions[places.region(place)]!.country || NO_COUNTRY
    const number = numbers.get(code) ?? countries.push(code) - 1
    numbers.set(code, number)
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
  const [special4, special6] = [SPECIAL_PURPOSE.filter(isIpv4), SPECIAL_PURPOSE.filter((prefix) => !isIpv4(prefix))]
  return { trie, ipv4: lay(ipv4, special4, 0), ipv6: lay(lay(ipv6, special6, 0), EMBEDDING_PREFIXES, embedding) }
}

function isIpv4({ address }: Prefix): boolean {
  return address.length === 4
}

import { BinaryTrie } from '@windrose/ip'
import type { Coordinates } from '../distance/great-circle.ts'
import { fillGaps, halfOf } from '../overlay.ts'
import { PlaceTable } from '../places/place-table.ts'
import { composeFromTrie } from './compose-mmdb.ts'
import { MmdbData, type MmdbRecord } from './data.ts'
import type { Database } from './database.ts'
import { onceForEachRecord } from './record-numbers.ts'
import { CELL_KM, CELLS_SUFFIX } from './schema.ts'
import { SHARED_HEIGHT_MAX, walkSearchTree } from './walk-search-tree.ts'

/**
 * Reduces City databases to one small MMDB file. Each country is divided into cells of `CELL_KM`, and a network keeps only its
 * country and the point of its cell. The first database that has an address decides. `sourceType` is the database type that
 * names the vendor. The same databases always give the same octets.
 *
 * Throws an Error with a one-line message if the search tree of a file is damaged.
 */
export function reduceDatabases(databases: readonly Database[], sourceType: string): Uint8Array {
  const places = new PlaceTable()
  const cells = new Cells()
  const walked = new BinaryTrie(1 << 20)
  const rank = (cell: number): number => (cell === 0 ? 0 : 2)
  let ipv4 = 0
  let ipv6 = 0
  for (const database of databases) {
    const placeOf = places.reader(database)
    const cellOf = onceForEachRecord((record) => {
      const place = placeOf(record)
      return place === 0 ? 0 : cells.add(places.regions[places.region(place)]!.country, places.coordinates(place))
    })
    const roots = walkSearchTree(database, cellOf, walked)
    ipv4 = fillGaps(walked, ipv4, roots.ipv4, rank)
    ipv6 = fillGaps(walked, ipv6, roots.ipv6, rank)
  }
  // Clients have addresses in 2000::/3 (RFC 4291 section 2.4). The IPv4 tree goes below ::/96.
  const global = halfOf(walked, halfOf(walked, halfOf(walked, ipv6, 0), 0), 1)
  let low = ipv4
  for (let depth = 96; depth > 3; depth--) low = walked.join(low, 0)
  const whole = walked.join(walked.join(walked.join(low, coarsen(walked, cells, global, 3)), 0), 0)

  const data = new MmdbData()
  const leaves = Int32Array.from([0, ...cells.records().map((record) => data.addRecord(record) + 1)])
  const trie = new BinaryTrie(1 << 20)
  const root = copyShared(walked, whole, leaves, trie)
  const buildEpoch = Math.min(...databases.map(({ metadata }) => metadata.buildEpoch.getTime())) / 1000
  const recordSize = trie.size + data.octets().length + 16 < 2 ** 24 ? 24 : 32
  const header = { databaseType: `${sourceType}${CELLS_SUFFIX}`, buildEpoch, ipVersion: 6, recordSize } as const
  return composeFromTrie(header, { trie, root, data })
}

/** Like `copyLeaves`, but equal subtrees are written once, which more than halves the file and the time to walk it. */
function copyShared(from: BinaryTrie, root: number, leaves: Int32Array, to: BinaryTrie): number {
  const known = new Map<number, number>()
  const heights: number[] = []
  const heightOf = (reference: number): number => (reference < 0 ? heights[~reference]! : 0)
  const copy = (reference: number): number => {
    if (reference >= 0) return leaves[reference]!
    const zero = copy(from.half(reference, 0))
    const one = copy(from.half(reference, 1))
    // References lie between -2^25 and 2^25.
    const key = zero * 2 ** 26 + one
    const joined = known.get(key) ?? to.join(zero, one)
    if (joined >= 0) return joined
    heights[~joined] = 1 + Math.max(heightOf(zero), heightOf(one))
    if (heightOf(joined) <= SHARED_HEIGHT_MAX) known.set(key, joined)
    return joined
  }
  return copy(root)
}

/** IPv6 networks are told apart by cell down to the first length, and by country down to the second: fences need countries. */
const IPV6_BITS = { cell: 36, country: 48 } as const

/** Gives each prefix that is not to be divided the cell that covers most of it. */
function coarsen(trie: BinaryTrie, cells: Cells, reference: number, depth: number): number {
  if (reference >= 0) return reference
  if (depth >= IPV6_BITS.cell) {
    const shares = new Map<number, number>()
    measure(trie, reference, 1, shares)
    const countries = new Set([...shares.keys()].map((cell) => cells.country(cell)))
    if (countries.size === 1 || depth === IPV6_BITS.country) {
      return [...shares].reduce((largest, one) => (one[1] > largest[1] ? one : largest))[0]
    }
  }
  const zero = coarsen(trie, cells, trie.half(reference, 0), depth + 1)
  return trie.join(zero, coarsen(trie, cells, trie.half(reference, 1), depth + 1))
}

function measure(trie: BinaryTrie, reference: number, share: number, shares: Map<number, number>): void {
  if (reference > 0) shares.set(reference, (shares.get(reference) ?? 0) + share)
  if (reference >= 0) return
  measure(trie, trie.half(reference, 0), share / 2, shares)
  measure(trie, trie.half(reference, 1), share / 2, shares)
}

/** The cells that have records, numbered from 1. The point of a cell is the mean of its records. */
class Cells {
  readonly #numbers: Map<string, number> = new Map()
  readonly #sums: { country: string; latitude: number; longitude: number; count: number }[] = []

  /** Counts a record, and returns the number of its cell. */
  add(country: string, { latitude, longitude }: Coordinates): number {
    const row = Math.floor(latitude / CELL_DEGREES)
    const narrowing = Math.cos(((row + 0.5) * CELL_DEGREES * Math.PI) / 180)
    const key = `${country} ${row} ${Math.floor((longitude * narrowing) / CELL_DEGREES)}`
    const number = this.#numbers.get(key) ?? this.#sums.push({ country, latitude: 0, longitude: 0, count: 0 })
    this.#numbers.set(key, number)
    const sum = this.#sums[number - 1]!
    sum.latitude += latitude
    sum.longitude += longitude
    sum.count++
    return number
  }

  country(cell: number): string {
    return this.#sums[cell - 1]!.country
  }

  records(): MmdbRecord[] {
    return this.#sums.map(({ country, latitude, longitude, count }) => ({
      country_code: country,
      latitude: Math.round((latitude / count) * 100) / 100,
      longitude: Math.round((longitude / count) * 100) / 100,
    }))
  }
}

/** A degree of latitude has 111 km. */
const CELL_DEGREES = CELL_KM / 111

import { BinaryTrie } from '@windrose/ip'
import { areasNamedBy } from '../areas/named-areas.ts'
import { type Coordinates, greatCircleKm } from '../distance/great-circle.ts'
import { composeFromTrie } from '../mmdb/compose-mmdb.ts'
import { MmdbData, type MmdbRecord } from '../mmdb/data.ts'
import type { Database } from '../mmdb/database.ts'
import { memoizeRecords } from '../mmdb/record-numbers.ts'
import { CELL_KM, CELLS_SUFFIX, STATES_COUNTRY, STATES_SUFFIX } from '../mmdb/schema.ts'
import { SHARED_HEIGHT_MAX, walkSearchTree } from '../mmdb/walk-search-tree.ts'
import { halfOf, mergeTries } from '../overlay.ts'
import { findInGazetteer, gazetteer } from '../places/gazetteer.ts'
import { PlaceTable } from '../places/place-table.ts'
import type { Region } from '../places/region-table.ts'

/**
 * Reduces City databases to one small MMDB file. Each country, and each state of the US, is divided into cells of `CELL_KM`. A
 * network keeps only its country, its state and the point of its cell. The first database that has an address decides.
 * `sourceType` is the database type that names the vendor. The same databases always give the same octets.
 *
 * Throws an Error with a one-line message if the search tree of a file is damaged.
 */
export function reduceDatabases(databases: readonly Database[], sourceType: string): Uint8Array {
  const places = new PlaceTable(
    areasNamedBy(stateNames().map((name) => ({ kind: 'subdivision', country: STATES_COUNTRY, name }))),
  )
  const cells = new Cells()
  const walked = new BinaryTrie(1 << 20)
  const rank = (cell: number): number => (cell === 0 ? 0 : 2)
  let ipv4 = 0
  let ipv6 = 0
  for (const database of databases) {
    const placeOf = places.reader(database)
    const cellOf = memoizeRecords((record) => {
      const place = placeOf(record)
      return place === 0 ? 0 : cells.add(places.regions[places.region(place)]!, places.coordinates(place))
    })
    const roots = walkSearchTree(database, cellOf, walked)
    ipv4 = mergeTries(walked, ipv4, roots.ipv4, rank)
    ipv6 = mergeTries(walked, ipv6, roots.ipv6, rank)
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
  const databaseType = `${sourceType}${STATES_SUFFIX}${CELLS_SUFFIX}`
  return composeFromTrie({ databaseType, buildEpoch, ipVersion: 6, recordSize }, { trie, root, data })
}

/** The codes and the names of the states, because a source may have only one of the two. */
function stateNames(): string[] {
  return Object.entries(gazetteer()[STATES_COUNTRY]!.regions).flatMap(([code, [name]]) => [code, name])
}

/** Like `copyLeaves`, but equal subtrees are written once, which more than halves the file and the time to walk it. */
function copyShared(from: BinaryTrie, root: number, leaves: Int32Array, to: BinaryTrie): number {
  // A hash table of references with open addressing, at most 80 % full. With a Map an update would need over 600 MB.
  const known = new Int32Array(Math.ceil(from.size / 0.8))
  const heights = new Uint8Array(from.size)
  const heightOf = (reference: number): number => (reference < 0 ? heights[~reference]! : 0)
  const copy = (reference: number): number => {
    if (reference >= 0) return leaves[reference]!
    const zeroBranch = copy(from.half(reference, 0))
    const oneBranch = copy(from.half(reference, 1))
    let slot = (Math.imul(Math.imul(zeroBranch, 0x9e3779b1) ^ oneBranch, 0x85ebca6b) >>> 0) % known.length
    for (; known[slot] !== 0; slot = (slot + 1) % known.length) {
      if (to.half(known[slot]!, 0) === zeroBranch && to.half(known[slot]!, 1) === oneBranch) return known[slot]!
    }
    const joined = to.join(zeroBranch, oneBranch)
    if (joined >= 0) return joined
    heights[~joined] = 1 + Math.max(heightOf(zeroBranch), heightOf(oneBranch))
    if (heightOf(joined) <= SHARED_HEIGHT_MAX) known[slot] = joined
    return joined
  }
  return copy(root)
}

/**
 * IPv6 networks are told apart by cell down to the first length. Down to the second they are told apart by country and state, which
 * fences need, and if they are more than `FAR_KM` apart: carriers, resolvers and clouds serve a whole continent from one /36.
 */
const IPV6_BITS = { cell: 36, territory: 48 } as const
const FAR_KM = 2 * CELL_KM

/** Gives each prefix that is not to be divided its main cell. */
function coarsen(trie: BinaryTrie, cells: Cells, reference: number, depth: number): number {
  if (reference >= 0) return reference
  if (depth >= IPV6_BITS.cell) {
    const shares = new Map<number, number>()
    measure(trie, reference, 1, shares)
    const main = mainCell(shares, cells)
    if (depth === IPV6_BITS.territory || shares.keys().every((cell) => cells.standsFor(main, cell))) return main
  }
  const zero = coarsen(trie, cells, trie.half(reference, 0), depth + 1)
  return trie.join(zero, coarsen(trie, cells, trie.half(reference, 1), depth + 1))
}

/** The largest cell of the largest state of the largest country: a small country with one cell must not outvote one with many. */
function mainCell(shares: ReadonlyMap<number, number>, cells: Cells): number {
  let left = [...shares.keys()]
  for (const partOf of [(cell: number) => cells.at(cell).country, (cell: number) => cells.at(cell).state, String]) {
    const sums = new Map<string, number>()
    for (const cell of left) sums.set(partOf(cell), (sums.get(partOf(cell)) ?? 0) + shares.get(cell)!)
    const [largest] = sums.entries().reduce((best, entry) => (entry[1] > best[1] ? entry : best))
    left = left.filter((cell) => partOf(cell) === largest)
  }
  return left[0]!
}

function measure(trie: BinaryTrie, reference: number, share: number, shares: Map<number, number>): void {
  if (reference > 0) shares.set(reference, (shares.get(reference) ?? 0) + share)
  if (reference >= 0) return
  measure(trie, trie.half(reference, 0), share / 2, shares)
  measure(trie, trie.half(reference, 1), share / 2, shares)
}

/** A cell, with the sums of the coordinates of its records. */
interface Cell {
  readonly country: string
  /** The code; '' outside the US, and if the source has no state. */
  readonly state: string
  latitude: number
  longitude: number
  count: number
}

/** The cells that have records, numbered from 1. The point of a cell is the mean of its records. */
class Cells {
  readonly #numbers: Map<string, number> = new Map()
  readonly #list: Cell[] = []

  /** Counts a record, and returns the number of its cell. */
  add({ country, subdivisions: [name] }: Region, { latitude, longitude }: Coordinates): number {
    const state = name === undefined ? '' : findInGazetteer(country, name, '').regionCode!
    const row = Math.floor(latitude / CELL_DEGREES)
    const narrowing = Math.cos(((row + 0.5) * CELL_DEGREES * Math.PI) / 180)
    const key = `${country} ${state} ${row} ${Math.floor((longitude * narrowing) / CELL_DEGREES)}`
    const number = this.#numbers.getOrInsertComputed(key, () =>
      this.#list.push({ country, state, latitude: 0, longitude: 0, count: 0 }),
    )
    const cell = this.at(number)
    cell.latitude += latitude
    cell.longitude += longitude
    cell.count++
    return number
  }

  at(number: number): Cell {
    return this.#list[number - 1]!
  }

  /** Whether the networks of the `other` cell may be given the `main` one. */
  standsFor(main: number, other: number): boolean {
    const a = this.at(main)
    const b = this.at(other)
    return a.country === b.country && a.state === b.state && greatCircleKm(pointOf(a), pointOf(b)) <= FAR_KM
  }

  records(): MmdbRecord[] {
    return this.#list.map((cell) => {
      const { country, state } = cell
      const names = state === '' ? {} : { region_code: state, region: findInGazetteer(country, state, '').regionName! }
      return { country_code: country, ...names, ...pointOf(cell) }
    })
  }
}

function pointOf({ latitude, longitude, count }: Cell): Coordinates {
  return {
    latitude: Math.round((latitude / count) * 100) / 100,
    longitude: Math.round((longitude / count) * 100) / 100,
  }
}

/** The side of a cell in degrees. A degree of latitude has 111 km. */
const CELL_DEGREES = CELL_KM / 111

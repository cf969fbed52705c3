import { mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import {
  composeMmdb,
  defaultDatabase,
  type MmdbContent,
  type MmdbRecord,
  mapPlaces,
  openDatabase,
  type PlaceMap,
} from '@windrose/geo'
import type { Prefix } from '@windrose/ip'

/**
 * Converts windrose's default database to the schema that the other servers read: nested, with `country.iso_code` and
 * `location`. All servers get the same prefixes and coordinates, so the nearest site is the same for all. Returns the first 32
 * bits of the requested number of IPv6 blocks in the database.
 */
export function writeCountryDatabase(file: string, blocks: number): number[] {
  const database = openDatabase(defaultDatabase())
  if ('problem' in database) throw new Error(database.problem)
  const placeMap = mapPlaces([database])
  const records = recordsOf(placeMap)
  const entries: MmdbContent['entries'][number][] = []
  for (const [root, octets] of [
    [placeMap.ipv4, 4],
    [placeMap.ipv6, 16],
  ] as const) {
    collect(placeMap, root, { address: new Uint8Array(octets), length: 0 }, (prefix, place) => {
      const record = records[place]
      if (record !== undefined) entries.push({ prefix, record })
    })
  }
  mkdirSync(dirname(file), { recursive: true })
  const octets = composeMmdb({
    databaseType: 'Bench-City',
    buildEpoch: database.metadata.buildEpoch.getTime() / 1000,
    ipVersion: 6,
    recordSize: 28,
    entries,
  })
  writeFileSync(`${file}.part`, octets)
  renameSync(`${file}.part`, file)
  return sampleBlocks(entries, blocks)
}

/** An even selection from all blocks of a /32 or more, because clients are where addresses are allocated. */
function sampleBlocks(entries: MmdbContent['entries'], count: number): number[] {
  const known = entries.filter(({ prefix }) => prefix.address.length === 16 && prefix.length <= 32)
  const step = Math.max(1, known.length / count)
  return Array.from({ length: Math.min(count, known.length) }, (_, i) => {
    const { address } = known[Math.floor(i * step)]!.prefix
    return new DataView(address.buffer, address.byteOffset).getUint32(0)
  })
}

/** The record of each location, by number. */
function recordsOf({ places }: PlaceMap): (MmdbRecord | undefined)[] {
  return Array.from({ length: places.size }, (_, place) => {
    if (place === 0) return undefined
    const { country } = places.regions[places.region(place)]!
    return { country: { iso_code: country }, location: { ...places.coordinates(place) } }
  })
}

/** Calls `found` with each prefix of the trie below `reference`, in the order of addresses. */
function collect(
  placeMap: PlaceMap,
  reference: number,
  prefix: Prefix,
  found: (prefix: Prefix, place: number) => void,
): void {
  if (reference >= 0) {
    found(prefix, reference)
    return
  }
  const length = prefix.length + 1
  const first = prefix.address.slice()
  first[prefix.length >> 3]! |= 0x80 >> (prefix.length & 7)
  collect(placeMap, placeMap.trie.half(reference, 0), { address: prefix.address, length }, found)
  collect(placeMap, placeMap.trie.half(reference, 1), { address: first, length }, found)
}

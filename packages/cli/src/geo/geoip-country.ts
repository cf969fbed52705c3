import { composeFromTrie, MmdbData } from '@windrose/geo'
import { BinaryTrie } from '@windrose/ip'

/**
 * Converts MaxMind's country data in the format of the npm package geoip-country to an MMDB. Undefined if the files are from
 * another package.
 *
 * The files are sorted lists of ranges: first and last address, then the two letters of the country. IPv6 addresses are shortened
 * to their upper 64 bits.
 */
export function composeGeoipCountry(files: ReadonlyMap<string, Buffer>, version: string): Uint8Array | undefined {
  const ipv4 = files.get('package/data/geoip-country.dat')
  const ipv6 = files.get('package/data/geoip-country6.dat')
  if (ipv4 === undefined || ipv6 === undefined) return undefined
  const trie = new BinaryTrie()
  const data = new MmdbData()
  const leaves = new Map<string, number>()
  const leafOf = (code: string): number => {
    return leaves.getOrInsertComputed(code, () => data.addRecord({ country: { iso_code: code } }) + 1)
  }
  const root4 = addRanges(trie, ipv4, 4, leafOf)
  const root6 = addRanges(trie, ipv6, 8, leafOf)
  const root = trie.withPrefix(root6, { address: new Uint8Array(16), length: 96 }, root4)
  // The version ends in the time of the build: 5.0.202609260156.
  const [, year, month, day] = /(\d{4})(\d\d)(\d\d)\d{4}$/.exec(version) ?? []
  const buildEpoch = Date.UTC(Number(year), Number(month) - 1, Number(day)) / 1000
  const header = { databaseType: 'GeoLite2-Country', buildEpoch, ipVersion: 6, recordSize: 28 } as const
  return composeFromTrie(header, { trie, root, data })
}

/** Returns the root. It makes each node once: adding a million prefixes one by one would leave a gigabyte of old paths. */
function addRanges(trie: BinaryTrie, octets: Buffer, size: 4 | 8, leafOf: (code: string) => number): number {
  const read = (at: number): bigint => (size === 4 ? BigInt(octets.readUInt32BE(at)) : octets.readBigUInt64BE(at))
  const length = 2 * size + 2
  let at = 0
  const add = (first: bigint, last: bigint): number => {
    while (at + length <= octets.length && read(at + size) < first) at += length
    if (at + length > octets.length || read(at) > last) return 0
    if (read(at) <= first && read(at + size) >= last)
      return leafOf(octets.toString('latin1', at + 2 * size, at + length))
    const middle = (first + last) >> 1n
    return trie.join(add(first, middle), add(middle + 1n, last))
  }
  return add(0n, (1n << BigInt(8 * size)) - 1n)
}

import type { Address } from '@windrose/ip'
import type { Database } from '../mmdb/database.ts'
import { ipv4Start, readRecord } from '../mmdb/search-tree.ts'
import { locate, unwrapAddress } from './locate.ts'

/** Bounds the memory: a few megabytes. */
const RECORDS_MAX = 50_000

/** Returns a function that finds the country of an address. It decodes each record once: that costs far more than finding it. */
export function countryFinder(database: Database): (client: Address) => string | undefined {
  const { tree } = database
  const ipv4 = ipv4Start(tree)
  const countries = new Map<number, string | undefined>()
  return (client) => {
    const address = unwrapAddress(client)
    if (address.length === 16 && tree.ipVersion === 4) return undefined
    let record = address.length === 4 ? ipv4 : 0
    for (let bit = 0; bit < address.length * 8 && record < tree.nodeCount; bit++) {
      record = readRecord(tree, record, (address[bit >> 3]! >> (7 - (bit & 7))) & 1)
    }
    if (record <= tree.nodeCount) return undefined
    if (!countries.has(record)) {
      if (countries.size === RECORDS_MAX) countries.clear()
      countries.set(record, locate([database], address)[0]?.place.country)
    }
    return countries.get(record)
  }
}

import { type Address, embeddedIpv4, formatAddress, formatPrefix, maskAddress } from '@windrose/ip'
import type { Database } from '../mmdb/database.ts'
import { type Place, readPlace } from './place.ts'

/** What one database has for an address, to be shown to people. */
export interface Located {
  readonly database: string
  /** The prefix of the record. A client map does not distinguish clients inside a /24 or /56. */
  readonly prefix: string
  readonly place: Place
}

/**
 * Looks up an address in each database, in order, and leaves out databases without a record for it. An IPv6 address that contains
 * an IPv4 address is looked up by that one, as in queries. Not for the query path: it allocates.
 */
export function locate(databases: readonly Database[], client: Address): Located[] {
  const address = unwrapAddress(client)
  return databases.flatMap((database) => {
    // For an IPv6 address, the library would look up its first 32 bits in an IPv4 tree.
    if (address.length === 16 && database.tree.ipVersion === 4) return []
    const [record, length] = database.reader.getWithPrefixLength(formatAddress(address))
    if (record === null) return []
    const prefix = formatPrefix({ address: maskAddress(address, length), length })
    return [{ database: database.path, prefix, place: readPlace(database.schema, record) }]
  })
}

/** The address by which a client is looked up: the IPv4 address inside an IPv6 address, if there is one. */
export function unwrapAddress(client: Address): Address {
  const ipv4 = new Uint8Array(4)
  return client.length === 16 && embeddedIpv4(client, 0, ipv4) > 0 ? ipv4 : client
}

import { Rclass, Rtype } from '@windrose/dns'
import type { Endpoint } from '@windrose/steering'

/**
 * Composes a variant's records: addresses, or one CNAME (also used for an alias). The owner is a pointer to the question (RFC
 * 1035 4.1.4), so the result can be copied for any name. Writes `recordsLength` octets, and returns their end.
 */
export function composeRecords(endpoints: readonly Endpoint[], ttl: number, octets: Uint8Array, start: number): number {
  let at = start
  for (const endpoint of endpoints) {
    const length = endpoint.target.length
    octets[at] = 0xc0
    octets[at + 1] = 12
    octets[at + 2] = 0
    octets[at + 3] = RTYPES[endpoint.kind]
    octets[at + 4] = 0
    octets[at + 5] = Rclass.IN
    octets[at + 6] = ttl >>> 24
    octets[at + 7] = ttl >>> 16
    octets[at + 8] = ttl >>> 8
    octets[at + 9] = ttl
    // At most 255: the longest rdata is a name.
    octets[at + 10] = 0
    octets[at + 11] = length
    octets.set(endpoint.target, at + RECORD_FIXED)
    at += RECORD_FIXED + length
  }
  return at
}

/** Octets of the records of these endpoints. */
export function recordsLength(endpoints: readonly Endpoint[]): number {
  let length = 0
  for (const endpoint of endpoints) length += RECORD_FIXED + endpoint.target.length
  return length
}

const RTYPES: Readonly<Record<Endpoint['kind'], number>> = { ipv4: Rtype.A, ipv6: Rtype.AAAA, name: Rtype.CNAME }

/** The octets of a record before its rdata: pointer, type, class, TTL and length. */
export const RECORD_FIXED: number = 12

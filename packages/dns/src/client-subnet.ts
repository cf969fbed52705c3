/**
 * The EDNS client subnet option, RFC 7871 section 6. `address` has exactly the octets that the source prefix length needs, as
 * sent. Family 1 is IPv4, 2 is IPv6.
 */
export interface ClientSubnet {
  readonly family: number
  readonly sourceLength: number
  readonly scopeLength: number
  readonly address: Uint8Array
}

/**
 * Parses the data of the option; undefined if it is malformed: an unknown family, a length beyond the family's, a wrong number of
 * address octets, or a bit set beyond the source length (RFC 7871 section 6 requires refusing those). Family 0 is accepted if
 * both lengths are 0: some resolvers send "no subnet" in this way. The caller must refuse a scope in a query.
 */
export function parseClientSubnet(data: Uint8Array): ClientSubnet | undefined {
  if (data.length < HEADER_OCTETS) return undefined
  const family = (data[0]! << 8) | data[1]!
  const sourceLength = data[2]!
  const scopeLength = data[3]!
  const bits = addressBits(family)
  if (bits < 0 || sourceLength > bits || scopeLength > bits) return undefined
  if (data.length !== HEADER_OCTETS + ((sourceLength + 7) >> 3)) return undefined
  const beyond = sourceLength & 7
  if (beyond !== 0 && (data[data.length - 1]! & (0xff >> beyond)) !== 0) return undefined
  return { family, sourceLength, scopeLength, address: data.slice(HEADER_OCTETS) }
}

/** Composes the option's data; address bits beyond the source length are left out or cleared. */
export function composeClientSubnet(subnet: ClientSubnet): Uint8Array {
  const octets = (subnet.sourceLength + 7) >> 3
  const data = new Uint8Array(HEADER_OCTETS + octets)
  data[0] = subnet.family >> 8
  data[1] = subnet.family
  data[2] = subnet.sourceLength
  data[3] = subnet.scopeLength
  data.set(subnet.address.subarray(0, octets), HEADER_OCTETS)
  const beyond = subnet.sourceLength & 7
  if (beyond !== 0) data[data.length - 1]! &= 0xff00 >> beyond
  return data
}

/** The octets before the address: two for the family, and one each for the source and scope prefix lengths. */
const HEADER_OCTETS = 4

/** Length of an address by IANA address family number; family 0 has no address. */
function addressBits(family: number): number {
  if (family === 1) return 32
  if (family === 2) return 128
  return family === 0 ? 0 : -1
}

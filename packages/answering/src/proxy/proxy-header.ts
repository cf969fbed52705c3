import type { Exchange } from '@windrose/nameserver'

/** Results of `readProxyHeader` that are not a length. */
export const HeaderFault = {
  /** The octets may be the start of a header. */
  incomplete: 0,
  /** The octets do not start with the signature of version 2. */
  missing: -1,
  /** The header is malformed or too long, or its client has no IP address. */
  invalid: -2,
} as const

/** Maximum size of a header with its TLVs. Twice what dnsdist accepts by default. */
export const PROXY_HEADER_OCTETS_MAX = 1024

/**
 * Reads a header of the PROXY protocol, version 2 (section 2.2 of HAProxy's proxy-protocol.txt), from the first `length` octets.
 * Returns its size, or a HeaderFault. Allocates nothing.
 *
 * `exchange` describes the proxy before, and the proxy's client afterwards. It does not change after a fault, or for the command
 * LOCAL, with which a proxy asks for itself. TLVs are skipped.
 */
export function readProxyHeader(octets: DataView, length: number, exchange: Exchange): number {
  for (let i = 0; i < SIGNATURE.length && i < length; i++) {
    if (octets.getUint8(i) !== SIGNATURE[i]) return HeaderFault.missing
  }
  if (length < FIXED_OCTETS) return HeaderFault.incomplete
  const command = octets.getUint8(12)
  const size = FIXED_OCTETS + octets.getUint16(14)
  if ((command !== LOCAL && command !== PROXY) || size > PROXY_HEADER_OCTETS_MAX) return HeaderFault.invalid
  if (length < size) return HeaderFault.incomplete
  return command === LOCAL || takeClient(octets, size, exchange) ? size : HeaderFault.invalid
}

/**
 * Takes the client's address from a header. Returns false unless the client used TCP or UDP over IP. The specification also allows to take
 * the proxy for such a client, but that would give a stranger the proxy's rights.
 */
function takeClient(octets: DataView, size: number, exchange: Exchange): boolean {
  const family = octets.getUint8(13) >> 4
  const protocol = octets.getUint8(13) & 0xf
  if ((family !== INET && family !== INET6) || (protocol !== STREAM && protocol !== DGRAM)) return false
  if (size < FIXED_OCTETS + (family === INET ? INET_OCTETS : INET6_OCTETS)) return false
  if (family === INET) exchange.takeSource(octets, FIXED_OCTETS, 4)
  else if (isMapped(octets, FIXED_OCTETS)) exchange.takeSource(octets, FIXED_OCTETS + 12, 4)
  else exchange.takeSource(octets, FIXED_OCTETS, 6)
  exchange.isConnected = protocol === STREAM
  // A response must fit both on its way to the proxy and on its way from there.
  exchange.tcp &&= exchange.isConnected
  return true
}

/** Whether an address is IPv4-mapped. A proxy with one socket for both families names IPv4 clients in ::ffff:0:0/96 (RFC 4291 2.5.5.2). */
function isMapped(octets: DataView, start: number): boolean {
  return octets.getInt32(start) === 0 && octets.getInt32(start + 4) === 0 && octets.getInt32(start + 8) === 0xffff
}

const SIGNATURE = Uint8Array.of(0x0d, 0x0a, 0x0d, 0x0a, 0x00, 0x0d, 0x0a, 0x51, 0x55, 0x49, 0x54, 0x0a)
/** The octets of the fixed part: the signature, version and command, family and protocol, and the length of the rest. */
const FIXED_OCTETS = 16
/** The commands, with the version in the upper four bits. */
const LOCAL = 0x20
const PROXY = 0x21
const INET = 1
const INET6 = 2
const STREAM = 1
const DGRAM = 2
/** The octets of two IPv4 addresses and two ports. The client's address is first. */
const INET_OCTETS = 12
const INET6_OCTETS = 36

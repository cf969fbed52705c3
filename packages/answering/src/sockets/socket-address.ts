import { formatAddress } from '@windrose/ip'
import { AF_INET, AF_INET6 } from './linux.ts'

/** The size of struct sockaddr_in6, which is larger than that for IPv4. */
export const SOCKADDR_OCTETS = 28
const SOCKADDR_IN_OCTETS = 16

/** Writes an address and port as a sockaddr. The family is in host order (little-endian), the port in network order. */
export function composeSockaddr(address: Uint8Array, port: number, out: Uint8Array): number {
  out.fill(0, 0, SOCKADDR_OCTETS)
  const isIpv4 = address.length === 4
  out[0] = isIpv4 ? AF_INET : AF_INET6
  out[2] = port >>> 8
  out[3] = port
  out.set(address, isIpv4 ? 4 : 8)
  return isIpv4 ? SOCKADDR_IN_OCTETS : SOCKADDR_OCTETS
}

/** Reads an address and port from a sockaddr; undefined for other address families. */
export function readSockaddr(octets: Uint8Array): { address: string; family: 4 | 6; port: number } | undefined {
  const family = octets[0] === AF_INET ? 4 : octets[0] === AF_INET6 ? 6 : undefined
  if (family === undefined) return undefined
  const address = formatAddress(family === 4 ? octets.slice(4, 8) : octets.slice(8, 24))
  return { address, family, port: (octets[2]! << 8) | octets[3]! }
}

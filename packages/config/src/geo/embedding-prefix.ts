import { containsAddress, EMBEDDING_PREFIXES, embeddedIpv4, formatPrefix, maskAddress, type Prefix } from '@windrose/ip'

/** The problem with an IPv6 prefix whose addresses contain IPv4 addresses; undefined for any other prefix. */
export function embeddingProblem({ address, length }: Prefix): { message: string; hint: string } | undefined {
  const around = EMBEDDING_PREFIXES.find((prefix) => prefix.length <= length && containsAddress(prefix, address))
  if (around === undefined) return undefined
  const octets = new Uint8Array(4)
  const bits = Math.max(0, length - embeddedIpv4(address, 0, octets))
  return {
    message: `matches no client: an address of ${formatPrefix(around)} is looked up as the IPv4 address that it carries`,
    hint: `write ${formatPrefix({ address: maskAddress(octets, bits), length: bits })}`,
  }
}

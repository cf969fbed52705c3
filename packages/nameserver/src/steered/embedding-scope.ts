/**
 * The shortest scope, at least `scope`, for which the prefix of this IPv6 address contains no address with an embedded IPv4
 * address. Those clients are looked up by their IPv4 address, so they may need another answer. The address itself must have no
 * embedded IPv4 address. The prefixes are those of `embeddedIpv4`.
 */
export function scopeOutsideEmbeddings(octets: Uint8Array, scope: number): number {
  // Almost all addresses differ from those prefixes in their first 16 bits.
  if (scope >= 16 && !mayEmbed((octets[0]! << 8) | octets[1]!)) return scope
  const first = word(octets, 0)
  let least = scope
  least = Math.max(least, 1 + Math.clz32(first ^ SIX_TO_FOUR))
  least = Math.max(least, 1 + Math.clz32(first ^ TEREDO))
  least = Math.max(least, 1 + (first === NAT64 ? 32 + sharedTail(octets, 0) : Math.clz32(first ^ NAT64)))
  return Math.max(least, 1 + (first === 0 ? 32 + sharedTail(octets, MAPPED_THIRD) : Math.clz32(first)))
}

/** Number of leading bits of the second and third word that match a 96-bit prefix whose second word is 0. */
function sharedTail(octets: Uint8Array, third: number): number {
  const second = word(octets, 4)
  return second === 0 ? 32 + Math.clz32(word(octets, 8) ^ third) : Math.clz32(second)
}

function word(octets: Uint8Array, at: number): number {
  return (octets[at]! << 24) | (octets[at + 1]! << 16) | (octets[at + 2]! << 8) | octets[at + 3]!
}

/** First words: 2002::/16, 2001::/32, 64:ff9b::/96. */
const SIX_TO_FOUR = 0x20020000
const TEREDO = 0x20010000
const NAT64 = 0x0064ff9b
/** Third word of ::ffff:0:0/96. */
const MAPPED_THIRD = 0x0000ffff

/** Whether these 16 bits start a prefix of addresses with embedded IPv4 addresses. */
function mayEmbed(half: number): boolean {
  return half === SIX_TO_FOUR >>> 16 || half === TEREDO >>> 16 || half === NAT64 >>> 16 || half === 0
}

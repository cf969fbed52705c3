/**
 * The case-insensitive hash of a name in wire format, or of its first labels: `length` octets from `start` on. Reads four
 * octets at a time and nothing outside the name; if the length is not a multiple of four, the last two reads overlap.
 *
 * Setting bit 5 of each octet makes upper and lower case equal (RFC 4343). Some other octets become equal as well, which does no
 * harm: names are compared after the look-up. The mixing is that of MurmurHash2, for 32-bit words.
 */
export function hashName(octets: DataView, start: number, length: number): number {
  if (length < 4) return hashShortName(octets, start, length)
  let hash = length
  const last = start + length - 4
  for (let at = start; at < last; at += 4) hash = mix(hash, octets.getInt32(at, true))
  hash = mix(hash, octets.getInt32(last, true))
  return hash ^ (hash >>> 13)
}

/** The root, and single labels of one or two letters. */
function hashShortName(octets: DataView, start: number, length: number): number {
  let hash = length
  for (let i = 0; i < length; i++) hash = mix(hash, octets.getUint8(start + i))
  return hash ^ (hash >>> 13)
}

function mix(hash: number, word: number): number {
  const folded = Math.imul(word | BOTH_CASES, MULTIPLIER)
  return Math.imul(hash, MULTIPLIER) ^ folded ^ (folded >>> 24)
}

const BOTH_CASES = 0x20202020
const MULTIPLIER = 0x5bd1e995

/** The slot at which the search for a hash starts. */
export function homeSlot(hash: number, mask: number): number {
  return (hash ^ (hash >>> 16)) & mask
}

/** The number of slots for a hash table with open addressing: a power of two that leaves at least half of them empty. */
export function slotsFor(entries: number): number {
  let slots = 2
  while (slots < 2 * entries) slots *= 2
  return slots
}

/** Converts four octets to ASCII lower case (RFC 4343): sets bit 5 of each octet that is a letter from A to Z. */
export function foldWord(word: number): number {
  const low = word & 0x7f7f7f7f
  // Each addition sets bit 7 of an octet from a certain letter on: from A, and from the first character after Z. Nothing carries
  // over into the next octet.
  const fromA = (low + 0x3f3f3f3f) | 0
  const behindZ = (low + 0x25252525) | 0
  return word | (((fromA ^ behindZ) & ~word & 0x80808080) >>> 2)
}

/** Reads hexadecimal digits, two for each octet; undefined for any other text. */
export function readHex(text: string): Uint8Array | undefined {
  if (text.length % 2 !== 0 || !/^[0-9A-Fa-f]*$/.test(text)) return undefined
  return Uint8Array.fromHex(text)
}

/** Formats octets as upper-case hexadecimal digits. */
export function formatHex(octets: Uint8Array): string {
  return octets.toHex().toUpperCase()
}

/** Reads base 64 with its padding (RFC 4648 section 4); undefined for any other text. */
export function readBase64(text: string): Uint8Array | undefined {
  if (text.length % 4 !== 0 || !/^[0-9A-Za-z+/]*={0,2}$/.test(text)) return undefined
  const octets = Uint8Array.fromBase64(text)
  // Unused bits in the last digit must be zero, otherwise two texts would stand for the same octets.
  return octets.toBase64() === text ? octets : undefined
}

/** Reads base 32 with the extended hexadecimal alphabet and without padding (RFC 4648 section 7, RFC 5155 3.3). */
export function readBase32Hex(text: string): Uint8Array | undefined {
  if (!/^[0-9A-Va-v]+$/.test(text)) return undefined
  const octets = new Uint8Array((text.length * 5) >> 3)
  let bits = 0
  let count = 0
  let at = 0
  for (const digit of text) {
    bits = ((bits << 5) | Number.parseInt(digit, 32)) & 0xfff
    count += 5
    if (count >= 8) {
      count -= 8
      octets[at++] = bits >> count
    }
  }
  return formatBase32Hex(octets) === text.toUpperCase() ? octets : undefined
}

/** Formats octets in base 32 with the extended hexadecimal alphabet, without padding. */
export function formatBase32Hex(octets: Uint8Array): string {
  let text = ''
  for (let bit = 0; bit < octets.length * 8; bit += 5) {
    const pair = (octets[bit >> 3]! << 8) | (octets[(bit >> 3) + 1] ?? 0)
    text += ((pair >> (11 - (bit & 7))) & 31).toString(32).toUpperCase()
  }
  return text
}

/** Character-strings as the rdata of a TXT record (RFC 1035 3.3.14); each is cut at 255 octets. */
export function textRdata(strings: readonly Uint8Array[]): Uint8Array {
  const cut = strings.map((string) => string.subarray(0, 255))
  const rdata = new Uint8Array(cut.reduce((sum, string) => sum + 1 + string.length, 0))
  let at = 0
  for (const string of cut) {
    rdata[at] = string.length
    rdata.set(string, at + 1)
    at += 1 + string.length
  }
  return rdata
}

/** ASCII text as octets, with "?" for other characters. The path packages have no TextEncoder. */
export function asciiOctets(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => (character < '\x80' ? character.charCodeAt(0) : 0x3f))
}

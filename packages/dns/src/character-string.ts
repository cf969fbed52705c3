/**
 * The octets of a word (RFC 1035 section 5.1): `\DDD` is any octet, `\X` the character itself, and a character outside ASCII its
 * UTF-8 octets, as in the file. U+DC80 to U+DCFF are the octets 128 to 255. Returns a string if the word is invalid: the problem.
 */
export function readOctets(text: string): number[] | string {
  const octets: number[] = []
  for (let at = 0; at < text.length;) {
    const code = text.codePointAt(at)!
    const length = code > 0xffff ? 2 : 1
    if (code !== BACKSLASH) {
      pushUtf8(octets, code)
      at += length
      continue
    }
    const digits = text.slice(at + 1, at + 4)
    if (/^[0-9]{3}$/.test(digits) && Number(digits) <= 255) {
      octets.push(Number(digits))
      at += 4
    } else if (/^[0-9]/.test(digits)) {
      return `\\${digits} is not an octet: expected three digits, at most 255`
    } else {
      const next = text.codePointAt(at + 1)
      if (next === undefined) return 'it ends in the middle of an escape'
      pushUtf8(octets, next)
      at += next > 0xffff ? 3 : 2
    }
  }
  return octets
}

/** Formats octets in quotes; octets other than printable ASCII become `\DDD`. */
export function formatQuoted(octets: Uint8Array): string {
  let text = '"'
  for (const octet of octets) {
    if (octet < 0x20 || octet > 0x7e) text += `\\${octet.toString().padStart(3, '0')}`
    else if (octet === QUOTE || octet === BACKSLASH) text += `\\${String.fromCharCode(octet)}`
    else text += String.fromCharCode(octet)
  }
  return `${text}"`
}

const BACKSLASH = 0x5c
const QUOTE = 0x22

function pushUtf8(octets: number[], code: number): void {
  if (code < 0x80) octets.push(code)
  // This stands for an octet in a file that is not UTF-8.
  else if (code >= 0xdc80 && code <= 0xdcff) octets.push(code & 0xff)
  else if (code < 0x800) octets.push(0xc0 | (code >> 6), 0x80 | (code & 0x3f))
  else if (code < 0x10000) octets.push(0xe0 | (code >> 12), 0x80 | ((code >> 6) & 0x3f), 0x80 | (code & 0x3f))
  else {
    octets.push(0xf0 | (code >> 18), 0x80 | ((code >> 12) & 0x3f), 0x80 | ((code >> 6) & 0x3f), 0x80 | (code & 0x3f))
  }
}

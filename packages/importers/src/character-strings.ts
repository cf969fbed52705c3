/** Splits a string of a master file, without its quotes, that has more than 255 octets. A shorter one is returned as it is. */
export function splitString(text: string): string {
  const octets = (text.match(/\\\d{3}|\\?[\s\S]/gu) ?? []).flatMap((unit) =>
    /^[\0-\x7f]+$/.test(unit) ? unit : [...Buffer.from(unit.replace('\\', ''))].map(formatOctet),
  )
  return octets.length <= STRING_MAX ? text : formatStrings(octets)
}

/** Formats any text as quoted strings of a master file. */
export function quoteStrings(text: string): string {
  return formatStrings([...Buffer.from(text)].map(formatOctet))
}

/** Formats one octet for a quoted string of a master file, with an escape where needed. */
export function formatOctet(octet: number): string {
  if (octet < 0x20 || octet > 0x7e) return `\\${String(octet).padStart(3, '0')}`
  return String.fromCharCode(octet).replace(/["\\]/, '\\$&')
}

function formatStrings(octets: readonly string[]): string {
  const length = Math.max(1, Math.ceil(octets.length / STRING_MAX))
  return Array.from({ length }, (_, i) => `"${octets.slice(i * STRING_MAX, (i + 1) * STRING_MAX).join('')}"`).join(' ')
}

/** The most octets in one string of a record (RFC 1035 section 3.3). */
const STRING_MAX = 255

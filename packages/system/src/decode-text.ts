import { isUtf8 } from 'node:buffer'
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js'

/**
 * The text of a file in UTF-8, or in UTF-16 with its mark ("decode" of the WHATWG Encoding Standard), with LF as its line ends.
 * Other octets become U+FFFD. Only the reader of a format knows its comments, so it refuses them with `findUnreadable`.
 */
export function decodeText(octets: Uint8Array): string {
  return withLineFeeds(legacyHookDecode(octets as Uint8Array<ArrayBuffer>))
}

/**
 * Like `decodeText`, for a master file, whose octets are served as they are, as in BIND. In a file that is not Unicode, U+DC80 to
 * U+DCFF stand for the octets 128 to 255.
 */
export function decodeKeepingOctets(octets: Uint8Array): string {
  if (isUtf8(octets) || isUtf16(octets)) return decodeText(octets)
  return withLineFeeds(escapeOctets(octets.subarray(getBOMEncoding(octets) === null ? 0 : 3)))
}

/** One character for each octet: ASCII, or U+DC80 to U+DCFF. */
export function escapeOctets({ buffer, byteOffset, length }: Uint8Array): string {
  return Buffer.from(buffer, byteOffset, length)
    .toString('latin1')
    .replace(/[\x80-\xff]/g, (character) => String.fromCharCode(0xdc00 + character.charCodeAt(0)))
}

/** Whether the octets begin with a byte order mark of UTF-16. */
export function isUtf16(octets: Uint8Array): boolean {
  return getBOMEncoding(octets)?.startsWith('utf-16') === true
}

/** CR CR LF is what a second conversion to CRLF leaves. */
function withLineFeeds(text: string): string {
  return text.includes('\r') ? text.replace(/\r\r\n|\r\n?/g, '\n') : text
}

/** Counts lines without making them, so that a file past its limit is refused at once. */
export function hasMoreLines(text: string, max: number): boolean {
  let start = 0
  for (let line = 0; line < max && start < text.length; line++) start = text.indexOf('\n', start) + 1 || text.length
  return start < text.length
}

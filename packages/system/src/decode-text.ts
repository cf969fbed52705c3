import { isUtf8 } from 'node:buffer'

/** The encodings in which editors, spreadsheets and PowerShell save text. */
export type TextEncoding = 'utf-8' | 'utf-16le' | 'utf-16be'

/** Recognises UTF-16 by its mark, or without one by the zero octet of its first two characters. */
export function encodingOf([a, b, c, d]: Uint8Array): TextEncoding {
  if ((a === 0xff && b === 0xfe) || (a !== 0 && b === 0 && c !== 0 && d === 0)) return 'utf-16le'
  if ((a === 0xfe && b === 0xff) || (a === 0 && b !== 0 && c === 0 && d !== 0)) return 'utf-16be'
  return 'utf-8'
}

/**
 * The text of a file, however it was saved: without a byte order mark, and with LF for CRLF and CR. Octets that are not UTF-8 are
 * read by `other`, by default as Windows-1252.
 */
export function decodeText(octets: Uint8Array, other: (octets: Uint8Array) => string = readWindows1252): string {
  const encoding = encodingOf(octets)
  const text = encoding !== 'utf-8' || isUtf8(octets) ? new TextDecoder(encoding).decode(octets) : other(octets)
  return text.includes('\r') ? text.replace(/\r\r\n|\r\n?/g, '\n') : text
}

function readWindows1252(octets: Uint8Array): string {
  // Without `stream`, some versions of Node read Latin-1.
  return new TextDecoder('windows-1252').decode(octets, { stream: true })
}

/**
 * Text that was copied from a web page or a word processor has spaces that only look like spaces, and files that were joined have
 * a mark in the middle. Text in double quotes stays as it is.
 */
export function plainSpaces(text: string): string {
  if (!/[\u00a0\u2002-\u200b\u202f\ufeff]/.test(text)) return text
  return text.replace(/"(?:[^"\\\n]|\\.)*"|([\u00a0\u2002-\u200a\u202f])|([\u200b\ufeff])/g, (found, space, mark) =>
    space ? ' ' : mark ? '' : found,
  )
}

/** Why the octets are no text file; undefined if they may be one. */
export function binaryProblem(octets: Uint8Array): string | undefined {
  const head = Buffer.from(octets.subarray(0, 4)).toString('hex')
  if (head === 'fffe0000' || head === '0000feff') return 'it is UTF-32: save it as UTF-8'
  if (head.startsWith('1f8b')) return 'it is compressed with gzip: decompress it'
  if (head === '504b0304') return 'it is a ZIP archive or an Office document: save it as plain text'
  const hasZero = encodingOf(octets) === 'utf-8' && octets.subarray(0, 4096).includes(0)
  return hasZero ? 'it is not text: save it as UTF-8' : undefined
}

/** Counts lines without making them, so that a file past its limit is refused at once. */
export function hasMoreLines(text: string, max: number): boolean {
  let start = 0
  for (let line = 0; line < max && start < text.length; line++) start = text.indexOf('\n', start) + 1 || text.length
  return start < text.length
}

import { isUtf8 } from 'node:buffer'

/**
 * The text that releases up to 0.7.0 read in a file. They recognised UTF-16 without its mark, took a lone CR for the end of a line,
 * and replaced what only looks like a space. Undefined if the file is neither UTF-8 nor UTF-16.
 */
export function guessText(octets: Uint8Array): string | undefined {
  const [a, b, c, d] = octets
  const isLittle = (a === 0xff && b === 0xfe) || (a !== 0 && b === 0 && c !== 0 && d === 0)
  const isBig = (a === 0xfe && b === 0xff) || (a === 0 && b !== 0 && c === 0 && d !== 0)
  if (!isLittle && !isBig && !isUtf8(octets)) return undefined
  return tidy(new TextDecoder(isLittle ? 'utf-16le' : isBig ? 'utf-16be' : 'utf-8').decode(octets))
}

/** The text that releases up to 0.7.0 read in a file that is neither UTF-8 nor UTF-16, and no zone file. */
export function readWindows1252(octets: Uint8Array): string {
  // Without `stream`, some versions of Node read Latin-1.
  return tidy(new TextDecoder('windows-1252').decode(octets, { stream: true }))
}

/** Gives a zone file line feeds. It kept octets that are not UTF-8, so nothing else changes. */
export function withLineFeeds(octets: Uint8Array): Uint8Array {
  return Buffer.from(Buffer.from(octets).toString('latin1').replace(LINE_END, '\n'), 'latin1')
}

/** Text in double quotes keeps its spaces. */
function tidy(text: string): string {
  const lines = text.replace(LINE_END, '\n')
  if (!/[\u00a0\u2002-\u200b\u202f\ufeff]/.test(lines)) return lines
  return lines.replace(/"(?:[^"\\\n]|\\.)*"|([\u00a0\u2002-\u200a\u202f])|([\u200b\ufeff])/g, (found, space, mark) =>
    space ? ' ' : mark ? '' : found,
  )
}

/** CRLF is still read as the end of a line. */
const LINE_END = /\r\r\n|\r(?!\n)/g

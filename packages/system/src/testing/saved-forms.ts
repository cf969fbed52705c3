import { gzipSync } from 'node:zlib'
import fc from 'fast-check'

const ENCODINGS = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a mark': (text) => Buffer.from(`\ufeff${text}`),
  'UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'UTF-16 big-endian': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
}

/** A way in which editors and PowerShell save a text. */
export const anySaving = fc.record({
  encoding: fc.constantFrom(...Object.keys(ENCODINGS)),
  lineEnd: fc.constantFrom('\n', '\r\n', '\r'),
  hasLastBreak: fc.boolean(),
})

export function save(text, { encoding, lineEnd, hasLastBreak }) {
  return ENCODINGS[encoding]((hasLastBreak ? text : text.replace(/\n$/, '')).replaceAll('\n', lineEnd))
}

/** Ways to spoil a text of several lines, each with the words that must name the cause. */
export const SPOILINGS: readonly (readonly [name: string, spoil: (text: string) => Buffer, cause: string])[] = [
  ['UTF-16 without a mark', (text) => Buffer.from(text, 'utf16le'), 'save the file as UTF-8'],
  ['gzip', (text) => gzipSync(text), 'if it is compressed'],
  ['the start of a ZIP archive', (text) => Buffer.from(`PK\x03\x04\x14\0\0\0${text}`), 'a document of Excel'],
  ['a no-break space', (text) => Buffer.from(text.replace(/\n$/, '\u00a0\n')), 'a no-break space (U+00A0)'],
  ['the mark of a joined file', (text) => Buffer.from(`${text}\ufeff`), 'an invisible character (U+FEFF)'],
]

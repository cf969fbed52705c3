import fc from 'fast-check'

const ENCODINGS = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a mark': (text) => Buffer.from(`\ufeff${text}`),
  'UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'UTF-16 without a mark': (text) => Buffer.from(text, 'utf16le'),
  'UTF-16 big-endian': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
}

/** A way in which editors, PowerShell and copying from a page save a text. */
export const anySaving = fc.record({
  encoding: fc.constantFrom(...Object.keys(ENCODINGS)),
  lineEnd: fc.constantFrom('\n', '\r\n', '\r'),
  space: fc.constantFrom(' ', '\u00a0'),
  hasLastBreak: fc.boolean(),
})

export function save(text, { encoding, lineEnd, space, hasLastBreak }) {
  const spaced = text.replace(/"[^"\n]*"| /g, (found) => (found === ' ' ? space : found))
  return ENCODINGS[encoding]((hasLastBreak ? spaced : spaced.replace(/\n$/, '')).replaceAll('\n', lineEnd))
}

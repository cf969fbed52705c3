import { formatQuoted, readOctets } from '../character-string.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'
import type { Field } from './field.ts'
import type { Word, Words } from './words.ts'

/** One character-string: a length octet and that many octets (RFC 1035 section 3.3). */
export const string: Field = {
  parse: parseString,
  read: readString,
  format: (reader) => formatQuoted(reader.take(reader.u8())),
}

/** One or more character-strings, to the end: TXT. */
export const strings: Field = {
  parse: (reader, writer) => {
    do parseString(reader, writer)
    while (reader.remaining > 0)
  },
  read: (words, writer) => {
    const written: Word[] = []
    do {
      if (!words.atEnd) written.push(words.peek()!)
      readString(words, writer)
    } while (!words.atEnd)
    warnOfMissingQuotes(words, written)
  },
  format: (reader) => {
    const texts: string[] = []
    while (reader.remaining > 0) texts.push(formatQuoted(reader.take(reader.u8())))
    return texts.join(' ')
  },
}

/** The tag of a CAA record: a character-string of letters and digits, written without quotes (RFC 8659 section 4.1.1). */
export const tag: Field = {
  parse: parseString,
  read: (words, writer) => {
    const word = words.next('a tag')
    if (word === undefined) return
    if (word.quoted || !TAG.test(word.text)) words.invalid(word, 'tag', 'letters and digits')
    else
      writeString(
        writer,
        Array.from(word.text, (character) => character.charCodeAt(0)),
      )
  },
  format: (reader) => {
    const text = String.fromCharCode(...reader.take(reader.u8()))
    return TAG.test(text) ? text : ''
  },
}

/** All octets to the end, written as one string that may be longer than 255 octets: the value of CAA, the target of URI. */
export function longString(what: string): Field {
  return {
    parse: (reader, writer) => writer.bytes(reader.take(reader.remaining)),
    read: (words, writer) => {
      const octets = nextOctets(words, what)
      if (octets !== undefined) writer.bytes(Uint8Array.from(octets))
    },
    format: (reader) => formatQuoted(reader.take(reader.remaining)),
  }
}

/**
 * Warns of a text without quotes. Without quotes, blanks are lost and a semicolon ends the text: an SPF or DMARC record then says something
 * else.
 */
function warnOfMissingQuotes(words: Words, written: readonly Word[]): void {
  const bare = written.filter(({ quoted }) => !quoted)
  const [first] = bare
  if (first === undefined) return
  const hint = 'put the whole text between two " characters'
  if (/^[\u201c\u201d\u201e\u2018']/.test(first.text))
    words.warn(first, `the text begins with ${first.text[0]}, which is not a valid quote character`, hint)
  else if (bare.at(-1)!.touchesComment)
    words.warn(first, 'the text ends at the semicolon, which begins a comment', hint)
  else if (bare.length > 1)
    words.warn(first, `the text has no quotes: it is ${written.length} strings without blanks between them`, hint)
}

const TAG = /^[0-9A-Za-z]{1,255}$/

function parseString(reader: Reader, writer: Writer): void {
  const octets = reader.take(reader.u8())
  if (reader.short) return
  writer.u8(octets.length)
  writer.bytes(octets)
}

function readString(words: Words, writer: Writer): void {
  const word = words.peek()
  const octets = nextOctets(words, 'a string')
  if (octets === undefined || word === undefined) return
  if (octets.length <= 255) writeString(writer, octets)
  else {
    words.refuse(
      word,
      `a string of ${octets.length} octets is too long: the limit is 255`,
      'split it: "one part" "the next part"',
    )
  }
}

function nextOctets(words: Words, what: string): number[] | undefined {
  const word = words.next(what)
  if (word === undefined) return undefined
  const octets = readOctets(word.text)
  if (typeof octets !== 'string') return octets
  words.refuse(word, `invalid string "${word.text}": ${octets}`)
  return undefined
}

function writeString(writer: Writer, octets: readonly number[]): void {
  writer.u8(octets.length)
  writer.bytes(Uint8Array.from(octets))
}

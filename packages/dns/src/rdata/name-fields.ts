import { foldName, type Name } from '../name.ts'
import { findNameSlips } from '../name-slips.ts'
import { formatName, readFileName } from '../name-text.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'
import type { Field, NameCase } from './field.ts'
import type { Words } from './words.ts'

/**
 * A name in the rdata of a type where senders may compress it: the types of RFC 1035, and later ones for which receivers must
 * accept compression (RFC 3597 section 4). Its canonical form is in lower case.
 */
export const name: Field = {
  parse: (reader, writer, nameCase) => {
    const parsed = reader.name()
    writeName(reader, writer, nameCase === 'folded' ? foldName(parsed) : parsed)
  },
  read: readField,
  format: (reader) => formatName(reader.name()),
}

/** A name that is never compressed and keeps its case even in canonical form: NSEC, SVCB (RFC 6840 section 5.1). */
export const plainName: Field = {
  parse: (reader: Reader, writer: Writer, _nameCase: NameCase) => writeName(reader, writer, reader.plainName()),
  read: readField,
  format: (reader) => formatName(reader.plainName()),
}

function writeName(reader: Reader, writer: Writer, parsed: Name): void {
  if (!reader.short) writer.bytes(parsed)
}

function readField(words: Words, writer: Writer): void {
  const word = words.next('a name')
  if (word === undefined) return
  const text = words.toAscii?.(word.text) ?? word.text
  const read = word.quoted ? { problem: 'a name is not written in quotes' } : readFileName(text, words.origin)
  if ('problem' in read) {
    words.refuse(word, `invalid name "${word.text}": ${read.problem}`)
    return
  }
  writer.bytes(read)
  for (const { message, hint } of findNameSlips(text, read, words.origin)) words.warn(word, message, hint)
  // In reverse zones, such names are usual.
  if (/^(\d{1,3}\.){3}\d{1,3}\.?$/.test(text) && !/\.arpa\.$/i.test(formatName(read))) {
    words.warn(
      word,
      `"${text}" is an address, but is read as a name`,
      'give the address an A record, and write its name here',
    )
  }
}

import type { Reader } from '../reader.ts'
import type { Field } from './field.ts'

/** A field that is one word in a master file. */
export interface WordForm {
  /** The name of the field in messages: `IPv4 address`. */
  readonly what: string
  /** What is expected, with an example or a range. */
  readonly expected: string
  /** Reads the octets from the wire, including a length if the field has one. */
  take(reader: Reader): Uint8Array
  /** Converts the word to octets; undefined if it is invalid. */
  read(text: string): Uint8Array | undefined
  format(octets: Uint8Array): string
  /** A hint for an invalid word: what may have been meant. */
  hint?(text: string): string | undefined
}

/** Makes a field that is one word in a master file. */
export function wordField(form: WordForm): Field {
  return {
    parse: (reader, writer) => {
      const octets = form.take(reader)
      if (!reader.short) writer.bytes(octets)
    },
    read: (words, writer) => {
      const word = words.next(form.what)
      if (word === undefined) return
      const octets = word.quoted ? undefined : form.read(word.text)
      if (octets === undefined) words.invalid(word, form.what, form.expected, form.hint?.(word.text))
      else writer.bytes(octets)
    },
    format: (reader) => form.format(form.take(reader)),
  }
}

/** Reads one octet with a length, and that many octets. */
export function takeCounted(reader: Reader): Uint8Array {
  return withLengthOctet(reader.take(reader.u8()))
}

/** The octets with their length in front. */
export function withLengthOctet(octets: Uint8Array): Uint8Array {
  return Uint8Array.of(octets.length, ...octets)
}

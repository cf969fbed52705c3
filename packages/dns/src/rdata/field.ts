import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'
import type { Words } from './words.ts'

/** How names in rdata are copied: unchanged, or in lower case where the canonical form needs it (RFC 4034 section 6.2). */
export type NameCase = 'kept' | 'folded'

/**
 * One field of rdata. A record type is a list of fields (see layouts.ts), so the fields define how a type is parsed, read and formatted.
 */
export interface Field {
  /** Whether the field may have no words, as the last one of its type. */
  readonly mayBeEmpty?: true
  /** Copies the field from wire format to uncompressed wire format; fails the reader if the field is malformed. */
  parse(reader: Reader, writer: Writer, nameCase: NameCase): void
  /** Reads the field from presentation format to wire format; refuses an invalid word. */
  read(words: Words, writer: Writer): void
  /** Formats the field from uncompressed wire format in presentation format; '' if that is not possible. */
  format(reader: Reader): string
}

/** The last field of a record with a digest: `lengths` has the octets of the digest by its type, which is the octet before it. */
export function digest(what: string, field: Field, lengths: Readonly<Record<number, number>>): Field {
  return checked(what, field, ({ length }, type) => {
    const wanted = lengths[type] ?? length
    return length === wanted ? undefined : `${wanted * 2} hexadecimal digits for type ${type}`
  })
}

/** A character-string that matches the pattern. */
export function matching(what: string, field: Field, pattern: RegExp, expected: string): Field {
  return checked(what, field, (octets) =>
    pattern.test(String.fromCharCode(...octets.subarray(1))) ? undefined : expected,
  )
}

/**
 * A field whose octets must also fulfil a condition in a zone file. `expect` returns what was expected if they do not. `before` is
 * the octet before them, which may be their type. Received records do not have to: one of them would stop the transfer of a zone.
 */
function checked(
  what: string,
  field: Field,
  expect: (octets: Uint8Array, before: number) => string | undefined,
): Field {
  return {
    ...field,
    format: (reader) => {
      const start = reader.position
      const text = field.format(reader)
      const octets = reader.octets.subarray(start, reader.position)
      if (expect(octets, reader.octets[start - 1]!) !== undefined) reader.fail()
      return text
    },
    read: (words, writer) => {
      const start = writer.position
      const first = words.peek()
      field.read(words, writer)
      const expected = expect(writer.octets.subarray(start, writer.position), writer.octets[start - 1]!)
      if (expected === undefined) return
      if (first === undefined) words.next(what)
      else words.invalid(first, what, expected)
    },
  }
}

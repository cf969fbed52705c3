import { formatHex, readBase64, readHex } from './base-encodings.ts'
import type { Field } from './field.ts'

/** All octets to the end in hexadecimal, which may be split by blanks: digests, fingerprints. */
export function hex(what: string): Field {
  return restField(what, 'hexadecimal digits, two for each octet', { decode: readHex, format: formatHex })
}

/** All octets to the end in base 64, which may be split by blanks: keys, signatures. */
export function base64(what: string): Field {
  return restField(what, 'base 64 with its padding', { decode: readBase64, format: (octets) => octets.toBase64() })
}

/** A last field that may be missing: the key of a KEY without one, or of IPSECKEY. */
export function optional(some: Field): Field {
  return {
    mayBeEmpty: true,
    parse: (reader, writer, nameCase) => {
      if (reader.remaining > 0) some.parse(reader, writer, nameCase)
    },
    read: (words, writer) => {
      if (!words.atEnd) some.read(words, writer)
    },
    format: some.format,
  }
}

/** The data of DOA: base 64, or `-` for no octets. */
export const base64OrDash: Field = restField('data', 'base 64 with its padding, or -', {
  decode: (text) => (text === '-' ? new Uint8Array(0) : readBase64(text)),
  format: (octets) => octets.toBase64() || '-',
  least: 0,
})

interface RestForm {
  decode(text: string): Uint8Array | undefined
  format(octets: Uint8Array): string
  /** Minimum number of octets. */
  readonly least?: number
}

function restField(what: string, expected: string, { decode, format, least = 1 }: RestForm): Field {
  return {
    parse: (reader, writer) => {
      if (reader.remaining < least) reader.fail()
      writer.bytes(reader.take(reader.remaining))
    },
    read: (words, writer) => {
      const first = words.next(what)
      let text = first?.text ?? ''
      while (!words.atEnd) text += words.next(what)!.text
      if (first === undefined) return
      const octets = decode(text)
      if (octets === undefined || octets.length < least) words.invalid(first, what, expected)
      else writer.bytes(octets)
    },
    format: (reader) => format(reader.take(reader.remaining)),
  }
}

import { formatName } from '../name-text.ts'
import type { Reader } from '../reader.ts'
import { formatBase32Hex, formatHex, readBase32Hex, readBase64, readHex } from './base-encodings.ts'
import type { Field } from './field.ts'
import { plainName } from './name-fields.ts'
import { takeCounted, withLengthOctet, wordField } from './word-field.ts'

/** A MAC address, RFC 7043: `00-00-5e-00-53-2a`, of 6 or 8 octets. */
export function eui(length: 6 | 8): Field {
  return hexGroups({ what: `EUI-${length * 8}`, length, digits: 2, separator: '-' })
}

/** A node identifier or a locator, RFC 6742: `2001:db8:1140:1000`. */
export const locator64: Field = hexGroups({ what: 'locator', length: 8, digits: 4, separator: ':' })

interface HexGroups {
  readonly what: string
  readonly length: number
  /** Number of digits in each group. */
  readonly digits: number
  readonly separator: string
}

function hexGroups({ what, length, digits, separator }: HexGroups): Field {
  const count = (length * 2) / digits
  return wordField({
    what,
    expected: `${count} groups of ${digits} hexadecimal digits with "${separator}" between them`,
    take: (reader) => reader.take(length),
    read: (text) => {
      const groups = text.split(separator)
      const isWhole = groups.length === count && groups.every((group) => group.length > 0 && group.length <= digits)
      return isWhole ? readHex(groups.map((group) => group.padStart(digits, '0')).join('')) : undefined
    },
    format: (octets) =>
      (
        formatHex(octets)
          .toLowerCase()
          .match(new RegExp(`.{${digits}}`, 'g')) ?? []
      ).join(separator),
  })
}

/** An address of OSI networks, RFC 1706: `0x47.0005.80`. */
export const nsap: Field = wordField({
  what: 'NSAP address',
  expected: '0x and hexadecimal digits',
  take: takeRest,
  read: (text) => (/^0x[0-9a-f.]+$/i.test(text) ? readHex(text.slice(2).replaceAll('.', '')) : undefined),
  format: (octets) => `0x${formatHex(octets).toLowerCase()}`,
})

/** An ATM address (ATM Name System 2.0, section 5.2): `+` and digits of E.164, or hexadecimal digits of an end system. */
export const atma: Field = wordField({
  what: 'ATM address',
  expected: '+ and decimal digits, or hexadecimal digits',
  take: takeRest,
  read: (text) => {
    const digits = text.replaceAll('.', '')
    if (/^\+[0-9]+$/.test(digits)) return Uint8Array.from(digits, (digit, i) => (i === 0 ? 1 : digit.charCodeAt(0)))
    const octets = readHex(digits)
    return octets === undefined || octets.length === 0 ? undefined : Uint8Array.of(0, ...octets)
  },
  format: ([format, ...address]) =>
    format === 1 ? `+${String.fromCharCode(...address)}` : formatHex(Uint8Array.from(address)).toLowerCase(),
})

/** A number of 64 bits in decimal: IPN. */
export const u64: Field = wordField({
  what: 'number',
  expected: 'one from 0 to 2^64 - 1',
  take: (reader) => reader.take(8),
  read: (text) => {
    if (!/^[0-9]{1,20}$/.test(text)) return undefined
    const octets = new Uint8Array(8)
    for (const digit of text) {
      let carry = Number(digit)
      for (let i = 7; i >= 0; i--) {
        carry += octets[i]! * 10
        octets[i] = carry
        carry >>= 8
      }
      if (carry > 0) return undefined
    }
    return octets
  },
  format: (octets) => {
    let digits = ''
    const rest = octets.slice()
    do {
      let remainder = 0
      for (const [i, octet] of rest.entries()) {
        rest[i] = (remainder * 256 + octet) / 10
        remainder = (remainder * 256 + octet) % 10
      }
      digits = `${remainder}${digits}`
    } while (rest.some((octet) => octet > 0))
    return digits
  },
})

/** The salt of NSEC3 and NSEC3PARAM, RFC 5155 section 3.3: hexadecimal digits, or `-` for none. */
export const salt: Field = wordField({
  what: 'salt',
  expected: 'hexadecimal digits, or - for none',
  take: takeCounted,
  read: (text) => {
    const octets = text === '-' ? new Uint8Array(0) : readHex(text)
    return octets === undefined || octets.length > 255 ? undefined : withLengthOctet(octets)
  },
  format: (octets) => formatHex(octets.subarray(1)) || '-',
})

/** The next hashed owner of NSEC3, RFC 5155 section 3.3: base 32 with the digits of hexadecimal numbers first. */
export const hashedOwner: Field = wordField({
  what: 'hashed owner',
  expected: 'base 32',
  take: takeCounted,
  read: (text) => {
    const octets = readBase32Hex(text)
    return octets === undefined || octets.length === 0 ? undefined : withLengthOctet(octets)
  },
  format: (octets) => formatBase32Hex(octets.subarray(1)),
})

function takeRest(reader: Reader): Uint8Array {
  if (reader.remaining === 0) reader.fail()
  return reader.take(reader.remaining)
}

/** The whole rdata of HIP, RFC 8005 section 5: algorithm, host identity tag, public key, rendezvous servers. */
export const hostIdentity: Field = {
  parse: (reader, writer, nameCase) => {
    const tagLength = reader.u8()
    const algorithm = reader.u8()
    const keyLength = reader.u16()
    if (tagLength === 0 || keyLength === 0) reader.fail()
    writer.u8(tagLength)
    writer.u8(algorithm)
    writer.u16(keyLength)
    writer.bytes(reader.take(tagLength + keyLength))
    while (reader.remaining > 0) plainName.parse(reader, writer, nameCase)
  },
  read: (words, writer) => {
    const algorithm = words.number('public key algorithm', 255)
    const tagWord = words.next('host identity tag')
    const keyWord = words.next('public key')
    if (tagWord === undefined || keyWord === undefined) return
    const tag = readHex(tagWord.text)
    const key = readBase64(keyWord.text)
    if (tag === undefined || tag.length > 255) words.invalid(tagWord, 'host identity tag', 'hexadecimal digits')
    else if (key === undefined) words.invalid(keyWord, 'public key', 'base 64 in one word')
    else {
      writer.u8(tag.length)
      writer.u8(algorithm)
      writer.u16(key.length)
      writer.bytes(tag)
      writer.bytes(key)
      while (!words.atEnd) plainName.read(words, writer)
    }
  },
  format: (reader) => {
    const tagLength = reader.u8()
    const algorithm = reader.u8()
    const keyLength = reader.u16()
    const texts = [String(algorithm), formatHex(reader.take(tagLength)), reader.take(keyLength).toBase64()]
    while (reader.remaining > 0) texts.push(formatName(reader.plainName()))
    return texts.join(' ')
  },
}

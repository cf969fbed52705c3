import { formatAddress, maskAddress, readAddress } from '@windrose/ip'
import type { Reader } from '../reader.ts'
import type { Field } from './field.ts'
import { plainName } from './name-fields.ts'
import { wordField } from './word-field.ts'

/** The address of an A record, RFC 1035 section 3.4.1. */
export const ipv4: Field = addressField(4, 'did you mean AAAA?')

/** The address of an AAAA record, RFC 3596 section 2.2. */
export const ipv6: Field = addressField(16, 'did you mean A?')

function addressField(length: 4 | 16, otherFamily: string): Field {
  return wordField({
    what: length === 4 ? 'IPv4 address' : 'IPv6 address',
    expected:
      length === 4 ? 'four numbers from 0 to 255 without leading zeros, such as 192.0.2.1' : 'one such as 2001:db8::1',
    take: (reader) => reader.take(length),
    read: (text) => {
      const address = readAddress(text)
      return address?.length === length ? address : undefined
    },
    format: formatAddress,
    hint: (text) => {
      if (readAddress(text) !== undefined) return otherFamily
      return length === 4 && /[a-z]/i.test(text) ? 'did you mean CNAME?' : undefined
    },
  })
}

/** The items of APL, RFC 3123: `1:192.0.2.0/24`, with `!` in front of an excluded prefix. */
export const addressPrefixList: Field = {
  mayBeEmpty: true,
  parse: (reader, writer) => {
    while (reader.remaining > 0) {
      const family = reader.u16()
      const length = reader.u8()
      const head = reader.u8()
      const address = reader.take(head & 0x7f)
      const octets = octetsOf(family)
      // Trailing zeros must be left out: section 4.
      if (length > octets * 8 || address.length > octets || address.at(-1) === 0) reader.fail()
      if (reader.short) return
      writer.u16(family)
      writer.u8(length)
      writer.u8(head)
      writer.bytes(address)
    }
  },
  read: (words, writer) => {
    while (!words.atEnd) {
      const word = words.next('a prefix')!
      const [, not, family, text, length] = /^(!?)([12]):([^/]+)\/([0-9]{1,3})$/.exec(word.text) ?? []
      const address = readAddress(text ?? '')
      if (address?.length !== octetsOf(Number(family)) || Number(length) > address.length * 8) {
        words.invalid(word, 'address prefix', 'one such as 1:192.0.2.0/24, !1:192.0.2.64/26 or 2:2001:db8::/32')
        return
      }
      const masked = maskAddress(address, Number(length))
      const used = masked.findLastIndex((octet) => octet !== 0) + 1
      writer.u16(Number(family))
      writer.u8(Number(length))
      writer.u8((not === '!' ? 0x80 : 0) | used)
      writer.bytes(masked, 0, used)
    }
  },
  format: (reader) => {
    const items: string[] = []
    while (reader.remaining > 0) {
      const family = reader.u16()
      const length = reader.u8()
      const head = reader.u8()
      const address = new Uint8Array(octetsOf(family))
      address.set(reader.take(head & 0x7f))
      items.push(`${head > 0x7f ? '!' : ''}${family}:${formatAddress(address)}/${length}`)
    }
    return items.join(' ')
  },
}

/** Octets of an address, for the address families of IANA's registry that APL supports. */
function octetsOf(family: number): number {
  return family === 1 ? 4 : family === 2 ? 16 : 0
}

/**
 * The gateway of IPSECKEY (RFC 4025 section 2.5) or the relay of AMTRELAY (RFC 8777 section 4.2.4): none, an address or a name.
 * The lower seven bits of the second octet give its type.
 */
export const relay: Field = {
  parse: (reader, writer, nameCase) => {
    const form = FORMS[writer.octets[1]! & 0x7f] ?? unassigned
    form.parse(reader, writer, nameCase)
  },
  read: (words, writer) => {
    const form = FORMS[writer.octets[1]! & 0x7f]
    const word = words.peek()
    if (form !== undefined) form.read(words, writer)
    else if (word !== undefined) words.refuse(word, 'the type before this word is not known: expected 0 to 3')
  },
  format: (reader) => (FORMS[reader.octets[reader.start + 1]! & 0x7f] ?? unassigned).format(reader),
}

/** A type that is not registered yet: octets without a text form. */
const unassigned: Pick<Field, 'parse' | 'format'> = {
  parse: (reader, writer) => writer.bytes(reader.take(reader.remaining)),
  format: () => '',
}

const nothing: Field = {
  parse: () => {},
  read: (words) => {
    const word = words.next('a dot')
    if (word !== undefined && word.text !== '.') words.invalid(word, 'gateway of type 0', 'a dot')
  },
  format: () => '.',
}

const FORMS: readonly Field[] = [nothing, ipv4, ipv6, plainName]

/** The discovery bit of AMTRELAY and the type of the relay, which share an octet: RFC 8777 section 4.3.1. */
export const relayType: Field = {
  parse: (reader, writer) => writer.u8(reader.u8()),
  read: (words, writer) => {
    const discovery = words.number('discovery bit', 1)
    writer.u8((discovery << 7) | words.number('relay type', 127))
  },
  format: (reader: Reader) => {
    const octet = reader.u8()
    return `${octet >> 7} ${octet & 0x7f}`
  },
}

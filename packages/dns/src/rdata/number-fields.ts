import { readPeriod } from '../period.ts'
import { formatRtype, rtypeOf } from '../rtype.ts'
import type { Field } from './field.ts'
import type { Word } from './words.ts'

/** A number of 8 bits in decimal. `what` names the field in messages. */
export function u8(what: string): Field {
  return {
    parse: (reader, writer) => writer.u8(reader.u8()),
    read: (words, writer) => writer.u8(words.number(what, 0xff)),
    format: (reader) => String(reader.u8()),
  }
}

/** A number of 16 bits in decimal. */
export function u16(what: string): Field {
  return {
    parse: (reader, writer) => writer.u16(reader.u16()),
    read: (words, writer) => writer.u16(words.number(what, 0xffff)),
    format: (reader) => String(reader.u16()),
  }
}

/** A number of 32 bits in decimal. */
export function u32(what: string): Field {
  return {
    parse: (reader, writer) => writer.u32(reader.u32()),
    read: (words, writer) => writer.u32(words.number(what, 0xffffffff)),
    format: (reader) => String(reader.u32()),
  }
}

/** A number of seconds that may be written with units; printed in seconds. */
export function period(what: string): Field {
  return {
    parse: (reader, writer) => writer.u32(reader.u32()),
    read: (words, writer) => {
      const word = words.next(what)
      if (word === undefined) return
      const seconds = word.quoted ? undefined : readPeriod(word.text)
      if (seconds === undefined || seconds > 0xffffffff) words.invalid(word, what, PERIOD)
      else writer.u32(seconds)
    },
    format: (reader) => String(reader.u32()),
  }
}

/** The values allowed for TTLs and other periods, for messages. */
export const PERIOD = 'seconds below 2^32, or a time such as 1h30m or 1W'

/** An RR type by its mnemonic: the type covered of RRSIG. */
export const rtype: Field = {
  parse: (reader, writer) => writer.u16(reader.u16()),
  read: (words, writer) => {
    const word = words.next('a type')
    if (word === undefined) return
    const covered = rtypeOf(word.text)
    if (covered === undefined) words.invalid(word, 'type', 'one such as A or TYPE1')
    else writer.u16(covered)
  },
  format: (reader) => formatRtype(reader.u16()),
}

/** A number that may be written by its mnemonic, and is printed as a number. */
function mnemonic(what: string, octets: 1 | 2, numbers: Readonly<Record<string, number>>): Field {
  const plain = octets === 1 ? u8(what) : u16(what)
  return {
    ...plain,
    read: (words, writer) => {
      const known = numbers[words.peek()?.text.toUpperCase() ?? '']
      if (known === undefined) {
        plain.read(words, writer)
        return
      }
      words.next(what)
      if (octets === 1) writer.u8(known)
      else writer.u16(known)
    },
  }
}

/** A DNSSEC algorithm (RFC 4034 appendix A.1), of IANA's registry "DNS Security Algorithm Numbers". */
export const algorithm: Field = mnemonic('algorithm', 1, {
  RSAMD5: 1,
  DH: 2,
  DSA: 3,
  RSASHA1: 5,
  NSEC3DSA: 6,
  NSEC3RSASHA1: 7,
  RSASHA256: 8,
  RSASHA512: 10,
  ECCGOST: 12,
  ECDSAP256SHA256: 13,
  ECDSAP384SHA384: 14,
  ED25519: 15,
  ED448: 16,
  INDIRECT: 252,
  PRIVATEDNS: 253,
  PRIVATEOID: 254,
})

/** The protocol of a KEY record: RFC 2535 section 3.1.3. */
export const keyProtocol: Field = mnemonic('protocol', 1, { NONE: 0, TLS: 1, EMAIL: 2, DNSSEC: 3, IPSEC: 4, ALL: 255 })

/** A digest of IANA's registry "DS RR Type Digest Algorithms", with and without the dash that BIND prints. */
export const digestType: Field = mnemonic('digest type', 1, {
  'SHA-1': 1,
  SHA1: 1,
  'SHA-256': 2,
  SHA256: 2,
  'SHA-384': 4,
  SHA384: 4,
})

/** The hash of NSEC3 owners: RFC 5155 section 11. */
export const nsec3Hash: Field = mnemonic('hash algorithm', 1, { 'SHA-1': 1 })

/**
 * The flags of KEY and DNSKEY records: a number, also in hexadecimal, or the names of RFC 2535 section 7.1, such as `ZONE|SIG0`.
 */
export const keyFlags: Field = {
  ...u16('flags'),
  read: (words, writer) => {
    const word = words.next('flags')
    if (word === undefined) return
    const isNumber = /^(?:0x[0-9a-f]{1,4}|[0-9]{1,5})$/i.test(word.text)
    const flags = isNumber ? [Number(word.text)] : word.text.toUpperCase().split('|').map(keyFlag)
    if (flags.some((flag) => !(flag <= 0xffff))) words.invalid(word, 'flags', 'a number from 0 to 65535')
    else writer.u16(flags.reduce((all, flag) => all | flag, 0))
  },
}

/** The value of a named key flag; NaN for an unknown name. */
function keyFlag(name: string): number {
  const signatory = /^SIG([0-9]|1[0-5])$/.exec(name)?.[1]
  return signatory === undefined ? (KEY_FLAGS.get(name) ?? Number.NaN) : Number(signatory)
}

const KEY_FLAGS: ReadonlyMap<string, number> = new Map([
  ['NOCONF', 0x4000],
  ['NOAUTH', 0x8000],
  ['NOKEY', 0xc000],
  ['FLAG2', 0x2000],
  ['EXTEND', 0x1000],
  ['FLAG4', 0x0800],
  ['FLAG5', 0x0400],
  ['USER', 0],
  ['ZONE', 0x0100],
  ['HOST', 0x0200],
  ['NTYP3', 0x0300],
  ['FLAG8', 0x0080],
  ['FLAG9', 0x0040],
  ['FLAG10', 0x0020],
  ['FLAG11', 0x0010],
  ['KSK', 0x0001],
])

/** The content of a CERT record: RFC 4398 section 2.1. */
export const certificateType: Field = mnemonic('certificate type', 2, {
  PKIX: 1,
  SPKI: 2,
  PGP: 3,
  IPKIX: 4,
  ISPKI: 5,
  IPGP: 6,
  ACPKIX: 7,
  IACPKIX: 8,
  URI: 253,
  OID: 254,
})

/** The use of a DSYNC record: RFC 9859 section 2.2. */
export const notifyScheme: Field = mnemonic('scheme', 1, { NOTIFY: 1 })

/** A time in an RRSIG: YYYYMMDDHHmmSS or seconds since 1970, RFC 4034 section 3.2. Printed in the first form. */
export function timestamp(what: string): Field {
  return {
    parse: (reader, writer) => writer.u32(reader.u32()),
    read: (words, writer) => {
      const word = words.next(what)
      if (word === undefined) return
      const seconds = readTimestamp(word)
      if (seconds === undefined) words.invalid(word, what, 'YYYYMMDDHHmmSS in UTC')
      else writer.u32(seconds)
    },
    format: (reader) => new Date(reader.u32() * 1000).toISOString().replace(/[-:T]|\..*$/g, ''),
  }
}

function readTimestamp(word: Word): number | undefined {
  const parts = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)$/.exec(word.text)
  if (parts === null) return /^\d{1,10}$/.test(word.text) && Number(word.text) < 2 ** 32 ? Number(word.text) : undefined
  const [year, month, day, hour, minute, second] = parts.slice(1).map(Number)
  const seconds = Date.UTC(year!, month! - 1, day!, hour!, minute!, second!) / 1000
  // A date that does not exist is converted to a different one.
  const again = new Date(seconds * 1000).toISOString().replace(/[-:T]|\..*$/g, '')
  return again === word.text ? seconds % 2 ** 32 : undefined
}

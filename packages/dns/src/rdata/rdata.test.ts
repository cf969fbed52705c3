import fc from 'fast-check'
import { formatRr } from '../format-rr.ts'
import { readMasterFile } from '../master-file/read-master-file.ts'
import type { Name } from '../name.ts'
import { formatName, readName } from '../name-text.ts'
import { Reader } from '../reader.ts'
import { formatRtype, Rtype, rtypeOf } from '../rtype.ts'
import { anyName, anyRdata, anyRr } from '../testing/dns.ts'
import { Writer } from '../writer.ts'
import { formatRdata } from './format-rdata.ts'
import { nameInRdata } from './name-in-rdata.ts'
import { canonicalRdata, isRdata, parseRdata } from './parse-rdata.ts'

const origin = readName('example.') as Name

/** The rdata of one record, or its error with its hint. */
function read(text: string): { rtype: number; rdata: Uint8Array } | string {
  const { records, problems } = readMasterFile({ file: 'zone', text: `x 1 IN ${text}\n`, origin })
  const error = problems.find(({ severity }) => severity === 'error')
  if (error !== undefined) return error.hint === undefined ? error.message : `${error.message} (${error.hint})`
  return records[0]!
}

function octetsOf(text: string): number[] {
  const rr = read(text)
  return typeof rr === 'string' ? [] : [...rr.rdata]
}

describe('rdata is read and printed in its canonical text', () => {
  test.each([
    ['A 192.0.2.1', 'A 192.0.2.1'],
    ['AAAA 2001:DB8:0:0::1', 'AAAA 2001:db8::1'],
    ['NS ns', 'NS ns.example.'],
    [
      'SOA ns hostmaster 2024010101 2h 15M 1w3d 300',
      'SOA ns.example. hostmaster.example. 2024010101 7200 900 864000 300',
    ],
    ['MX 10 mail', 'MX 10 mail.example.'],
    ['TXT plain "with blank" "a\\"b" \\065\\; ""', 'TXT "plain" "with blank" "a\\"b" "A;" ""'],
    ['TXT "é\\200"', 'TXT "\\195\\169\\200"'],
    ['SRV 1 2 65535 .', 'SRV 1 2 65535 .'],
    ['CAA 128 issue "ca.example; account=7"', 'CAA 128 issue "ca.example; account=7"'],
    ['CAA 0 issue ;', undefined],
    ['CAA 0 issue ""', 'CAA 0 issue ""'],
    [
      'NAPTR 100 10 "u" "E2U+sip" "!^.*$!sip:info@example.com!" .',
      'NAPTR 100 10 "u" "E2U+sip" "!^.*$!sip:info@example.com!" .',
    ],
    ['SSHFP 4 3 AB cd', 'SSHFP 4 3 ABCD'],
    ['SSHFP 4 0', 'SSHFP 4 0'],
    ['TLSA 3 1 1 (00 01\n 02)', 'TLSA 3 1 1 000102'],
    ['SMIMEA 3 1 1 00', 'SMIMEA 3 1 1 00'],
    [`DS 60485 RSASHA256 2 0a${'f'.repeat(62)}`, `DS 60485 8 2 0A${'F'.repeat(62)}`],
    ['DS 60485 RSASHA256 9 0aFF', 'DS 60485 8 9 0AFF'],
    ['NAPTR 1 1 "" "" "" a.', 'NAPTR 1 1 "" "" "" a.'],
    ['NAPTR 1 1 "u" "x" "/^(.*)$/\\\\1\\\\/x/i" .', 'NAPTR 1 1 "u" "x" "/^(.*)$/\\\\1\\\\/x/i" .'],
    ['X25 311061700956', 'X25 "311061700956"'],
    ['CDS 0 0 0 00', 'CDS 0 0 0 00'],
    ['DNSKEY 257 3 13 AQID BAU=', 'DNSKEY 257 3 13 AQIDBAU='],
    ['CDNSKEY 0 3 0 AA==', 'CDNSKEY 0 3 0 AA=='],
    ['HINFO "RFC8482" ""', 'HINFO "RFC8482" ""'],
    ['RP admin info', 'RP admin.example. info.example.'],
    ['URI 10 1 "https://example/"', 'URI 10 1 "https://example/"'],
    ['NSEC a A MX RRSIG NSEC TYPE1234', 'NSEC a.example. A MX RRSIG NSEC TYPE1234'],
    [
      'RRSIG A 5 3 86400 20030322173103 20030220173103 2642 example.com. oJB1W6WN',
      'RRSIG A 5 3 86400 20030322173103 20030220173103 2642 example.com. oJB1W6WN',
    ],
    ['LOC 42 21 54 N 71 06 18 W -24m 30m', 'LOC 42 21 54.000 N 71 6 18.000 W -24.00m 30.00m 10000.00m 10.00m'],
    ['LOC 0 N 180 W 0', 'LOC 0 0 0.000 N 180 0 0.000 W 0.00m 1.00m 10000.00m 10.00m'],
    ['TYPE65400 \\# 4 0a00 0001', 'TYPE65400 \\# 4 0A000001'],
    ['TYPE65400 \\# 0', 'TYPE65400 \\# 0'],
    ['A \\# 4 0a000001', 'A 10.0.0.1'],
    ['TYPE1 \\# 4 0a000001', 'A 10.0.0.1'],
    ['TYPE1 10.0.0.1', 'A 10.0.0.1'],
    ['MX \\# 5 000a016100', 'MX 10 a.'],
    // All other types of IANA's registry, with the examples of their RFCs. Types that BIND and ldns support are compared with
    // them in test/interop.
    ['DSYNC CDS NOTIFY 5300 rr-endpoint', 'DSYNC CDS 1 5300 rr-endpoint.example.'],
    ['HHIT AQID', 'HHIT AQID'],
    ['BRID AQID', 'BRID AQID'],
    ['CLA "TBD" "x"', 'CLA "TBD" "x"'],
    ['IPN 18446744073709551615', 'IPN 18446744073709551615'],
    ['IPN 0', 'IPN 0'],
    ['IPSECKEY 10 0 0 .', 'IPSECKEY 10 0 0 .'],
    ['WKS 192.0.2.1 TCP smtp 53 HTTP', 'WKS 192.0.2.1 6 25 53 80'],
    ['CERT \\# 0', undefined],
    ['DHCID \\# 0', undefined],
    ['APL \\# 0', 'APL '],
    ['UINFO \\# 1 00', 'UINFO \\# 1 00'],
    ['URI 1 2 ""', 'URI 1 2 ""'],
    ['TXT a="b c"', 'TXT "a=" "b c"'],
  ])('%s', (text, printed) => {
    const rr = read(text)
    if (typeof rr === 'string') expect(printed).toBeUndefined()
    else expect(`${formatRtype(rr.rtype)} ${formatRdata(rr.rtype, rr.rdata)}`).toBe(printed)
  })

  test('type bitmaps have the wire format of RFC 4034 section 4.3', () => {
    expect(octetsOf('NSEC host.example.com. A MX RRSIG NSEC TYPE1234').slice(18)).toEqual([
      0,
      6,
      0x40,
      1,
      0,
      0,
      0,
      3,
      4,
      0x1b,
      ...new Array<number>(26).fill(0),
      0x20,
    ])
  })

  test('LOC has the wire format of RFC 1876', () => {
    expect(octetsOf('LOC 52 22 23.000 N 4 53 32.000 E -2.00m 0.00m 10000m 10m')).toEqual([
      0, 0, 0x16, 0x13, 0x8b, 0x3c, 0xf0, 0x18, 0x81, 0x0c, 0xbc, 0xe0, 0, 0x98, 0x95, 0xb8,
    ])
  })
})

describe('rdata that is wrong is refused, with a word on why', () => {
  test.each([
    [
      'A 192.0.2.256',
      'invalid IPv4 address "192.0.2.256": expected four numbers from 0 to 255 without leading zeros, such as 192.0.2.1',
    ],
    [
      'A 2001:db8::1',
      'invalid IPv4 address "2001:db8::1": expected four numbers from 0 to 255 without leading zeros, such as 192.0.2.1 (did you mean AAAA?)',
    ],
    [
      'A www.example.',
      'invalid IPv4 address "www.example.": expected four numbers from 0 to 255 without leading zeros, such as 192.0.2.1 (did you mean CNAME?)',
    ],
    ['A', 'the record ends after "A": expected IPv4 address'],
    ['A 192.0.2.1 192.0.2.2', 'unexpected "192.0.2.2" at the end of the record (a comment begins with ;)'],
    ['AAAA 192.0.2.1', 'invalid IPv6 address "192.0.2.1": expected one such as 2001:db8::1 (did you mean A?)'],
    ['AAAA ::g', 'invalid IPv6 address "::g": expected one such as 2001:db8::1'],
    ['NS a..b', 'invalid name "a..b": a label is empty (two dots in a row)'],
    ['NS "ns"', 'invalid name "ns": a name is not written in quotes'],
    ['MX mail', 'invalid preference "mail": expected a number from 0 to 65535'],
    ['MX 65536 mail', 'invalid preference "65536": expected a number from 0 to 65535'],
    ['SOA ns host 4294967296 1 1 1 1', 'invalid serial "4294967296": expected a number from 0 to 4294967295'],
    ['SOA ns host 1 1x 1 1 1', 'invalid refresh "1x": expected seconds below 2^32, or a time such as 1h30m or 1W'],
    [
      'SOA ns host 1 4294967296 1 1 1',
      'invalid refresh "4294967296": expected seconds below 2^32, or a time such as 1h30m or 1W',
    ],
    ['SOA ns host 1 1 1 1', 'the record ends after "1": expected minimum'],
    [
      `TXT "${'x'.repeat(256)}"`,
      'a string of 256 octets is too long: the limit is 255 (split it: "one part" "the next part")',
    ],
    ['TXT', 'the record ends after "TXT": expected a string'],
    ['TXT a\\999', 'invalid string "a\\999": \\999 is not an octet: expected three digits, at most 255'],
    ['CAA 0 is-sue "x"', 'invalid tag "is-sue": expected letters and digits'],
    ['TLSA 3 1 1', 'the record ends after "1": expected certificate data'],
    ['DS 1 8 2 ABC', 'invalid digest "ABC": expected hexadecimal digits, two for each octet'],
    ['DS 1 8 2 ABCD', 'invalid digest "ABCD": expected 64 hexadecimal digits for type 2'],
    ['CDS 1 8 1 ABCD', 'invalid digest "ABCD": expected 40 hexadecimal digits for type 1'],
    ['DLV 1 8 4 ABCD', 'invalid digest "ABCD": expected 96 hexadecimal digits for type 4'],
    ['ZONEMD 1 1 1 ABCD', 'invalid digest "ABCD": expected 96 hexadecimal digits for type 1'],
    ['SSHFP 4 2 0011', 'invalid fingerprint "0011": expected 64 hexadecimal digits for type 2'],
    ['SSHFP 4 2', 'the record ends after "2": expected fingerprint'],
    ['X25 ab', 'invalid address "ab": expected at least four digits'],
    ...['!^.*$!sip:a', '!^.*$!sip:a!x', '!^.*$!a!b!', '1a1b1', 'x'].map((text) => [
      `NAPTR 1 1 "u" "x" "${text}" .`,
      `invalid regular expression "${text}": expected one such as "!^.*$!sip:info@example.com!"`,
    ]),
    ['DNSKEY 256 3 8 AQ', 'invalid public key "AQ": expected base 64 with its padding'],
    ['DNSKEY 256 3 8 AR==', 'invalid public key "AR==": expected base 64 with its padding'], // bits left over
    [
      'RRSIG A 5 3 1 20030230000000 20030220173103 1 . AA==',
      'invalid expiration "20030230000000": expected YYYYMMDDHHmmSS in UTC',
    ],
    ['NSEC a A NOTYPE', 'invalid type "NOTYPE": expected one such as A or TYPE1'],
    ['LOC 91 N 0 E 0', 'the angle is above 90 degrees'],
    ['LOC 1 60 N 0 E 0', 'invalid angle "60": expected one such as 52 22 23.000 N'],
    ['LOC 1 N 1 X 0', 'invalid angle "X": expected one such as 52 22 23.000 N'],
    ['IPN 18446744073709551616', 'invalid number "18446744073709551616": expected one from 0 to 2^64 - 1'],
    [
      'EUI48 00-00-5e-00-53',
      'invalid EUI-48 "00-00-5e-00-53": expected 6 groups of 2 hexadecimal digits with "-" between them',
    ],
    ['AMTRELAY 10 0 4 a', 'the type before this word is not known: expected 0 to 3'],
    ['IPSECKEY 10 0 2 a AQID', 'invalid gateway of type 0 "a": expected a dot'],
    [
      'APL 1:192.0.2.0/33',
      'invalid address prefix "1:192.0.2.0/33": expected one such as 1:192.0.2.0/24, !1:192.0.2.64/26 or 2:2001:db8::/32',
    ],
    ['NSEC3PARAM 1 0 0 x', 'invalid salt "x": expected hexadecimal digits, or - for none'],
    ['A \\# 3 0a0000', 'the octets are not valid A data'],
    ['A \\# 4 0a0000', 'the length is 4, but 3 octets follow'],
    ['A \\# x 00', 'invalid length "x": expected octets, in decimal'],
    ['TYPE65400 \\# 1 0', 'the rdata after the length is not in hexadecimal'],
    ['MX \\# 4 000ac000', 'the octets are not valid MX data'],
    ['TYPE65400 10.0.0.1', 'TYPE65400 has no text form of its own (write the rdata as \\# LENGTH HEX)'],
    ['NSEC3 1 0 0 - ABC A', 'invalid hashed owner "ABC": expected base 32'],
  ])('%s', (text, message) => expect(read(text)).toBe(message))
})

describe('parseRdata', () => {
  const scratch = new Writer(new Uint8Array(0xffff))

  test('decompresses names against the whole message', () => {
    const octets = Uint8Array.of(1, 97, 0, 0, 10, 1, 98, 0xc0, 0)
    const reader = new Reader(octets)
    reader.position = 3
    expect([...parseRdata(reader, Rtype.MX, 6, scratch)]).toEqual([0, 10, 1, 98, 1, 97, 0])
    expect([reader.short, reader.remaining]).toEqual([false, 0])
  })

  test.each<[string, number[]]>([
    ['A', [1, 2, 3]],
    ['A', [1, 2, 3, 4, 5]],
    ['NS', []],
    ['NS', [1, 97]],
    ['MX', [0, 10]],
    ['TXT', []],
    ['TXT', [2, 97]],
    ['SOA', [0, 0, 0]],
    ['NSEC', [0, 0, 0]], // an empty window
    ['NSEC', [0, 1, 1, 64, 0, 1, 64]], // windows out of order
    ['NSEC', [0, 0, 2, 64, 0]], // a trailing zero octet
    ['LOC', [1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0]],
    ['SVCB', [0, 1, 0xc0, 0]],
    ['CERT', [0, 1, 0, 1, 8]], // no certificate
    ['IPSECKEY', [10, 1, 2, 192, 0, 2]],
    ['APL', [0, 1, 24, 2, 192, 0]], // a trailing zero octet
    ['APL', [0, 3, 8, 1, 1]],
    ['NSEC3', [1, 0, 0, 0, 4, 1]],
    ['HIP', [0, 2, 0, 1, 1]],
    ['EUI48', [1, 2, 3, 4, 5]],
    ['A6', [129, 0]],
  ])('%s of %j is malformed', (type, rdata) => {
    const reader = new Reader(Uint8Array.from(rdata))
    parseRdata(reader, rtypeOf(type)!, rdata.length, scratch)
    expect(reader.short).toBe(true)
    expect(isRdata(rtypeOf(type)!, Uint8Array.from(rdata))).toBe(false)
    expect(formatRdata(rtypeOf(type)!, Uint8Array.from(rdata))).toMatch(/^\\# /)
  })

  test('any octets give rdata or a failed reader, and never throw', async () => {
    const rtypes = Object.keys(anyRdata(anyName)).map(Number)
    await fc.assert(
      fc.property(fc.constantFrom(...rtypes, Rtype.LOC), fc.uint8Array({ maxLength: 60 }), (rtype, octets) => {
        const reader = new Reader(octets)
        const rdata = parseRdata(reader, rtype, octets.length, scratch)
        return reader.short || isRdata(rtype, rdata)
      }),
      { numRuns: 3000 },
    )
  })

  test.each(Object.entries(anyRdata(anyName)))(
    'parses well-formed rdata of type %s unchanged',
    async (rtype, rdata) => {
      await fc.assert(
        fc.property(rdata, (octets) => {
          expect(isRdata(Number(rtype), octets)).toBe(true)
          expect(parseRdata(new Reader(octets), Number(rtype), octets.length, scratch)).toEqual(octets)
        }),
        { numRuns: 30 },
      )
    },
  )
})

test.each<[string, number[]]>([
  ['DS', [0, 1, 13, 2, 0]], // a SHA-256 digest of one octet
  ['SSHFP', [4, 2]],
  ['X25', [1, 97]],
  ['NAPTR', [0, 1, 0, 1, 0, 0, 1, 120, 0]],
  ['HTTPS', [0, 1, 0, 0, 7, 0, 2, 47, 113]], // dohpath=/q
  ['HTTPS', [0, 1, 0, 0, 2, 0, 0]], // no-default-alpn
])(
  '%s of %j, which a zone file may not have, can be received, and is printed so that it can be read',
  (type, rdata) => {
    const octets = Uint8Array.from(rdata)
    const reader = new Reader(octets)
    const rr = { owner: origin, rtype: rtypeOf(type)!, rclass: 1, ttl: 60 }
    const received = parseRdata(reader, rr.rtype, octets.length, new Writer(new Uint8Array(0xffff)))
    expect([reader.short, received]).toEqual([false, octets])
    const { records, problems } = readMasterFile({ file: 'zone', text: formatRr({ ...rr, rdata: received }), origin })
    expect([problems, records[0]?.rdata]).toEqual([[], octets])
  },
)

test('printing and reading any record does not change it', async () => {
  await fc.assert(
    fc.property(anyRr(anyName), (rr) => {
      const { records, problems } = readMasterFile({ file: 'zone', text: formatRr(rr), origin })
      expect(problems).toEqual([])
      const { position, ...read } = records[0]!
      expect(read).toEqual(rr)
      expect(position).toEqual({ file: 'zone', line: 1, column: 1 })
    }),
    { numRuns: 1000 },
  )
})

test('canonical rdata has lower-case names for the older types only', () => {
  const canonical = (text: string) => {
    const rr = read(text) as { rtype: number; rdata: Uint8Array }
    return formatRdata(rr.rtype, canonicalRdata(rr.rtype, rr.rdata))
  }
  expect(canonical('MX 1 Mail.')).toBe('1 mail.')
  expect(canonical('SRV 1 1 1 Mail.')).toBe('1 1 1 mail.')
  expect(canonical('TXT Mail')).toBe('"Mail"')
  expect(canonical('HTTPS 1 Mail.')).toBe('1 Mail.')
  expect(canonical('NSEC Mail. A')).toBe('Mail. A')
})

test.each([
  ['NS Ns.a.', 'Ns.a.'],
  ['CNAME a.', 'a.'],
  ['DNAME a.', 'a.'],
  ['PTR a.', 'a.'],
  ['MX 1 a.', 'a.'],
  ['SRV 1 2 3 a.', 'a.'],
  ['HTTPS 1 . alpn=h2', '.'],
  ['SVCB 0 a.', 'a.'],
  ['TXT a.', undefined],
  ['A 192.0.2.1', undefined],
])('%s points at %s', (text, target) => {
  const rr = read(text) as { rtype: number; rdata: Uint8Array }
  const found = nameInRdata(rr.rtype, rr.rdata)
  expect(found === undefined ? undefined : formatName(found)).toBe(target)
})

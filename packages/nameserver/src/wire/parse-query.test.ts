import { formatName, Opcode, Rcode, Rtype } from '@windrose/dns'
import { composeQuery, Fixture, lines, nameOf, parse, type QueryParts } from '../testing/fixture.ts'

const octets = (hex: string): Uint8Array =>
  Uint8Array.from((hex.replace(/\s/g, '').match(/../g) ?? []).map((octet) => Number.parseInt(octet, 16)))

const text = (words: string): Uint8Array => Uint8Array.from(words, (character) => character.charCodeAt(0))

const fixture = (): Fixture =>
  new Fixture({
    zones: { 'example.org.': 'www A 192.0.2.1\n\\000\\255.bin TXT "odd"\n' },
    settings: { version: text('windrose 1'), hostname: text('ns1.fra') },
  })

/** A header with these counts, followed by the octets. */
const packet = (counts: readonly number[], rest: string, flags = '0000'): Uint8Array =>
  octets(`1234 ${flags} ${counts.map((count) => count.toString(16).padStart(4, '0')).join('')} ${rest}`)

const WWW_A = '03777777 076578616d706c65 036f7267 00 0001 0001'

describe('packets', () => {
  test.each([0, 1, 2, 11])('a packet of %d octets is not answered', (length) => {
    expect(fixture().send(new Uint8Array(length))).toBeUndefined()
  })

  test.each(['8000', '8180', 'a000'])('a packet that is a response (flags %s) is not answered', (flags) => {
    const server = fixture()
    expect(server.send(packet([1, 0, 0, 0], WWW_A, flags))).toBeUndefined()
    expect(server.count('dropped')).toBe(1)
  })

  test.each([1, 2, 3, 4, 5, 6, 7, 15])(
    'a packet of opcode %d gets NOTIMP, and its question and opcode are returned',
    (opcode) => {
      const tcp = true
      const response = fixture().ask('www.example.org. A', { tcp, message: { opcode } })
      expect(response).toMatchObject({ opcode, rcode: Rcode.NOTIMP, aa: false, answers: [] })
      expect(response.questions).toEqual([{ qname: nameOf('www.example.org.'), qtype: 1, qclass: 1 }])
    },
  )

  test('a packet with a TSIG record that is not the last record is malformed', () => {
    const tsig = '00 00fa 00ff 00000000 0000'
    const opt = '00 0029 04d0 00000000 0000'
    const rcodeOf = (...records: string[]): number =>
      parse(fixture().send(packet([1, 0, 0, records.length], `${WWW_A} ${records.join(' ')}`))).rcode
    expect([rcodeOf(opt, tsig), rcodeOf(tsig, opt)]).toEqual([Rcode.NOERROR, Rcode.FORMERR])
  })

  test('a packet with a DNS Stateful Operation is malformed over UDP, and gets only its header back', () => {
    const query = packet([1, 0, 0, 0], WWW_A, '3000')
    expect(fixture().send(query)).toEqual(octets('1234 b001 0000 0000 0000 0000'))
    expect(fixture().send(packet([0, 0, 0, 0], '', '3000'))).toEqual(octets('1234 b001 0000 0000 0000 0000'))
    expect(parse(fixture().send(packet([0, 0, 0, 0], '', '3000'), { tcp: true })).rcode).toBe(Rcode.NOTIMP)
  })

  test('a packet without a question is malformed, and gets only its header back', () => {
    expect(fixture().send(packet([0, 0, 0, 0], ''))).toEqual(octets('1234 8001 0000 0000 0000 0000'))
  })

  test('a packet with two questions is malformed, and gets the first one back', () => {
    const response = parse(fixture().send(packet([2, 0, 0, 0], `${WWW_A} ${WWW_A}`)))
    expect(response).toMatchObject({ rcode: Rcode.FORMERR, aa: false, answers: [] })
    expect(response.questions).toHaveLength(1)
  })

  test.each([
    ['a name above 255 octets', `${`3f${'61'.repeat(63)}`.repeat(4)}00 00010001`],
    ['a name that runs past the end', '03777777 0765'],
    ['a name without its root', '03777777'],
    ['a compressed name', '03777777 c00c 0001 0001'],
    ['an unknown label type', '41777777 00 0001 0001'],
    ['no type', '03777777 00'],
    ['half a type', '03777777 00 00'],
    ['no class', '03777777 00 0001'],
    ['half a class', '03777777 00 0001 00'],
  ])('a packet whose question has %s is malformed, and gets only its header back', (_, question) => {
    expect(fixture().send(packet([1, 0, 0, 0], question))).toEqual(octets('1234 8001 0000 0000 0000 0000'))
  })

  test.each([
    ['an answer', [1, 1, 0, 0], ''],
    ['an authority', [1, 0, 1, 0], ''],
    ['an additional record', [1, 0, 0, 1], ''],
    ['a second additional record', [1, 0, 0, 2], '00 0001 0001 00000000 0000'],
    ['65,535 records', [1, 0xffff, 0xffff, 0xffff], ''],
    ['a record whose data runs past the end', [1, 0, 0, 1], '00 0001 0001 00000000 0004 c00002'],
    ['a record whose name runs past the end', [1, 0, 0, 1], '3f61'],
    ['a record cut behind a pointer', [1, 0, 0, 1], 'c0'],
    ['a record of an unknown label type', [1, 0, 0, 1], '80 0001 0001 00000000 0000'],
  ])('a packet that announces %s but does not contain it is malformed', (_, counts, rest) => {
    const response = parse(fixture().send(packet(counts, `${WWW_A} ${rest}`)))
    expect(response).toMatchObject({ rcode: Rcode.FORMERR, aa: false, answers: [] })
    expect(response.questions).toHaveLength(1)
  })

  test('a packet with unused records and octets after the last one is answered', () => {
    const record = 'c00c 0001 0001 00000000 0004 c0000201'
    const response = parse(fixture().send(packet([1, 1, 1, 1], `${WWW_A} ${record.repeat(3)} ffff`)))
    expect(lines(response.answers)).toEqual(['www.example.org. 300 IN A 192.0.2.1'])
  })
})

describe('headers', () => {
  test.each([0, 1, 0x1234, 0xffff])('a response has the id %d of its query', (id) => {
    expect(fixture().ask('www.example.org. A', { message: { id } }).id).toBe(id)
  })

  test.each([true, false])('a response has RD %s like its query, and never RA', (rd) => {
    expect(fixture().ask('www.example.org. A', { message: { rd } })).toMatchObject({
      rd,
      ra: false,
      qr: true,
      aa: true,
    })
  })

  test('a response does not repeat the flags AD, CD, Z, RA, AA and TC and the rcode of the query', () => {
    const set = { ad: true, cd: true, z: true, ra: true, aa: true, tc: true, rcode: 5 }
    const response = fixture().ask('www.example.org. A', { message: set })
    expect(response).toMatchObject({ ad: false, cd: false, z: false, ra: false, tc: false, rcode: Rcode.NOERROR })
    expect(fixture().ask('www.example.com. A', { message: set })).toMatchObject({
      aa: false,
      tc: false,
      rcode: Rcode.REFUSED,
    })
  })
})

describe('questions', () => {
  test.each([
    ['outside every zone', 'www.example.com. A'],
    ['for the root', '. NS'],
    ['for a name above the zones', 'org. SOA'],
    ['of class HS', 'www.example.org. A HS'],
    ['of class 0', 'www.example.org. A 0'],
    ['for a zone transfer', 'example.org. AXFR'],
    ['for an incremental zone transfer', 'example.org. IXFR'],
    ['of class CHAOS for another name', 'example.org. TXT CH'],
    ['of class CHAOS for another type', 'version.bind. A CH'],
  ])('%s is refused, with the question and nothing else', (_, question) => {
    for (const parts of [{}, { tcp: true }] satisfies QueryParts[]) {
      const response = fixture().ask(question, parts)
      expect(response).toMatchObject({ rcode: Rcode.REFUSED, aa: false, answers: [], authorities: [], additionals: [] })
      expect(response.questions).toHaveLength(1)
      expect(response.edns).toBeUndefined()
    }
    expect(fixture().ask(question, { payload: 1232 }).edns).toMatchObject({ version: 0 })
  })

  test('a question of class ANY is answered without AA, because other classes may have more records', () => {
    const response = fixture().ask('www.example.org. A 255')
    expect(response).toMatchObject({ rcode: Rcode.NOERROR, aa: false })
    expect(lines(response.answers)).toEqual(['www.example.org. 300 IN A 192.0.2.1'])
    expect(fixture().ask('nope.example.org. A 255')).toMatchObject({ rcode: Rcode.NXDOMAIN, aa: false })
  })

  test.each([
    ['VERSION.bind.', 'windrose 1'],
    ['version.SERVER.', 'windrose 1'],
    ['hostname.bind.', 'ns1.fra'],
    ['id.server.', 'ns1.fra'],
  ])('CH TXT %s is answered with "%s"', (name, value) => {
    const response = fixture().ask(`${name} TXT CH`)
    expect(response).toMatchObject({ rcode: Rcode.NOERROR, aa: false })
    expect(lines(response.answers)).toEqual([`${name} 0 CH TXT "${value}"`])
  })

  test('a CH TXT question is refused if the setting is empty', () => {
    const server = new Fixture({ zones: { 'example.org.': '' } })
    for (const name of ['version.bind.', 'id.server.']) expect(server.ask(`${name} TXT CH`).rcode).toBe(Rcode.REFUSED)
  })

  test('names keep binary octets and the case of letters, in the question and in every owner', () => {
    const response = fixture().ask('\\000\\255.BiN.eXample.oRg. TXT')
    expect(formatName(response.questions[0]!.qname)).toBe('\\000\\255.BiN.eXample.oRg.')
    expect(lines(response.answers)).toEqual(['\\000\\255.BiN.eXample.oRg. 300 IN TXT "odd"'])
  })

  test('a question with a label of 63 octets is answered', () => {
    expect(fixture().ask(`${'x'.repeat(63)}.example.org. A`).rcode).toBe(Rcode.NXDOMAIN)
  })

  test.each([65, 257, 65535, 0, 99, 41, 250])('a query for type %d that the name lacks gets no data', (type) => {
    const response = fixture().ask('www.example.org. A', {
      message: { questions: [{ qname: nameOf('www.example.org.'), qtype: type, qclass: 1 }] },
    })
    expect(response).toMatchObject({ rcode: Rcode.NOERROR, aa: true, answers: [] })
    expect(response.authorities.map(({ rtype }) => rtype)).toEqual([Rtype.SOA])
  })
})

test('octets after the message are not read', () => {
  const query = composeQuery('www.example.org. A', { payload: 1232 })
  const cut = query.slice(0, -1)
  expect(parse(fixture().send(cut)).rcode).toBe(Rcode.FORMERR)
})

test('every opcode except QUERY is counted as NOTIMP', () => {
  const server = fixture()
  server.ask('www.example.org. A', { message: { opcode: Opcode.NOTIFY } })
  expect(server.runtime.counters[16 + Rcode.NOTIMP]).toBe(1)
})

import { composeMessage, EdnsOption, type Message, Opcode, Rclass, Rcode, type Rr, Rtype } from '@windrose/dns'
import type { ResponseSettings } from '../settings.ts'
import { composeQuery, Fixture, lines, nameOf, parse, type QueryParts } from '../testing/fixture.ts'

const NSID = Uint8Array.from([0x66, 0x72, 0x61])

const LONG_TXT = Array.from({ length: 3 }, () => `"${'t'.repeat(199)}"`).join(' ')
const LONGER_TXT = Array.from({ length: 6 }, () => `"${'t'.repeat(215)}"`).join(' ')

const fixture = (settings: Partial<ResponseSettings> = {}): Fixture =>
  new Fixture({
    zones: { 'example.org.': `www A 192.0.2.1\nlong TXT ${LONG_TXT}\nlonger TXT ${LONGER_TXT}\n` },
    settings,
  })

const OPT: Rr = { owner: nameOf('.'), rtype: Rtype.OPT, rclass: 1232, ttl: 0, rdata: new Uint8Array(0) }
const OTHER: Rr = { owner: nameOf('x.'), rtype: Rtype.A, rclass: Rclass.IN, ttl: 0, rdata: new Uint8Array(4) }

describe('queries without OPT', () => {
  test.each(['www.example.org. A', 'nope.example.org. A', 'example.com. A', 'www.example.org. ANY'])(
    '%s without an OPT gets a response without one',
    (question) => {
      const parts = { message: { rd: true }, tcp: true }
      expect(fixture({ nsid: NSID, tcpKeepalive: 300 }).ask(question, parts).edns).toBeUndefined()
    },
  )
})

describe('OPT records', () => {
  test.each(['www.example.org. A', 'nope.example.org. A', 'www.example.org. ANY', 'x. TXT CH'])(
    'an OPT of version 0 in a query for %s is answered with our payload size and nothing else',
    (question) => {
      const edns = { payloadSize: 1232, version: 0, dnssecOk: false, options: [] }
      expect(fixture({ nsid: NSID }).ask(question, { payload: 4096 }).edns).toEqual(edns)
    },
  )

  test.each(['www.example.org. A', 'nope.example.org. A', 'example.com. A', 'x. TXT CH'])(
    'an OPT of version 1 in a query for %s gets BADVERS, version 0 and no data',
    (question) => {
      const server = fixture()
      const response = server.ask(question, { version: 1, ecs: '192.0.2.0/24' })
      expect(response).toMatchObject({ rcode: Rcode.BADVERS, aa: false, answers: [], authorities: [] })
      expect(response.edns).toEqual({ payloadSize: 1232, version: 0, dnssecOk: false, options: [] })
      expect(response.questions).toHaveLength(1)
      expect(server.count('badvers')).toBe(1)
    },
  )

  test('an OPT may come before or after other additional records', () => {
    for (const additionals of [
      [OTHER, OPT],
      [OPT, OTHER],
      [OTHER, OPT, OTHER],
    ]) {
      const response = fixture().ask('www.example.org. A', { message: { additionals } })
      expect(response).toMatchObject({ rcode: Rcode.NOERROR, edns: { version: 0 } })
    }
  })

  /** The version is the second octet of the TTL. */
  const OPT1: Rr = { ...OPT, ttl: 0x10000 }
  const cut = Uint8Array.from([0, 10, 0])

  test.each<[string, Partial<Message>]>([
    ['comes twice', { additionals: [OPT, OPT] }],
    ['comes in two versions', { additionals: [OPT, OPT1] }],
    ['comes twice, in version 1', { additionals: [OPT1, OPT1] }],
    ['comes twice, with an opcode that is not implemented', { opcode: Opcode.STATUS, additionals: [OPT, OPT] }],
    ['is owned by another name than the root', { additionals: [{ ...OPT, owner: nameOf('x.') }] }],
    ['is an answer', { answers: [OPT] }],
    ['is an authority', { authorities: [OPT] }],
    ['has an option that is cut', { additionals: [{ ...OPT, rdata: cut }] }],
    ['of version 1 has an option that is cut', { additionals: [{ ...OPT1, rdata: cut }] }],
    ['has an option that runs past the end', { additionals: [{ ...OPT, rdata: Uint8Array.of(0, 10, 0, 8, 1) }] }],
    [
      'has an option that is cut behind an unknown one',
      { additionals: [{ ...OPT, rdata: Uint8Array.of(0xff, 0xff, 0, 1, 7, 0) }] },
    ],
  ])('an OPT that %s is malformed, and the response has none', (_, message) => {
    const response = fixture({ nsid: NSID }).ask('www.example.org. A', { message })
    expect(response).toMatchObject({ rcode: Rcode.FORMERR, aa: false, answers: [] })
    expect(response.questions).toHaveLength(1)
    expect(response.edns).toBeUndefined()
  })

  test.each([
    ['one OPT', composeQuery('www.example.org. A', { version: 1 })],
    ['one OPT that runs past the end', composeQuery('www.example.org. A', { payload: 1232 })],
  ])('a message that announces two records and has %s is malformed', (_, packet) => {
    packet[11] = 2
    expect(parse(fixture().send(packet))).toMatchObject({ rcode: Rcode.FORMERR, answers: [] })
    expect(parse(fixture().send(packet)).edns).toBeUndefined()
  })

  test('an OPT of version 1 gets BADVERS with any opcode; with version 0 it is NOTIMP', () => {
    const message = { opcode: Opcode.STATUS }
    expect(fixture().ask('www.example.org. A', { version: 1, message }).rcode).toBe(Rcode.BADVERS)
    const notimp = fixture().ask('www.example.org. A', { payload: 1232, message })
    expect(notimp).toMatchObject({ rcode: Rcode.NOTIMP, edns: { version: 0, options: [] } })
  })

  test('a response has an OPT even if the question is missing', () => {
    const response = parse(
      fixture().send(composeMessage({ ...parse(composeQuery('. A', { payload: 512 })), questions: [] })),
    )
    expect(response).toMatchObject({ rcode: Rcode.FORMERR, questions: [], edns: { version: 0, options: [] } })
  })

  test.each([true, false])('the DO bit (%s) is returned', (dnssecOk) => {
    expect(fixture().ask('www.example.org. A', { dnssecOk }).edns).toMatchObject({ dnssecOk })
    expect(fixture().ask('www.example.org. A', { dnssecOk }).edns).not.toHaveProperty('flags')
  })

  test('an OPT with other flags gets none of them back', () => {
    const ttl = 0x0000ffff
    const response = fixture().ask('www.example.org. A', { message: { additionals: [{ ...OPT, ttl }] } })
    expect(response.edns).toEqual({ payloadSize: 1232, version: 0, dnssecOk: true, options: [] })
  })
})

describe('EDNS options', () => {
  test.each([
    ['of unknown type', { code: 65001, data: Uint8Array.of(1, 2, 3) }],
    ['of unknown type without data', { code: 65001, data: new Uint8Array(0) }],
    ['for padding', { code: EdnsOption.PADDING, data: new Uint8Array(40) }],
    ['for keepalive with a timeout, over UDP,', { code: EdnsOption.TCP_KEEPALIVE, data: Uint8Array.of(1, 2) }],
    ['for keepalive, over UDP,', { code: EdnsOption.TCP_KEEPALIVE, data: new Uint8Array(0) }],
  ])('an option %s is ignored', (_, option) => {
    const response = fixture({ tcpKeepalive: 300 }).ask('www.example.org. A', { options: [option] })
    expect(response).toMatchObject({ rcode: Rcode.NOERROR, edns: { options: [] } })
    expect(response.answers).toHaveLength(1)
  })

  test("an NSID option gets the name server's identifier, whatever data it has", () => {
    for (const data of [new Uint8Array(0), Uint8Array.of(1, 2)]) {
      const options = [{ code: EdnsOption.NSID, data }]
      for (const question of ['www.example.org. A', 'nope.example.org. A']) {
        expect(fixture({ nsid: NSID }).ask(question, { options }).edns!.options).toEqual([
          { code: EdnsOption.NSID, data: NSID },
        ])
      }
      expect(fixture().ask('www.example.org. A', { options }).edns!.options).toEqual([])
    }
  })

  test('a response to EDNS over TCP always has the keepalive option', () => {
    const options = [{ code: EdnsOption.TCP_KEEPALIVE, data: Uint8Array.of(0x01, 0x72) }]
    expect(fixture({ tcpKeepalive: 370 }).ask('www.example.org. A', { tcp: true, payload: 512 }).edns!.options).toEqual(
      options,
    )
    expect(fixture().ask('www.example.org. A', { tcp: true, payload: 512 }).edns!.options).toEqual([])
  })

  test('a keepalive option with a timeout in a TCP query is answered like one without', () => {
    const options = [{ code: EdnsOption.TCP_KEEPALIVE, data: Uint8Array.of(1, 2) }]
    expect(fixture({ tcpKeepalive: 370 }).ask('www.example.org. A', { tcp: true, options })).toMatchObject({
      rcode: Rcode.NOERROR,
      edns: { options: [{ data: Uint8Array.of(0x01, 0x72) }] },
    })
  })
})

describe('sizes of responses', () => {
  const whole = (name: string): number => composeQuery(`${name} TXT`).length
  const isTruncated = (question: string, parts: QueryParts): boolean => {
    const server = fixture()
    const response = server.ask(question, parts)
    expect(response).toMatchObject({ aa: true, rcode: Rcode.NOERROR, authorities: [], additionals: [] })
    expect(response.answers).toHaveLength(response.tc ? 0 : 1)
    expect(response.edns === undefined).toBe(parts.payload === undefined)
    expect(server.count('truncated')).toBe(response.tc ? 1 : 0)
    return response.tc
  }

  // 12 octets + question, 12 + 600 of TXT, 11 of OPT.
  const size = whole('long.example.org.') + 12 + 600 + 11
  test.each([
    ['without EDNS', {}, true],
    ['with 512 offered', { payload: 512 }, true],
    ['with one octet less than it has offered', { payload: size - 1 }, true],
    ['with exactly its octets offered', { payload: size }, false],
    ['with 4096 offered', { payload: 4096 }, false],
    ['over TCP', { tcp: true }, false],
    ['over TCP with 512 offered', { tcp: true, payload: 512 }, false],
  ])('a response of 600 octets %s is truncated: %#', (_, parts, expected) => {
    expect(isTruncated('long.example.org. TXT', parts)).toBe(expected)
  })

  test.each([
    ['with 600 offered', { payload: 600 }, true],
    ['with 1200 offered', { payload: 1200 }, true],
    ['with 4096 offered, of which this server uses 1232', { payload: 4096 }, true],
    ['with 65,535 offered', { payload: 65535 }, true],
    ['over TCP', { tcp: true, payload: 512 }, false],
  ])('a response of 1300 octets %s is truncated: %#', (_, parts, expected) => {
    expect(isTruncated('longer.example.org. TXT', parts)).toBe(expected)
  })

  test.each([0, 1, 511])('a response may have 512 octets if the client offers %d', (payload) => {
    const server = new Fixture({ zones: { 'example.org.': `text TXT "${'t'.repeat(200)}" "${'t'.repeat(200)}"\n` } })
    expect(server.ask('text.example.org. TXT', { payload })).toMatchObject({ tc: false })
    expect(server.ask('text.example.org. TXT', { payload }).answers).toHaveLength(1)
  })

  test('a response is limited by the setting if the client offers more', () => {
    const server = fixture({ udpPayload: 2048 })
    expect(server.ask('longer.example.org. TXT', { payload: 4096 })).toMatchObject({
      tc: false,
      edns: { payloadSize: 2048 },
    })
    expect(server.ask('longer.example.org. TXT', { payload: 1300 }).tc).toBe(true)
  })

  test('a truncated response keeps its options', () => {
    const options = [{ code: EdnsOption.NSID, data: new Uint8Array(0) }]
    const server = fixture({ nsid: NSID })
    const response = server.ask('long.example.org. TXT', { payload: 512, options, ecs: '192.0.2.0/24' })
    expect(response.tc).toBe(true)
    expect(response.edns!.options.map(({ code }) => code)).toEqual([EdnsOption.CLIENT_SUBNET, EdnsOption.NSID])
  })

  test('a response has room for the longest question with every option', () => {
    const label = 'x'.repeat(61)
    const qname = `${label}.${label}.${label}.${'x'.repeat(53)}.example.org.`
    const options = [{ code: EdnsOption.NSID, data: new Uint8Array(0) }]
    const server = fixture({ nsid: new Uint8Array(128) })
    const octets = server.send(composeQuery(`${qname} A`, { options, ecs: '2a00::/128' }), { tcp: false })!
    expect(octets.length).toBeLessThanOrEqual(1232)
    expect(parse(octets)).toMatchObject({ rcode: Rcode.NXDOMAIN, tc: false })
    expect(
      server.send(composeQuery(`${qname} A`, { options, ecs: '2a00::/128', payload: 512 }))!.length,
    ).toBeLessThanOrEqual(512)
  })
})

test('a query with EDNS is counted, and also one with a client subnet', () => {
  const server = fixture()
  server.ask('www.example.org. A')
  server.ask('www.example.org. A', { payload: 512 })
  server.ask('www.example.org. A', { ecs: '192.0.2.0/24' })
  expect([server.count('queriesUdp4'), server.count('edns'), server.count('clientSubnet')]).toEqual([3, 2, 1])
  expect(lines(server.ask('www.example.org. A').answers)).toEqual(['www.example.org. 300 IN A 192.0.2.1'])
})

import { formatName, Opcode, Rclass, Rcode, ROOT, Rtype } from '@windrose/dns'
import { buildPrefixList, readPrefix } from '@windrose/ip'
import { Counter } from './counters.ts'
import { createGains } from './protection/gain-limit.ts'
import { RELAYED, respond } from './respond.ts'
import { ambientFrom, Runtime } from './runtime.ts'
import { APEX_RECORDS, composeQuery, exchangeOf, Fixture, parse } from './testing/fixture.ts'

const primaries = buildPrefixList([readPrefix('192.0.2.53').prefix])
const { snapshot } = new Fixture({
  zones: { 'example.org.': `${APEX_RECORDS}ns1 A 192.0.2.53` },
  settings: { takesUpdates: true, tsigKeys: [{}], primaries },
})
const TSIG = { owner: ROOT, rtype: Rtype.TSIG, rclass: Rclass.ANY, ttl: 0, rdata: new Uint8Array() }

function send(message, { isAccepted = true, hasRoom = true, from = '192.0.2.1' } = {}) {
  const notified: string[] = []
  const ambient = {
    ...ambientFrom(() => 0),
    protection: { gains: createGains(0), cookieSecret: new Uint8Array(16) },
    checkTsig: () => ({ isAccepted, octets: 0, sign: (answer) => answer }),
    relay: { hasRoom, notify: (zone) => notified.push(formatName(zone)) },
  }
  const exchange = exchangeOf(composeQuery('example.org. SOA', { message, payload: 1232 }), { from })
  const length = respond(exchange, new Runtime(ambient, snapshot))
  const response = length > 0 ? parse(exchange.out.slice(0, length)) : undefined
  return { length, response, notified, rejected: ambient.counters[Counter.updatesRejected] }
}

test('an UPDATE with a valid signature is left to the main thread', () => {
  expect(send({ opcode: Opcode.UPDATE, additionals: [TSIG], edns: undefined })).toMatchObject({
    length: RELAYED,
    rejected: 0,
  })
})

test.each([
  ['without a signature', {}, {}, Rcode.REFUSED],
  ['without a zone', { questions: [] }, {}, Rcode.FORMERR],
  ['with a wrong signature', { additionals: [TSIG], edns: undefined }, { isAccepted: false }, Rcode.NOTAUTH],
  ['while too many wait', { additionals: [TSIG], edns: undefined }, { hasRoom: false }, Rcode.SERVFAIL],
])('the thread itself answers an UPDATE %s', (_, message, options, rcode) => {
  expect(send({ opcode: Opcode.UPDATE, ...message }, options)).toMatchObject({
    response: { rcode, opcode: Opcode.UPDATE },
    rejected: 1,
  })
})

test('an unsigned UPDATE gets the extended error Prohibited', () => {
  expect(send({ opcode: Opcode.UPDATE }).response.edns.options).toEqual([{ code: 15, data: Uint8Array.of(0, 18) }])
})

test('a NOTIFY is passed on with its zone, but only from a primary', () => {
  expect(send({ opcode: Opcode.NOTIFY }, { from: '192.0.2.53' }).notified).toEqual(['example.org.'])
  expect(send({ opcode: Opcode.NOTIFY }).notified).toEqual([])
})

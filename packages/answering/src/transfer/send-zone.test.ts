import {
  composeMessage,
  type Message,
  type Name,
  parseMessage,
  queryMessage,
  Rclass,
  type Rr,
  Rtype,
  readMasterFile,
  readName,
} from '@windrose/dns'
import { buildPrefixList, readPrefix } from '@windrose/ip'
import type { TsigKey, ZoneCopy } from '@windrose/nameserver'
import { buildZone } from '@windrose/zone'
import { readTsigKey } from '../../../config/src/zones/tsig-key.ts'
import { sendZone, type TransferEvent } from './send-zone.ts'
import { TsigSession } from './tsig.ts'

const APEX = readName('example.org.') as Name
const NOW = 1_800_000_000_000
const SOURCE = { source: Uint8Array.of(192, 0, 2, 7), family: 4 } as const
const makeTsigKey = (name: string, secret = 'c2VjcmV0'): TsigKey =>
  readTsigKey(`key "${name}" { algorithm hmac-sha512; secret "${secret}"; };`) as TsigKey
const fleet = makeTsigKey('fleet')

function copyOf(records: string, rules: Omit<ZoneCopy, 'image'> = {}): ZoneCopy {
  const text = `$TTL 300\n@ SOA ns hostmaster 7 1h 15m 1w 60\n@ NS ns\nns A 192.0.2.53\n${records}`
  const file = readMasterFile({ file: 'zone', text, origin: APEX, include: () => ({ problem: 'none' }) })
  const position = { file: 'zone', line: 1, column: 1 }
  const { zone } = buildZone({ apex: APEX, records: file.records, steered: [], position })
  return { image: zone!.image, ...rules }
}

interface Asking {
  readonly qtype?: number
  readonly qname?: Name
  readonly session?: TsigSession | undefined
  readonly authorities?: readonly Rr[]
}

/** The messages that answer a question; undefined if there is no transfer. */
const events: string[] = []
function ask(copy: ZoneCopy, { qtype = Rtype.AXFR, qname = APEX, session, authorities = [] }: Asking = {}) {
  const query = composeMessage({ ...queryMessage({ qname, qtype, id: 99 }), authorities })
  const options = { copies: [copy], keys: [fleet], sign: () => new Uint8Array(64), now: () => NOW }
  events.length = 0
  const onTransfer = ({ message }: TransferEvent): unknown => events.push(message)
  const messages = sendZone(session?.sign(query) ?? query, SOURCE, { ...options, onTransfer })
  return messages && [...{ [Symbol.iterator]: () => messages }]
}

const read = (octets: Uint8Array): Message => parseMessage(octets) as Message

test('a large zone is sent in several messages, and each signature covers the one before', () => {
  const names = Array.from({ length: 3000 }, (_, i) => `n${i} A 10.0.${i >> 8}.${i & 255}`).join('\n')
  const large = `large TXT ${'"'.concat('x'.repeat(250), '" ').repeat(240)}`
  const session = new TsigSession(fleet, () => NOW)
  const messages = ask(copyOf(`${names}\n${large}`, { key: fleet }), { session })!
  expect(messages.length).toBeGreaterThan(3)
  expect(messages.map((message) => session.check(message))).toEqual(messages.map(() => undefined))
  const records = messages.flatMap((message) => read(message).answers)
  expect(records).toHaveLength(3001 + 4)
  expect([records[0]!.rtype, records.at(-1)!.rtype]).toEqual([Rtype.SOA, Rtype.SOA])
  expect(read(messages[1]!)).toMatchObject({ id: 99, qr: true, aa: true, rcode: 0 })
})

test('a missing message makes the next signature wrong', () => {
  const names = Array.from({ length: 3000 }, (_, i) => `n${i} A 10.0.${i >> 8}.${i & 255}`).join('\n')
  const session = new TsigSession(fleet, () => NOW)
  const [first, , third] = ask(copyOf(names, { key: fleet }), { session })!
  expect([session.check(first!), session.check(third!)]).toEqual([undefined, 'the signature is wrong'])
})

test.each<[string, Omit<ZoneCopy, 'image'>, Asking, string]>([
  ['without the key', { key: fleet }, {}, 'the query is not signed'],
  [
    'with another key',
    { key: fleet },
    { session: new TsigSession(makeTsigKey('other'), () => NOW) },
    'BADKEY, unknown key',
  ],
  [
    'with another secret',
    { key: fleet },
    { session: new TsigSession(makeTsigKey('fleet', 'b3RoZXI='), () => NOW) },
    'BADSIG, the secrets differ',
  ],
  [
    'an hour late',
    { key: fleet },
    { session: new TsigSession(fleet, () => NOW - 3_600_000) },
    'BADTIME, the clocks differ',
  ],
  [
    'from another network',
    { allow: buildPrefixList([readPrefix('192.0.3.0/24')!.prefix]) },
    {},
    '"allow" does not list this address',
  ],
  ['for another name', {}, { qname: readName('www.example.org.') as Name }, ''],
  ['of another type', {}, { qtype: Rtype.SOA }, ''],
])('a query %s gets no zone, and a client that wants one is logged', (_, rules, asking, reason) => {
  expect(ask(copyOf('', rules), asking)).toBeUndefined()
  expect(events).toEqual(reason === '' ? [] : [`refused to transfer example.org. to 192.0.2.7: ${reason}`])
})

test('a zone with its own key is not transferred with the key of another zone of the server', () => {
  const own = makeTsigKey('own', 'b3du')
  const copy = copyOf('', { key: own })
  expect(ask(copy, { session: new TsigSession(fleet, () => NOW) })).toBeUndefined()
  expect(events).toEqual(['refused to transfer example.org. to 192.0.2.7: BADKEY, unknown key'])
  expect(ask(copy, { session: new TsigSession(own, () => NOW) })).toHaveLength(1)
})

test('a transfer is reported when its last message was taken', () => {
  ask(copyOf(''))
  expect(events).toEqual(['transferred example.org. to 192.0.2.7: serial 7'])
  ask(copyOf(''), { qtype: Rtype.SOA })
  expect(events).toEqual([])
})

test('a client in an allowed network needs no key, and gets signed messages if its query is signed', () => {
  const allow = buildPrefixList([readPrefix('192.0.2.0/24')!.prefix])
  expect(ask(copyOf('', { allow }))).toHaveLength(1)
  const session = new TsigSession(fleet, () => NOW)
  expect(session.check(ask(copyOf('', { allow }), { session })![0]!)).toBeUndefined()
})

test('IXFR from an SOA without data gets the whole zone', () => {
  const soa = { ...read(ask(copyOf(''))![0]!).answers[0]!, rclass: Rclass.ANY, rdata: new Uint8Array(0) }
  const [message] = ask(copyOf(''), { qtype: Rtype.IXFR, authorities: [soa] })!
  expect(read(message!).answers).toHaveLength(4)
})

test.each([
  [6, 4],
  [7, 1],
  [8, 1],
])('IXFR from serial %d gets %d records', (serial, count) => {
  const soa = read(ask(copyOf(''))![0]!).answers[0]!
  const rdata = Uint8Array.from(soa.rdata)
  rdata[rdata.length - 17] = serial
  const [message] = ask(copyOf(''), { qtype: Rtype.IXFR, authorities: [{ ...soa, rdata }] })!
  expect(read(message!).answers).toHaveLength(count)
})

import { createServer, type Server, type Socket } from 'node:net'
import {
  composeMessage,
  type Message,
  type Name,
  parseMessage,
  queryMessage,
  type Rr,
  Rtype,
  readName,
} from '@windrose/dns'
import { frameMessage } from '@windrose/dns-client'
import type { TsigKey } from '@windrose/nameserver'
import { readTsigKey } from '../../../config/src/zones/tsig-key.ts'
import { readSoaTimes } from '../../../dns/src/rdata/soa-times.ts'
import { type ReceivedZone, receiveZone, type ZoneRequest } from './receive-zone.ts'
import { openQuery, TsigSession } from './tsig.ts'

const nameOf = (text: string): Name => readName(text) as Name
const APEX = nameOf('example.org.')
const makeTsigKey = (secret: string, name = 'fleet'): TsigKey =>
  readTsigKey(`key "${name}" { algorithm hmac-sha256; secret "${secret}"; };`) as TsigKey

const record = (owner: string, rtype: number, rdata: number[]): Rr => ({
  owner: nameOf(owner),
  rtype,
  rclass: 1,
  ttl: 300,
  rdata: Uint8Array.from(rdata),
})
const soa = (serial: number): Rr =>
  record('example.org.', Rtype.SOA, [0, 0, 0, 0, 0, serial, 0, 0, 0, 10, 0, 0, 0, 5, 0, 0, 0, 99, 0, 0, 0, 60])
const A = record('www.example.org.', Rtype.A, [192, 0, 2, 1])

/** A primary that answers an AXFR with `send`. With a key, it signs the first `count` messages of each answer. */
async function withPrimary(
  send: (socket: Socket, answer: (...records: Rr[]) => Buffer) => void,
  request: Partial<ZoneRequest> = {},
  signing?: { key: TsigKey; count: number },
): Promise<ReceivedZone> {
  const server: Server = createServer((socket) => {
    socket.on('error', () => undefined)
    socket.on('data', (octets) => {
      const { id, questions } = parseMessage(octets.subarray(2)) as Message
      const session = signing && openQuery(octets.subarray(2), [signing.key], Date.now)!.session!
      let sent = 0
      const answer = (...answers: Rr[]): Buffer => {
        const message = composeMessage({ ...queryMessage({ ...questions[0]!, id }), qr: true, answers })
        return frameMessage(session && sent++ < signing.count ? session.sign(message) : message)
      }
      if (questions[0]!.qtype === Rtype.SOA) socket.write(answer(soa(7)))
      else send(socket, answer)
    })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as { port: number }
  try {
    return await receiveZone(
      { address: '127.0.0.1', port },
      { apex: APEX, key: undefined, serial: undefined, now: Date.now, ...request },
    )
  } finally {
    server.close()
  }
}

test('a zone is received in any number of messages and pieces, and starts with the times of its SOA', async () => {
  const received = await withPrimary((socket, answer) => {
    const all = Buffer.concat([answer(soa(7), A), answer(A), answer(soa(7))])
    for (let i = 0; i < all.length; i += 7) socket.write(all.subarray(i, i + 7))
  })
  expect(received).toMatchObject({ kind: 'new', serial: 7 })
  const { text } = received as { text: string }
  expect(text.split('\n').slice(1)).toEqual([
    'www.example.org. 300 IN A 192.0.2.1',
    'www.example.org. 300 IN A 192.0.2.1',
    '',
  ])
  expect(readSoaTimes(text)).toEqual({ serial: 7, refresh: 10, retry: 5, expire: 99 })
})

test.each([
  [6, 'new'],
  [7, 'current'],
  [8, 'failed'],
  // Serial numbers wrap around.
  [0xffffffff, 'new'],
])('with serial %d here, serial 7 of the primary is %s', async (serial, kind) => {
  expect(await withPrimary((socket, answer) => socket.write(answer(soa(7), soa(7))), { serial })).toMatchObject({
    kind,
  })
})

test.each<[string, string, Parameters<typeof withPrimary>[0]]>([
  ['ends early', 'ended too early', (socket, answer) => socket.end(answer(soa(7), A))],
  ['is malformed', 'malformed', (socket) => socket.write(Buffer.of(0, 3, 1, 2, 3))],
  ['does not begin with the SOA', 'does not have this zone', (socket, answer) => socket.write(answer(A, soa(7)))],
  ['is reset', 'ECONNRESET', (socket) => socket.resetAndDestroy()],
])('a transfer that %s fails with the reason', async (_, reason, send) => {
  expect(await withPrimary(send)).toEqual({ kind: 'failed', reason: expect.stringContaining(reason) })
})

test('a transfer without an end is aborted at 128 MiB', async () => {
  const large = record('big.example.org.', 65_280, new Array(60_000).fill(120))
  const received = await withPrimary((socket, answer) => {
    const next = answer(large)
    // Octets count in every section, but an additional record does not have to be printed 2,000 times.
    next.writeUInt16BE(0, 2 + 6)
    next.writeUInt16BE(next.readUInt16BE(2 + 10) + 1, 2 + 10)
    const send = (): void => {
      while (socket.writable && socket.write(next));
    }
    socket.on('drain', send)
    socket.write(answer(soa(7)))
    send()
  })
  expect(received).toEqual({ kind: 'failed', reason: 'the zone is larger than 128 MiB' })
})

test('an unsigned answer is refused if a key is configured', async () => {
  const received = await withPrimary(() => undefined, { key: makeTsigKey('c2VjcmV0') })
  expect(received).toEqual({ kind: 'failed', reason: expect.stringContaining('not signed') })
})

test('a signed transfer is refused if its last message is not signed', async () => {
  const key = makeTsigKey('c2VjcmV0')
  const signing = (count: number): Promise<ReceivedZone> =>
    withPrimary(
      (socket, answer) => socket.write(Buffer.concat([answer(soa(7)), answer(A, soa(7))])),
      { key },
      { key, count },
    )
  expect(await signing(2)).toMatchObject({ kind: 'new' })
  expect(await signing(1)).toEqual({ kind: 'failed', reason: 'the last message is not signed' })
})

describe('signatures', () => {
  const query = composeMessage(queryMessage({ qname: APEX, qtype: Rtype.AXFR, id: 1 }))
  /** Signs the first message of the answer as the other side would: the same octets, preceded by the signature of the request. */
  const at = (seconds: number, key = makeTsigKey('c2VjcmV0')): Uint8Array =>
    new TsigSession(key, () => seconds * 1000).sign(query)

  test('the signature of the query is not valid for the answer', () => {
    const session = new TsigSession(makeTsigKey('c2VjcmV0'), () => 1000)
    expect(session.check(session.sign(query))).toBe('the signature is wrong')
    expect(session.isComplete).toBe(false)
  })

  test('a signature with another key is reported as such', () => {
    expect(new TsigSession(makeTsigKey('c2VjcmV0'), () => 1000).check(at(1, makeTsigKey('c2VjcmV0', 'other')))).toMatch(
      'another key',
    )
  })
})

test.each([
  ['key "a" { algorithm hmac-md5; secret "AAAA"; };', 'hmac-md5'],
  ['key "a" { algorithm hmac-sha256; };', 'no secret'],
  ['secret', 'windrose keys tsig'],
])('%s is not a valid key', (text, problem) => {
  expect(readTsigKey(text)).toEqual({ problem: expect.stringContaining(problem) })
})

test('a transfer fails when its signal is aborted, before it or in its middle', async () => {
  const controller = new AbortController()
  const attempt = () => withPrimary(() => controller.abort(), { signal: controller.signal })
  expect([await attempt(), await attempt()]).toMatchObject([{ kind: 'failed' }, { kind: 'failed' }])
})

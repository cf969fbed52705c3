import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { readName } from '@windrose/dns'
import dns2 from 'dns2'
import { AliasResolver } from './alias-resolver.ts'

const { Packet } = dns2

/** A resolver on loopback that returns these answers, by type: addresses, or an rcode. */
let answers: { A: readonly string[] | number; AAAA: readonly string[] | number }
let socket: Socket
let port: number
let resolver: AliasResolver
let changes: number
let now: number
let ttl: number

beforeEach(async () => {
  answers = { A: ['192.0.2.1'], AAAA: ['2001:db8::1'] }
  changes = 0
  now = 5000
  ttl = 60
  socket = createSocket('udp4')
  socket.on('message', (message, peer) => {
    const query = Packet.parse(message)
    const [question] = query.questions
    const type = question!.type === Packet.TYPE.AAAA ? 'AAAA' : 'A'
    const response = Packet.createResponseFromRequest(query)
    const answer = answers[type]
    if (typeof answer === 'number') response.header.rcode = answer
    else {
      response.answers = answer.map((address) => ({
        name: question!.name,
        type: Packet.TYPE[type],
        class: Packet.CLASS.IN,
        ttl,
        address,
      })) as typeof response.answers
    }
    socket.send(response.toBuffer(), peer.port, peer.address)
  })
  socket.bind(0, '127.0.0.1')
  await once(socket, 'listening')
  port = socket.address().port
  resolver = new AliasResolver({
    servers: [`127.0.0.1:${port}`],
    log: { info: () => undefined, warn: () => undefined, error: () => undefined },
    now: () => now,
  })
  resolver.follow(() => changes++)
})

afterEach(() => {
  resolver.stop()
  socket.close()
})

const failures = (): readonly string[] =>
  resolver.states.map(({ failure }) => failure).filter((failure) => failure !== '')

const NAME = { key: 'cdn', text: 'cdn.example.net', name: readName('cdn.example.net.') }

async function until(condition: () => boolean): Promise<void> {
  const deadline = Date.now() + 100_000
  while (!condition()) {
    if (Date.now() > deadline) throw new Error('waited in vain')
    await new Promise((resolve) => setTimeout(resolve, 10))
  }
}

test('resolves both address families, and notifies once', async () => {
  resolver.setNames([NAME])
  await resolver.settled()
  expect(changes).toBe(1)
  const found = resolver.current.get('cdn')!
  expect(found.ipv4).toEqual([Uint8Array.of(192, 0, 2, 1)])
  expect(found.ipv6[0]!.length).toBe(16)
  expect(found.ttl).toBe(60)
  expect(resolver.states).toMatchObject([{ name: 'cdn.example.net', resolvedAt: 5000, failure: '' }])
})

test('a name with addresses of one family has none of the other', async () => {
  answers.AAAA = []
  resolver.setNames([NAME])
  await resolver.settled()
  expect(resolver.current.get('cdn')).toMatchObject({ ipv6: [] })
  expect(failures()).toEqual([])
})

test('a lookup that fails for one address family does not affect the other', async () => {
  answers.AAAA = 2
  resolver.setNames([NAME])
  await resolver.settled()
  expect(resolver.current.get('cdn')!.ipv4).toEqual([Uint8Array.of(192, 0, 2, 1)])
  expect(failures()).toEqual(['AAAA: the resolver answered SERVFAIL'])
})

test('addresses of one family are refreshed when their TTL ends, although the lookup of the other always fails', async () => {
  answers.AAAA = 2
  ttl = 10
  const delays: number[] = []
  const wait = globalThis.setTimeout
  const hurried = (run: () => void, ms: number): unknown => {
    if (ms >= 1000) delays.push(ms)
    // The wait for an answer keeps its length.
    return wait(run, ms === 2000 ? ms : Math.min(ms, 10))
  }
  const spy = jest.spyOn(globalThis, 'setTimeout').mockImplementation(hurried as typeof setTimeout)
  resolver.setNames([NAME])
  await until(() => delays.filter((ms) => ms !== 2000).length > 6)
  spy.mockRestore()
  expect(Math.max(...delays)).toBe(10_000)
})

test('when the resolver fails, the alias has no addresses and its state says why', async () => {
  answers = { A: 2, AAAA: 2 }
  resolver.setNames([NAME])
  await resolver.settled()
  expect(resolver.current.size).toBe(0)
  expect(changes).toBe(1)
  expect(failures()).toEqual(['the resolver answered SERVFAIL'])
})

test.each([
  ['does not exist', { A: 3, AAAA: 3 }, 'the name does not exist'],
  ['has no address', { A: [], AAAA: [] }, 'the name has no address'],
])('a name that %s keeps its addresses for half a minute, and then has none', async (_, given, failure) => {
  ttl = 1
  resolver.setNames([NAME])
  await resolver.settled()
  answers = given
  await until(() => failures().length > 0)
  expect(failures()).toEqual([failure])
  expect(resolver.current.get('cdn')!.ipv4).toHaveLength(1)
  now += 30_000
  await until(() => changes === 2)
  expect(resolver.current.get('cdn')).toMatchObject({ ipv4: [], ipv6: [] })
})

test('retries after a failure', async () => {
  answers = { A: 2, AAAA: 2 }
  resolver.setNames([NAME])
  await until(() => failures().length > 0)
  answers = { A: ['192.0.2.7'], AAAA: [] }
  await until(() => changes === 2)
  expect(resolver.current.get('cdn')!.ipv4).toEqual([Uint8Array.of(192, 0, 2, 7)])
})

test('keeps the addresses of names that stay, and forgets the others', async () => {
  resolver.setNames([NAME, { key: 'old', text: 'old.example.net', name: readName('old.example.net.') }])
  await resolver.settled()
  resolver.setNames([NAME])
  expect(resolver.states).toMatchObject([{ name: 'cdn.example.net', resolvedAt: 5000 }])
  expect(changes).toBe(2)
})

import { createSocket } from 'node:dgram'
import { networkInterfaces } from 'node:os'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { addresses, dig } from '../support/dig.ts'
import { hostilePacket, seededRandom } from '../support/mutations.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { TcpClient } from '../support/tcp-client.ts'
import { composeQuery, readResponse, UdpClient } from '../support/udp-client.ts'
import { AMERICA, ASHBURN, FRANKFURT, LONDON, WITH_COUNTRIES } from '../support/zone.ts'

/** A port at which the server with mmsg listens on all addresses. */
let everywhere: number
const servers = new Map<string, TestServer>()

beforeAll(async () => {
  everywhere = await freePort('0.0.0.0')
  const listen = (port: number) => [`127.0.0.1:${port}`, `[::1]:${port}`, `0.0.0.0:${everywhere}`, `[::]:${everywhere}`]
  servers.set('mmsg', await startServer(WITH_COUNTRIES, { transport: 'mmsg', listen }))
  servers.set('dgram', await startServer(WITH_COUNTRIES, { transport: 'dgram' }))
})

afterAll(async () => {
  for (const server of servers.values()) expect(await server.stop()).toBe(0)
})

describe.each(['mmsg', 'dgram'] as const)('UDP by %s', (transport) => {
  let server: TestServer
  const closers: { close(): void }[] = []

  beforeAll(() => {
    server = servers.get(transport)!
  })

  afterAll(() => {
    for (const closer of closers) closer.close()
  })

  const ask = (...question: string[]) => dig('127.0.0.1', server.port, ...question)

  test('the chosen transport is in use', async () => {
    expect((await statusOf(server)).transport.name).toBe(transport)
  })

  test.each(['127.0.0.1', '::1'])('answers steered and static names and denials at %s', async (host) => {
    const askHost = (...question: string[]) => dig(host, server.port, ...question)
    const steered = await askHost('www.gslb.example', `+subnet=${LONDON}`)
    expect(addresses(steered)).toEqual([FRANKFURT])
    expect(steered.subnet).toMatch(/^81\.2\.69\.0\/24\/(?:[1-9]|1\d|2[0-4])$/)
    expect(addresses(await askHost('www.gslb.example', `+subnet=${AMERICA}`))).toEqual([ASHBURN])
    expect(await askHost('static.gslb.example')).toMatchObject({
      status: 'NOERROR',
      flags: ['qr', 'aa', 'rd'],
      answer: ['static.gslb.example. 3600 A 192.0.2.80'],
    })
    expect(await askHost('nothing.gslb.example')).toMatchObject({ status: 'NXDOMAIN', answer: [] })
  })

  test('a response that is too long for UDP is truncated, and complete over TCP', async () => {
    const cut = await ask('big.gslb.example', 'TXT', '+ignore')
    expect(cut).toMatchObject({ flags: ['qr', 'aa', 'tc', 'rd'], answer: [] })
    const whole = await ask('big.gslb.example', 'TXT')
    expect(whole.text).toContain('(TCP)')
    expect(whole.answer).toHaveLength(1)
  })

  test('packets that are not DNS messages do no harm if they are empty, too short or too long', async () => {
    const noise = createSocket('udp4')
    const heard: number[] = []
    noise.on('message', (packet) => heard.push(packet.length))
    const long = new Uint8Array(20_000)
    long.set(composeQuery({ name: 'static.gslb.example', id: 7 }))
    // It announces more records than fit into it, and the missing ones may have been cut off.
    long[7] = 1
    for (const packet of [new Uint8Array(0), new Uint8Array(1), new Uint8Array(11), long]) {
      for (let i = 0; i < 70; i++) noise.send(packet, server.port, '127.0.0.1')
    }
    const client = new UdpClient('127.0.0.1', server.port)
    try {
      expect((await client.ask({ name: 'static.gslb.example' }))?.addresses).toBe('192.0.2.80')
      expect((await statusOf(server)).threads.map(({ restarts }) => restarts)).toEqual([0, 0])
      // Only the long ones get a response: a format error with header and question.
      expect(heard.every((length) => length < 60)).toBe(true)
    } finally {
      noise.close()
      client.close()
    }
  })

  test('2,000 noisy and damaged packets over UDP and 200 over TCP leave every thread alive and answering', async () => {
    const random = seededRandom(4711)
    const good = composeQuery({ name: 'www.gslb.example', subnet: LONDON, id: 7 })
    const [noise, asker] = [new UdpClient('127.0.0.1', server.port), new UdpClient('127.0.0.1', server.port)]
    closers.push(noise, asker)
    for (let i = 0; i < 2000; i++) {
      noise.send(hostilePacket(good, random))
      // Wait for an answer now and then, so that packets are not just dropped by a full receive buffer.
      if (i % 100 === 99) expect((await asker.ask({ name: 'static.gslb.example' }))?.addresses).toBe('192.0.2.80')
    }
    for (let i = 0; i < 200; i++) {
      const client = await TcpClient.open('127.0.0.1', server.port)
      closers.push(client)
      if (i % 2 === 0) client.send(hostilePacket(good, random))
      else client.socket.write(hostilePacket(good, random))
      client.socket.end()
      if (i % 20 === 19) await client.untilClosed()
      client.close()
    }
    expect(addresses(await ask('www.gslb.example', `+subnet=${LONDON}`))).toEqual([FRANKFURT])
    expect(addresses(await ask('www.gslb.example', `+subnet=${LONDON}`, '+tcp'))).toEqual([FRANKFURT])
    const { threads } = await statusOf(server)
    expect(threads.length).toBeGreaterThanOrEqual(2)
    expect(threads.map(({ restarts }) => restarts)).toEqual(threads.map(() => 0))
  })
})

test('a client that never reads is disconnected, and does not delay others', async () => {
  const { port } = servers.get('mmsg')!
  const query = (id: number) => composeQuery({ name: 'big.gslb.example', id, type: 'TXT' })
  const deaf = await TcpClient.open('127.0.0.1', port)
  deaf.socket.pause()
  const many = Array.from({ length: 2000 }, (_, i) => query(i))
  let sent = 0
  while (!deaf.socket.destroyed && sent < 20) {
    deaf.send(...many)
    sent++
    const client = await TcpClient.open('127.0.0.1', port)
    client.send(composeQuery({ name: 'static.gslb.example', id: sent }))
    expect((await client.received(1)).map((packet) => readResponse(packet).message.id)).toEqual([sent])
    client.close()
  }
  // A socket notices its end only when something is written to it, because nothing is read from it.
  await eventually(
    () => {
      if (!deaf.socket.destroyed) deaf.send(query(0))
      return deaf.socket.destroyed
    },
    (ended) => ended,
  )
  deaf.close()
})

const own = Object.values(networkInterfaces())
  .flatMap((list) => list ?? [])
  .filter(({ address, internal }) => !internal && !address.startsWith('fe80'))
  .map(({ address }) => address)

// dig ignores responses from another address than the one that it queried.
test.each(['127.0.0.1', '127.0.0.9', '::1', ...own])(
  'responses of a listener on all addresses to queries at %s come from the same address',
  async (address) => {
    const dug = await dig(address, everywhere, 'static.gslb.example')
    expect(addresses(dug)).toEqual(['192.0.2.80'])
    expect(dug.text).not.toContain('unexpected source')
    expect(addresses(await dig(address, everywhere, 'static.gslb.example', '+tcp'))).toEqual(['192.0.2.80'])
  },
)

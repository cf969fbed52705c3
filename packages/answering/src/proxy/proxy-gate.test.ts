import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { frameMessage } from '@windrose/dns-client'
import { buildPrefixList, formatAddress, readPrefix } from '@windrose/ip'
import { COUNTER_CELLS, Counter, type Exchange } from '@windrose/nameserver'
import { TcpConnections } from '../tcp/tcp-connections.ts'
import { proxyHeader } from '../testing/proxy-headers.ts'
import { ProxyGate } from './proxy-gate.ts'

const QUERY = frameMessage(new Uint8Array(12))
const PROXIES = buildPrefixList([readPrefix('127.0.0.1/32')!.prefix])

let server: Server
let connections: TcpConnections
let counters: Float64Array
let sockets: Socket[]

/** The response is the client's address as text. */
function nameClient({ source, out }: Exchange): number {
  return new TextEncoder().encodeInto(formatAddress(source.subarray(0, 4)), out).written
}

async function open(maxConnections = 10, idleTimeoutMs = 600_000): Promise<void> {
  counters = new Float64Array(COUNTER_CELLS)
  sockets = []
  connections = new TcpConnections(nameClient, { maxConnections, idleTimeoutMs }, () => undefined)
  const gate = new ProxyGate(PROXIES, counters)
  server = createServer({ allowHalfOpen: true }, (socket) => connections.add(socket, gate))
  await once(server.listen(0, '127.0.0.1'), 'listening')
}

afterEach(async () => {
  for (const socket of sockets) socket.destroy()
  connections.close()
  await new Promise((resolve) => server.close(resolve))
})

function dial(localAddress = '127.0.0.1'): Socket {
  const { port } = server.address() as AddressInfo
  const socket = connect({ host: '127.0.0.1', port, localAddress, noDelay: true }).on('error', () => undefined)
  sockets.push(socket)
  return socket
}

const answerOn = async (socket: Socket): Promise<string> => String((await once(socket, 'data'))[0].subarray(2))
const closed = (socket: Socket): Promise<unknown> => new Promise((resolve) => socket.resume().on('close', resolve))

async function ask(socket: Socket, client?: string): Promise<string> {
  socket.write(client === undefined ? QUERY : Buffer.concat([proxyHeader(client, 'tcp'), QUERY]))
  return answerOn(socket)
}

test('a header that arrives octet by octet counts for all queries of its connection', async () => {
  await open()
  const socket = dial()
  await once(socket, 'connect')
  for (const octet of proxyHeader('203.0.113.9', 'tcp', Uint8Array.of(4, 0, 1, 0))) {
    socket.write(Uint8Array.of(octet))
    await nextTurn()
  }
  expect([await ask(socket), await ask(socket)]).toEqual(['203.0.113.9', '203.0.113.9'])
})

test('with too many connections, the busiest network of clients loses one, although all come from one proxy', async () => {
  await open(4)
  const quiet = dial()
  await ask(quiet, '198.51.100.1')
  const first = dial()
  await ask(first, '203.0.113.1')
  const ended = closed(first)
  for (const host of [2, 3, 4]) await ask(dial(), `203.0.113.${host}`)
  await ended
  expect(await ask(quiet)).toBe('198.51.100.1')
})

test('a stranger is closed at once, and takes no room from the clients of a proxy', async () => {
  await open(1)
  const client = dial()
  await ask(client, '203.0.113.9')
  await closed(dial('127.0.0.2'))
  expect(counters[Counter.proxyUntrusted]).toBe(1)
  expect(await ask(client)).toBe('203.0.113.9')
})

test('a connection whose header never ends is closed as idle', async () => {
  await open(10, 100)
  const socket = dial()
  socket.write(proxyHeader('203.0.113.9', 'tcp').subarray(0, 20))
  await closed(socket)
  expect(socket.bytesRead).toBe(0)
})

test.each([
  ['half a header', 20, 1],
  ['nothing', 0, 0],
])('a connection that sends %s and ends after %i octets counts as %i invalid headers', async (_, octets, count) => {
  await open()
  await closed(dial().end(proxyHeader('203.0.113.9', 'tcp').subarray(0, octets)))
  while (connections.size > 0) await nextTurn()
  expect(counters[Counter.proxyInvalid]).toBe(count)
})

test('a connection that is reset before it is accepted, like a health check of HAProxy, counts as nothing', async () => {
  await open()
  const accepted = once(server, 'connection')
  // This thread waits for the child, so it accepts the connection only after the reset.
  const check = `const socket = require('net').connect(${(server.address() as AddressInfo).port}, '127.0.0.1', () => socket.resetAndDestroy())`
  execFileSync(process.execPath, ['-e', check])
  const [socket] = await accepted
  expect([socket.remoteAddress, socket.destroyed]).toEqual([undefined, true])
  expect(counters.filter((count) => count > 0)).toHaveLength(0)
})

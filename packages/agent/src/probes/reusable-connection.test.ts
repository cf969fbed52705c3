import { once } from 'node:events'
import http from 'node:http'
import http2 from 'node:http2'
import https from 'node:https'
import { createAuthority } from '../testing/certificates.ts'
import { runProbe, useServers } from '../testing/served.ts'

const servers = useServers()
const authority = createAuthority()
const identity = authority.issue('IP:127.0.0.1')
afterAll(() => authority.remove())

async function probeOn(idle, check, address = '127.0.0.1') {
  const reuse = { idle, left: undefined }
  return { ...(await runProbe(check, address, undefined, {}, { reuse })), left: reuse.left }
}

const ok = (_, response) => response.end('ok')
const serving = (request, response) => {
  request.resume()
  response.addTrailers({ 'grpc-status': '0' })
  response.writeHead(200, { 'content-type': 'application/grpc' }).end(Buffer.from('00000000020801', 'hex'))
}
const TLS = { type: 'https', verify: true, caFile: authority.caFile }

test.each([
  ['http', () => http.createServer(ok), { type: 'http' }],
  ['https', () => https.createServer(identity, ok), TLS],
  ['HTTP/2', () => http2.createSecureServer(identity, ok), { ...TLS, version: '2' }],
  ['grpc', () => http2.createServer(serving), { type: 'grpc', service: '' }],
])('20 probes of %s share one connection, which gathers no listeners', async (_, create, keys) => {
  let connections = 0
  const port = await servers.listen(create().on('connection', () => connections++))
  const results = []
  for (let i = 0; i < 20; i++) results.push(await probeOn(results.at(-1)?.left, { ...keys, port }))
  const { left } = results.at(-1)
  expect(results).toMatchObject(Array(20).fill({ outcome: 'success', exchangeMs: expect.any(Number) }))
  expect([connections, left.isOpen]).toEqual([1, true])
  for (const event of ['data', 'error', 'close', 'end'])
    expect(left.connection.socket.listenerCount(event)).toBeLessThan(8)
  left.close()
  await servers.untilNoSockets()
})

test.each([
  ['HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok', true],
  ['HTTP/1.1 503 No\r\nContent-Length: 2\r\n\r\nno', true],
  ['HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n', true],
  ['HTTP/1.0 204 OK\r\nConnection: Keep-Alive\r\n\r\n', true],
  ['HTTP/1.0 204 OK\r\n\r\n', false],
  ['HTTP/1.1 204 OK\r\nConnection: close\r\n\r\n', false],
  ['HTTP/1.1 101 Switching\r\n\r\n', false],
  ['HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nokHTTP/1.1 200 OK', false],
  ['HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\nbeyond the limit', false],
])('after the response %j the connection stays open: %s', async (response, isKept) => {
  const port = await servers.serve((socket) => socket.once('data', () => socket.write(response)))
  const { left } = await probeOn(undefined, { type: 'http', port, bodyLimit: 10 })
  expect(left !== undefined).toBe(isKept)
  left?.close()
})

test.each([
  ['1.1', http],
  ['2', http2],
])('a failing status in HTTP/%s leaves the connection open, although its body comes later', async (version, module) => {
  const server = module.createServer((_, response) =>
    response.writeHead(503).write('n', () => setTimeout(() => response.end('o'), 10)),
  )
  const { reason, left } = await probeOn(undefined, { type: 'http', version, port: await servers.listen(server) })
  expect([reason, left.isOpen]).toEqual([expect.stringContaining('status 503, expected'), true])
  left.close()
})

test('what a server sends to an idle connection closes it', async () => {
  const server = http.createServer(ok)
  const connected = once(server, 'connection')
  const { left } = await probeOn(undefined, { type: 'http', port: await servers.listen(server) })
  const [socket] = await connected
  socket.write('HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n')
  await once(left.connection.socket, 'close')
  expect(left.isOpen).toBe(false)
})

test('a connection is not used for another address', async () => {
  const check = { type: 'http', port: await servers.listen(http.createServer(ok)) }
  const { left } = await probeOn(undefined, check)
  expect(await probeOn(left, check, '127.0.0.2')).toMatchObject({ outcome: 'inconclusive', left: undefined })
  left.close()
})

test.each([
  ['Upgrade', 101, false],
  ['Close', 204, false],
  ['keep-alive, TE', 204, true],
])(
  'the header "Connection: %s" is sent, and after status %i the connection stays open: %s',
  async (value, status, isKept) => {
    const sent = []
    const port = await servers.serve((socket) =>
      socket.once('data', (request) => {
        sent.push(...request.toString().match(/^connection: .*/gim))
        socket.write(`HTTP/1.1 ${status} OK\r\n\r\n`)
      }),
    )
    const check = { type: 'http', port, headers: { Connection: value }, expectStatus: [[status, status]] }
    const single = await runProbe(check, '127.0.0.1')
    const { outcome, left } = await probeOn(undefined, check)
    expect(sent).toEqual(Array(2).fill(`connection: ${value}`))
    expect([single.outcome, outcome, left !== undefined]).toEqual(['success', 'success', isKept])
    left?.close()
  },
)

test('a Connection header in HTTP/2 makes the probe inconclusive, and the reason names it', async () => {
  const port = await servers.listen(http2.createServer(ok))
  const result = await probeOn(undefined, { type: 'http', version: '2', port, headers: { Connection: 'Upgrade' } })
  expect(result).toMatchObject({ outcome: 'inconclusive', reason: expect.stringContaining('"connection"') })
})

import { createServer as createHttpServer, type RequestListener } from 'node:http'
import type { HttpCheck, ProbeResult, TcpCheck } from '@windrose/health'
import { expectFailure, runProbe, useServers } from '../testing/served.ts'

const { listen, serve: serveTcp, close, untilNoSockets } = useServers()
const serveHttp = (onRequest: RequestListener, address?: string) => listen(createHttpServer(onRequest), address)

/** A server that answers every request with these octets, and leaves the connection open. */
const serveOctets = (octets: string) => serveTcp((socket) => socket.once('data', () => socket.write(octets)))

const probeHttp = (port: number, change: Partial<HttpCheck> = {}, address?: string): Promise<ProbeResult> =>
  runProbe({ ...change, type: 'http', port }, address)
const probeTcp = (port: number, change: Partial<TcpCheck> = {}, address?: string): Promise<ProbeResult> =>
  runProbe({ ...change, type: 'tcp', port }, address)

/** A port without a listener: it was free a moment ago. */
async function closedPort(): Promise<number> {
  const port = await serveTcp(() => undefined)
  await close()
  return port
}

describe('an http check', () => {
  test('succeeds if the status is accepted, on IPv4 and IPv6', async () => {
    const four = await serveHttp((_, response) => response.end('well'), '127.0.3.7')
    expect(await probeHttp(four, {}, '127.0.3.7')).toMatchObject({
      outcome: 'success',
      reason: 'status 200',
      degraded: false,
    })
    const six = await serveHttp((_, response) => response.end('well'), '::1')
    expect(await probeHttp(six, {}, '::1')).toMatchObject({ outcome: 'success' })
  })

  test('sends exactly the configured request, closes the connection, and lets its headers replace the defaults', async () => {
    const received: string[] = []
    const port = await serveTcp((socket) =>
      socket.once('data', (octets) => {
        received.push(octets.toString())
        socket.end('HTTP/1.1 204 No Content\r\n\r\n')
      }),
    )
    const headers = { 'User-Agent': 'somebody', 'X-Key': 'a' }
    const asked = { method: 'HEAD', path: '/h?deep=1', host: 'www.example.org', headers } as const
    expect((await probeHttp(port, asked)).outcome).toBe('success')
    const [line, ...lines] = received[0]!.trimEnd().split('\r\n')
    expect(line).toBe('HEAD /h?deep=1 HTTP/1.1')
    expect(lines.map((header) => header.toLowerCase()).sort()).toEqual([
      'accept: */*',
      'connection: close',
      'host: www.example.org',
      'user-agent: somebody',
      'x-key: a',
    ])
  })

  test('uses the target as the Host header if the check has no host', async () => {
    const hosts: (string | undefined)[] = []
    const note: RequestListener = (request, response) => {
      hosts.push(request.headers.host)
      response.end()
    }
    const port = await serveHttp(note)
    await probeHttp(port)
    await probeHttp(port, {}, 'origin.test')
    const six = await serveHttp(note, '::1')
    await probeHttp(six, {}, '::1')
    expect(hosts).toEqual([`127.0.0.1:${port}`, `origin.test:${port}`, `[::1]:${six}`])
  })

  test('opens a new connection for each probe', async () => {
    let connections = 0
    const server = createHttpServer((_, response) => response.end())
    server.on('connection', () => connections++)
    const port = await listen(server)
    await probeHttp(port)
    await probeHttp(port)
    expect(connections).toBe(2)
  })

  test.each([
    [503, [[200, 299]], 'status 503, expected 200-299'],
    [301, [[200, 299]], 'status 301, expected 200-299 (redirects are not followed)'],
    [200, [[204, 204], [300, 399]], 'status 200, expected 204, 300-399'], // biome-ignore format: one row, one case
  ] as const)('an answer with status %i fails where %j is wanted', async (status, expectStatus, reason) => {
    let requests = 0
    const port = await serveHttp((_, response) => {
      requests++
      response.writeHead(status, { location: '/' }).end()
    })
    expect(await probeHttp(port, { expectStatus })).toMatchObject({ outcome: 'failure', reason })
    expect(requests).toBe(1)
  })

  test.each([
    [301, [[200, 200], [301, 302]]], // biome-ignore format: one row, one case
    [999, [[888, 888], [999, 999]]], // biome-ignore format: one row, one case
    [299, [[200, 299]]],
  ] as const)('an answer with status %i succeeds where %j is wanted', async (status, expectStatus) => {
    const port = await serveHttp((_, response) => response.writeHead(status).end())
    expect(await probeHttp(port, { expectStatus })).toMatchObject({ outcome: 'success', reason: `status ${status}` })
  })

  test('reads tens of thousands of different values of a header without delay', async () => {
    const lines = Array.from({ length: 30_000 }, (_, i) => `a:${i.toString(36)}\r\n`)
    const port = await serveOctets(`HTTP/1.1 204 \r\n${lines.join('')}\r\n`)
    const before = process.cpuUsage()
    expect((await probeHttp(port)).outcome).toBe('success')
    // Processor time, in microseconds: the machine may be busy.
    expect(process.cpuUsage(before).user).toBeLessThan(1_000_000)
  })

  test('finds the expected text across pieces of the body, and only within its limit', async () => {
    const port = await serveHttp((_, response) => {
      response.write('all is w')
      setTimeout(() => response.end('éll'), 10)
    })
    const expectBody = 'wéll'
    expect(await probeHttp(port, { expectBody })).toMatchObject({ outcome: 'success' })
    expect(await probeHttp(port, { expectBody, bodyLimit: 10 })).toMatchObject({
      outcome: 'failure',
      reason: 'status 200, but the expected text is not in the first 10 bytes of the body',
    })
    expect(await probeHttp(port, { expectBody, bodyLimit: 12 })).toMatchObject({ outcome: 'success' })
  })

  test('reads an endless body only up to its limit, and closes the connection', async () => {
    const port = await serveHttp((_, response) => {
      const write = () => {
        while (response.write('x'.repeat(16_384)));
        response.once('drain', write)
      }
      write()
    })
    expect(await probeHttp(port)).toMatchObject({ outcome: 'success' })
    expect(await probeHttp(port, { expectBody: 'y' })).toMatchObject({ outcome: 'failure' })
    await untilNoSockets()
  })

  test.each<[string, () => Promise<number>, string]>([
    ['that nobody serves', closedPort, 'connection refused'],
    ['that accepts and says nothing', () => serveTcp(() => undefined), 'no answer in time'],
    ['that closes', () => serveTcp((s) => s.once('data', () => s.end())), 'connection closed before a response'],
    ['that closes at once', () => serveTcp((s) => s.end()), 'connection closed before a response'],
    ['that resets', () => serveTcp((s) => s.once('data', () => s.resetAndDestroy())), 'connection reset'],
    ['that speaks another protocol', () => serveOctets('220 mail.example.org ESMTP\r\n'), 'not an HTTP response'],
    [
      'with endless headers',
      () => serveOctets(`HTTP/1.1 200 OK\r\nx: ${'x'.repeat(300_000)}`),
      'response headers too large',
    ],
    [
      'with a broken chunk',
      () => serveOctets('HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\nzz\r\n'),
      'malformed HTTP response (invalid chunk size)',
    ],
    [
      'that stops in the middle',
      () => serveTcp((s) => s.once('data', () => s.end('HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nhalf'))),
      'connection closed before the response was complete',
    ],
    [
      'that stalls in the middle',
      () => serveOctets('HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nhalf'),
      'response not complete in time',
    ],
    [
      'that switches protocols unasked',
      () => serveOctets('HTTP/1.1 101 Switching\r\nconnection: upgrade\r\nupgrade: x\r\n\r\n'),
      'status 101, expected 200-299',
    ],
  ])('fails for a server %s', async (_, start, reason) => {
    await expectFailure({ type: 'http', port: await start() }, reason)
    await untilNoSockets()
  })

  test('ends at the deadline even if octets keep arriving one by one', async () => {
    const port = await serveTcp((socket) => {
      const text = 'HTTP/1.1 200 OK\r\nx: '
      let sent = 0
      const drip = setInterval(() => socket.write(text[sent++] ?? 'x'), 20)
      socket.on('close', () => clearInterval(drip))
    })
    await expectFailure({ type: 'http', port }, 'no answer in time')
    await untilNoSockets()
  })

  test.each([
    ['a control character in a cookie', 'HTTP/1.1 200 OK\r\nset-cookie: a=\x01b\r\ncontent-length: 2\r\n\r\nok'],
    ['bare line feeds', 'HTTP/1.1 200 OK\ncontent-length: 2\n\nok'],
    ['a folded header', 'HTTP/1.1 200 OK\r\nx: a\r\n b\r\ncontent-length: 2\r\n\r\nok'],
    [
      'a length beside chunks',
      'HTTP/1.1 200 OK\r\ncontent-length: 2\r\ntransfer-encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n',
    ],
    ['the same length twice', 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\nContent-Length: 2\r\n\r\nok'],
    ['a list of equal lengths', 'HTTP/1.1 200 OK\r\ncontent-length: 2, 2\r\n\r\nok'],
    ['a line that is no header', 'HTTP/1.1 200 OK\r\nnonsense\r\nmy name: x\r\n: y\r\ncontent-length: 2\r\n\r\nok'],
    [
      '60 KB of cookies',
      `HTTP/1.1 200 OK\r\n${`set-cookie: ${'a'.repeat(1000)}\r\n`.repeat(60)}content-length: 2\r\n\r\nok`,
    ],
    [
      'chunks announced by HTTP/1.0, which has none',
      'HTTP/1.0 200 OK\r\ntransfer-encoding: chunked\r\ncontent-length: 2\r\n\r\nok',
    ],
    ['chunks that end with bare line feeds', 'HTTP/1.1 200 OK\ntransfer-encoding: chunked\n\n0000000000002\nok\n0\n\n'],
    ['hints before it', 'HTTP/1.1 103 Early Hints\r\nlink: <x>\r\n\r\nHTTP/1.1 200\r\ncontent-length: 2\r\n\r\nok'],
    ['octets behind the last chunk', 'HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\nmore'],
  ])('accepts a response with %s, like browsers', async (_, response) => {
    expect(await probeHttp(await serveOctets(response), { expectBody: 'ok' })).toMatchObject({
      outcome: 'success',
      reason: 'status 200',
    })
    await untilNoSockets()
  })

  test('an http check is inconclusive if the request is invalid', async () => {
    const port = await serveHttp((_, response) => response.end())
    expect(await probeHttp(port, { path: '/a b' })).toMatchObject({
      outcome: 'inconclusive',
      reason: expect.stringMatching(/^cannot send the request: /),
    })
  })

  test('ends when it is aborted, whatever the server does', async () => {
    const port = await serveTcp(() => undefined)
    const abort = new AbortController()
    const running = runProbe({ type: 'http', port }, '127.0.0.1', abort.signal)
    setTimeout(() => abort.abort(), 20)
    expect(await running).toMatchObject({ outcome: 'inconclusive', reason: 'the prober is stopping' })
    await untilNoSockets()
    expect(await runProbe({ type: 'http', port }, '127.0.0.1', abort.signal)).toMatchObject({ outcome: 'inconclusive' })
  })
})

describe('a tcp check', () => {
  test('succeeds when the connection is open, on IPv4 and IPv6', async () => {
    const connected = { outcome: 'success', reason: 'connected' }
    expect(await probeTcp(await serveTcp(() => undefined))).toMatchObject(connected)
    expect(await probeTcp(await serveTcp(() => undefined, '::1'), {}, '::1')).toMatchObject(connected)
    await untilNoSockets()
  })

  test('connects to exactly its address', async () => {
    const port = await serveTcp(() => undefined, '127.0.3.8')
    expect(await probeTcp(port, {}, '127.0.3.8')).toMatchObject({ outcome: 'success' })
    expect(await probeTcp(port, {}, '127.0.3.9')).toMatchObject({ outcome: 'failure', reason: 'connection refused' })
  })

  test('sends its whole text, even if no response is expected', async () => {
    const send = 'x'.repeat(300_000)
    const received = new Promise<number>((resolve) => {
      void serveTcp((socket) => {
        let length = 0
        socket.on('data', (octets) => {
          length += octets.length
        })
        socket.on('close', () => resolve(length))
      }).then((port) => probeTcp(port, { send }))
    })
    expect(await received).toBe(send.length)
  })

  test('finds the expected text in the response, however it is split', async () => {
    const port = await serveTcp((socket) =>
      socket.once('data', (octets) => {
        socket.write(`+${octets.toString()}-PO`)
        setTimeout(() => socket.write('NG\r\n'), 10)
      }),
    )
    expect(await probeTcp(port, { send: 'PING', expect: 'PING-PONG' })).toMatchObject({
      outcome: 'success',
      reason: 'answered as expected',
    })
    await untilNoSockets()
  })

  test.each<[string, () => Promise<number>, string]>([
    ['says nothing', () => serveTcp(() => undefined), 'no answer in time'],
    ['says something else', () => serveTcp((s) => s.write('-ERR')), 'the expected text did not arrive in time'],
    ['closes', () => serveTcp((s) => s.end()), 'connection closed before an answer'],
    ['closes too early', () => serveTcp((s) => s.end('+PO')), 'connection closed before the expected text'],
    ['resets', () => serveTcp((s) => s.resetAndDestroy()), 'connection reset'],
    [
      'says far too much',
      () => serveTcp((s) => s.write('x'.repeat(1_000_000))),
      'the expected text is not in the first 65536 bytes',
    ],
  ])('fails if the server %s', async (_, start, reason) => {
    await expectFailure({ type: 'tcp', port: await start(), expect: 'PONG' }, reason)
    await untilNoSockets()
  })

  test('fails if its name has no address, and is inconclusive if no resolver answers', async () => {
    const port = await serveTcp(() => undefined)
    expect(await probeTcp(port, {}, 'origin.test')).toMatchObject({ outcome: 'success' })
    expect(await probeTcp(port, {}, 'nowhere.test')).toMatchObject({
      outcome: 'failure',
      reason: 'nowhere.test has no address (NXDOMAIN)',
    })
    expect(await probeTcp(port, {}, 'untold.test')).toMatchObject({ outcome: 'inconclusive' })
    expect(await probeTcp(port, { timeoutMs: 50 }, 'slow.test')).toMatchObject({
      outcome: 'inconclusive',
      reason: 'no address for slow.test within 50 ms',
    })
  })

  test('notices when a healthy server dies', async () => {
    const port = await serveTcp(() => undefined)
    expect(await probeTcp(port)).toMatchObject({ outcome: 'success' })
    await untilNoSockets()
    await close()
    expect(await probeTcp(port)).toMatchObject({ outcome: 'failure', reason: 'connection refused' })
  })
})

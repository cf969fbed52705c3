import { readFileSync, utimesSync, writeFileSync } from 'node:fs'
import { connect, createServer as createTcpServer } from 'node:net'
import { join } from 'node:path'
import { createServer as createTlsServer, type TlsOptions as ServerTlsOptions } from 'node:tls'
import { type Authority, createAuthority, type Identity } from '../testing/certificates.ts'
import { expectFailure, runProbe, useServers } from '../testing/served.ts'

const { listen, serve, untilNoSockets } = useServers()
let authority: Authority
let identity: Identity
beforeAll(() => {
  authority = createAuthority()
  identity = authority.issue('DNS:www.test,IP:127.0.0.1')
})
afterAll(() => authority.remove())

const good = { outcome: 'success', degraded: false }
const serveTls = (options: ServerTlsOptions = {}, greeting = '') =>
  listen(
    createTlsServer({ ...identity, ...options }, (socket) => {
      socket.on('error', () => undefined).resume()
      if (greeting !== '') socket.write(greeting)
    }),
  )
const tlsCheck = (change: object) =>
  ({ type: 'tls', verify: true, caFile: authority.caFile, ...change }) as Parameters<typeof runProbe<'tls'>>[0]

describe('a tls check', () => {
  test('succeeds with a handshake and a valid certificate', async () => {
    const port = await serveTls()
    expect(await runProbe(tlsCheck({ port }))).toMatchObject({ ...good, reason: 'TLS handshake completed' })
    expect(await runProbe(tlsCheck({ port }), 'www.test')).toMatchObject(good)
    await untilNoSockets()
  })

  test('fails with a certificate for another name or from an unknown authority, unless verification is off', async () => {
    const port = await serveTls()
    expect(await runProbe(tlsCheck({ port, serverName: 'other.test' }))).toMatchObject({
      outcome: 'failure',
      reason: 'certificate is for www.test, 127.0.0.1, not other.test',
    })
    expect(await runProbe({ type: 'tls', port, verify: true })).toMatchObject({
      outcome: 'failure',
      reason: expect.stringMatching(/^certificate is signed by an unknown authority/),
    })
    expect(await runProbe({ type: 'tls', port, verify: false })).toMatchObject(good)
    await untilNoSockets()
  })

  test('a tls check is degraded when the certificate expires too soon', async () => {
    const port = await serveTls()
    expect(await runProbe(tlsCheck({ port, minDaysLeft: 60 }))).toMatchObject(good)
    expect(await runProbe(tlsCheck({ port, minDaysLeft: 120 }))).toMatchObject({
      outcome: 'success',
      degraded: true,
      isExpiring: true,
      reason: expect.stringMatching(/^TLS handshake completed; certificate expires on \d{4}-\d\d-\d\d$/),
    })
    const short = await listen(createTlsServer(authority.issue('IP:127.0.0.1', 3)))
    expect(await runProbe(tlsCheck({ port: short }))).toMatchObject(good)
    expect(await runProbe(tlsCheck({ port: short, minDaysLeft: 4 }))).toMatchObject({ degraded: true })
    expect(await runProbe(tlsCheck({ port: short, minDaysLeft: 0 }))).toMatchObject(good)
  })

  test('uses only the configured TLS versions', async () => {
    const old = await serveTls({ maxVersion: 'TLSv1.2' })
    const recent = await serveTls({ minVersion: 'TLSv1.3' })
    expect(await runProbe(tlsCheck({ port: old, maxVersion: 'TLSv1.2' }))).toMatchObject(good)
    expect(await runProbe(tlsCheck({ port: recent, minVersion: 'TLSv1.3' }))).toMatchObject(good)
    const refused = { outcome: 'failure', reason: expect.stringMatching(/^TLS failed: .*protocol version/) }
    expect(await runProbe(tlsCheck({ port: old, minVersion: 'TLSv1.3' }))).toMatchObject(refused)
    expect(await runProbe(tlsCheck({ port: recent, maxVersion: 'TLSv1.2' }))).toMatchObject(refused)
  })

  test('presents its client certificate when the server requests one', async () => {
    const port = await serveTls(
      { requestCert: true, rejectUnauthorized: true, ca: readFileSync(authority.caFile) },
      'hello',
    )
    const { certFile, keyFile } = authority.issue('DNS:agent.test')
    // With TLS 1.3 the server checks the certificate after the client has finished its handshake, so wait for data from it.
    const check = { type: 'tcp', port, expect: 'hello' } as const
    const tls = { verify: true, caFile: authority.caFile }
    expect(await runProbe({ ...check, tls: { ...tls, certFile, keyFile } })).toMatchObject(good)
    expect(await runProbe({ ...check, tls })).toMatchObject({
      outcome: 'failure',
      reason: 'TLS failed: tlsv13 alert certificate required',
    })
  })

  test('a tls check is inconclusive when a file is unusable, and names the file', async () => {
    const port = await serveTls()
    const { certFile, keyFile } = authority.issue('DNS:agent.test')
    const bad = join(authority.directory, 'bad.pem')
    writeFileSync(bad, 'nothing')
    const other = authority.issue('DNS:agent.test').keyFile
    const reasonWith = async (change: object) => {
      const { outcome, reason } = await runProbe(tlsCheck({ port, ...change }))
      return `${outcome}: ${reason}`
    }
    expect(await reasonWith({ caFile: bad })).toMatch(
      /^inconclusive: cannot use .*bad\.pem for TLS: it has no PEM certificate/,
    )
    expect(await reasonWith({ certFile: bad, keyFile })).toMatch(/^inconclusive: cannot use .*bad\.pem for TLS/)
    expect(await reasonWith({ certFile, keyFile: bad })).toMatch(/^inconclusive: cannot use .*bad\.pem for TLS/)
    expect(await reasonWith({ certFile, keyFile: other })).toMatch(
      /^inconclusive: cannot use .* for TLS: .*key values mismatch/,
    )
  })

  test('uses a replaced CA file without a reload', async () => {
    const port = await serveTls()
    const caFile = join(authority.directory, 'replaced.pem')
    const foreign = createAuthority()
    writeFileSync(caFile, readFileSync(foreign.caFile))
    expect(await runProbe(tlsCheck({ port, caFile }))).toMatchObject({ outcome: 'failure' })
    writeFileSync(caFile, readFileSync(authority.caFile))
    utimesSync(caFile, 1, 1)
    expect(await runProbe(tlsCheck({ port, caFile }))).toMatchObject(good)
    foreign.remove()
  })
})

describe('a tcp check', () => {
  test('sends and expects octets that are not text', async () => {
    const port = await serve((socket) =>
      socket.once('data', (octets) => socket.write(Buffer.concat([Buffer.from([0xff, 0x00]), octets]))),
    )
    const send = { hex: '00fe' }
    expect(await runProbe({ type: 'tcp', port, send, expect: { hex: 'ff0000fe' } })).toMatchObject(good)
    await expectFailure(
      { type: 'tcp', port, send, expect: { hex: 'fffe' } },
      'the expected text did not arrive in time',
    )
  })

  describe('with a pattern', () => {
    const sayInPieces = (pieces: readonly string[], end = false) =>
      serve(async (socket) => {
        for (const piece of pieces) {
          socket.write(piece)
          await new Promise((resolve) => setTimeout(resolve, 20))
        }
        if (end) socket.end()
      })

    test('succeeds as soon as the received text matches, however it is split', async () => {
      const port = await sayInPieces(['220 mail.exa', 'mple.org ES', 'MTP ready\r\n'])
      expect(await runProbe({ type: 'tcp', port, expectMatches: '^220 \\S+ E?SMTP' })).toMatchObject({
        ...good,
        reason: 'answered as expected',
      })
      await untilNoSockets()
    })

    test('sends its text first', async () => {
      const port = await serve((socket) => socket.once('data', (octets) => socket.write(`you said ${octets}`)))
      expect(await runProbe({ type: 'tcp', port, send: 'hello', expectMatches: 'said (hello|hi)$' })).toMatchObject(
        good,
      )
    })

    test.each([
      [['no'], true, 'connection closed before the expected text'],
      [[], true, 'connection closed before an answer'],
      [['no'], false, 'the expected text did not arrive in time'],
      [[], false, 'no answer in time'],
      [['x'.repeat(70_000)], false, 'the expected text is not in the first 65536 bytes'],
    ])('fails if the received text does not match: %#', async (pieces, end, reason) => {
      await expectFailure({ type: 'tcp', port: await sayInPieces(pieces, end), expectMatches: 'yes' }, reason)
      await untilNoSockets()
    })

    test('fails without any reply, even if the pattern matches an empty text', async () => {
      const port = await sayInPieces([], true)
      expect(await runProbe({ type: 'tcp', port, expectMatches: '^x*$' })).toMatchObject({
        outcome: 'failure',
        reason: 'connection closed before an answer',
      })
    })

    test.each([
      [{ body: 'role:slave' }, ['role:sl', 'ave'], 'passive'],
      [{ body: 'role:slave' }, ['role:ma', 'ster'], 'success'],
      [{ body: 'role:slave' }, ['-NOAUTH'], 'failure'],
      [{ body: 'role:slave' }, ['role:master, role:slave'], 'passive'],
      [{ body: 'role:slave', bodyMatches: 'link:(up|sync)' }, ['role:slave ', 'link:up'], 'passive'],
      [{ body: 'role:slave', bodyMatches: 'link:(up|sync)' }, ['role:slave ', 'link:down'], 'failure'],
      [{ bodyMatches: '^(a+)+b' }, [`${'a'.repeat(40)} role:master`], 'inconclusive'],
    ])('a tcp check with passive_when %j takes the answer %j for %s', async (passiveWhen, pieces, expected) => {
      const port = await sayInPieces(pieces, true)
      const { outcome, isPassive } = await runProbe({ type: 'tcp', port, expect: 'role:master', passiveWhen })
      expect(isPassive ? 'passive' : outcome).toBe(expected)
    })

    test('a tcp check is inconclusive when its pattern takes too long to try', async () => {
      const port = await sayInPieces([`${'a'.repeat(40)}!`])
      expect(await runProbe({ type: 'tcp', port, expectMatches: '^(a+)+$' })).toMatchObject({
        outcome: 'inconclusive',
        reason: 'the pattern for the answer takes too long to match',
      })
    })
  })

  test.each([
    ['v1', /^PROXY TCP4 [\d. ]+\r\nhi$/],
    ['v2', /^\r\n\r\n\0\r\nQUIT\n \0\0\0hi$/],
  ] as const)('sends the header of the PROXY protocol %s before everything else', async (proxyProtocol, header) => {
    const received = new Promise<string>((resolve) => {
      void serve((socket) => {
        let all = ''
        socket.on('data', (octets) => {
          all += octets.toString('latin1')
        })
        socket.on('close', () => resolve(all))
      }).then((port) => runProbe({ type: 'tcp', port, proxyProtocol, send: 'hi' }))
    })
    expect(await received).toMatch(header)
  })

  test('sends the whole PROXY header even if it only connects', async () => {
    const received = new Promise<number>((resolve) => {
      void serve((socket) => {
        let length = 0
        socket.on('data', (octets) => {
          length += octets.length
        })
        socket.on('close', () => resolve(length))
      }).then((port) => runProbe({ type: 'tcp', port, proxyProtocol: 'v2' }))
    })
    expect(await received).toBe(16)
  })

  test('starts TLS after the PROXY header, and verifies the certificate', async () => {
    const headers: string[] = []
    const context = { ...identity }
    // A proxy in front of the TLS server: it removes the header and forwards the rest.
    const behind = await listen(
      createTlsServer(context, (socket) => socket.on('error', () => undefined).write('hello')),
    )
    const port = await serve((socket) => {
      socket.pause()
      socket.once('readable', () => {
        headers.push((socket.read(16) as Buffer).toString('hex'))
        const inner = connect(behind, '127.0.0.1')
        inner.on('error', () => undefined)
        socket.pipe(inner).pipe(socket)
        socket.on('close', () => inner.destroy())
      })
    })
    const tls = { verify: true, caFile: authority.caFile }
    const check = { type: 'tcp', port, proxyProtocol: 'v2', expect: 'hello' } as const
    expect(await runProbe({ ...check, tls })).toMatchObject(good)
    expect(await runProbe({ ...check, tls: { ...tls, serverName: 'other.test' } })).toMatchObject({
      outcome: 'failure',
      reason: 'certificate is for www.test, 127.0.0.1, not other.test',
    })
    expect(headers).toEqual(Array(2).fill('0d0a0d0a000d0a515549540a20000000'))
    await untilNoSockets()
  })

  test('a tcp check over TLS succeeds when connected, and uses its source address', async () => {
    const from: (string | undefined)[] = []
    const port = await listen(
      createTlsServer(identity, (socket) => {
        from.push(socket.remoteAddress)
        socket.on('error', () => undefined).resume()
      }),
    )
    const tls = { verify: true, caFile: authority.caFile }
    expect(await runProbe({ type: 'tcp', port, tls, sourceAddress: '127.0.9.9' })).toMatchObject({
      ...good,
      reason: 'connected',
    })
    await untilNoSockets()
    expect(from).toEqual(['127.0.9.9'])
  })

  test('ends when it is aborted, also during a handshake', async () => {
    const port = await listen(createTcpServer((socket) => socket.on('error', () => undefined).resume()))
    for (const check of [
      { type: 'tcp', port, tls: { verify: true } },
      { type: 'tcp', port, tls: { verify: true }, proxyProtocol: 'v1' },
      { type: 'tls', port, verify: true },
      { type: 'http', port, version: '2' },
      { type: 'grpc', port, service: '' },
      { type: 'redis', port },
      { type: 'postgres', port, user: 'probe' },
      { type: 'postgres', port, user: 'probe', tls: { verify: true } },
      { type: 'mysql', port },
      { type: 'dns', port, transport: 'tcp', qname: 'a', qtype: 'A', recursionDesired: false, expectRcodes: [] },
    ] as const) {
      const abort = new AbortController()
      setTimeout(() => abort.abort(), 20)
      expect(await runProbe(check, '127.0.0.1', abort.signal)).toMatchObject({
        outcome: 'inconclusive',
        reason: 'the prober is stopping',
      })
      await untilNoSockets()
    }
  })
})

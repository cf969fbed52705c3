import { type ChildProcess, spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join } from 'node:path'
import fc from 'fast-check'
import { type Authority, createAuthority } from '../testing/certificates.ts'
import { expectFailure, runProbe, useServers } from '../testing/served.ts'
import { composeRespCommand, parseRespReplies } from './redis.ts'

const { serve, untilNoSockets } = useServers()
let authority: Authority
let redis: ChildProcess
let port: number
let tlsPort: number
let passwordFile: string

/** A real server. `default` has a password, the user `probe` may only use PING and EXISTS, and a second port has TLS. */
beforeAll(async () => {
  authority = createAuthority()
  passwordFile = join(authority.directory, 'password')
  writeFileSync(passwordFile, 'secret\n')
  const { keyFile, certFile } = authority.issue('IP:127.0.0.1')
  port = await freePort()
  tlsPort = await freePort()
  const config = `
bind 127.0.0.1
port ${port}
tls-port ${tlsPort}
tls-cert-file ${certFile}
tls-key-file ${keyFile}
tls-ca-cert-file ${authority.caFile}
tls-auth-clients no
save ""
dir ${authority.directory}
requirepass secret
user probe on >secret ~* +ping +exists
`
  redis = spawn('redis-server', ['-'], { stdio: ['pipe', 'ignore', 'inherit'] })
  redis.stdin?.end(config)
  while (!(await answers(port))) await new Promise((resolve) => setTimeout(resolve, 20))
})
afterAll(async () => {
  const gone = new Promise((resolve) => redis.once('exit', resolve))
  redis.kill('SIGKILL')
  await gone
  authority.remove()
})

function answers(on: number): Promise<boolean> {
  if (redis.exitCode !== null) throw new Error('redis-server did not start')
  return new Promise<boolean>((resolve) => {
    const socket = connect(on, '127.0.0.1', () => {
      socket.destroy()
      resolve(true)
    }).on('error', () => resolve(false))
  })
}

function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo
      server.close(() => resolve(port))
    })
  })
}

/** Sends commands to the real server as its administrator. */
function sendCommands(...commands: string[][]): Promise<void> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1')
    socket.on('error', reject)
    socket.write(
      Buffer.concat([composeRespCommand('AUTH', 'secret'), ...commands.map((words) => composeRespCommand(...words))]),
    )
    let received = Buffer.alloc(0)
    socket.on('data', (octets: Buffer) => {
      received = Buffer.concat([received, octets])
      if (parseRespReplies(received).length <= commands.length) return
      socket.destroy()
      resolve()
    })
  })
}

describe('a redis check', () => {
  test('succeeds when the server replies PONG after the login', async () => {
    expect(await runProbe({ type: 'redis', port, passwordFile })).toMatchObject({
      outcome: 'success',
      degraded: false,
      reason: 'PONG',
    })
    expect(await runProbe({ type: 'redis', port, passwordFile, user: 'probe' })).toMatchObject({ outcome: 'success' })
  })

  test('fails without the password, and with a wrong one', async () => {
    expect(await runProbe({ type: 'redis', port })).toMatchObject({
      outcome: 'failure',
      reason: 'the server says NOAUTH Authentication required.',
    })
    const wrong = join(authority.directory, 'wrong')
    writeFileSync(wrong, 'guess')
    expect(await runProbe({ type: 'redis', port, passwordFile: wrong })).toMatchObject({
      outcome: 'failure',
      reason: 'the server says WRONGPASS invalid username-password pair or user is disabled.',
    })
    expect(await runProbe({ type: 'redis', port, passwordFile: '/nowhere/secret' })).toMatchObject({
      outcome: 'inconclusive',
      reason: 'cannot run the probe: cannot read /nowhere/secret: ENOENT',
    })
  })

  test('fails while the maintenance key exists', async () => {
    const check = { type: 'redis', port, passwordFile, mustNotExist: 'windrose maintenance' } as const
    expect(await runProbe(check)).toMatchObject({ outcome: 'success' })
    await sendCommands(['SET', 'windrose maintenance', '1'])
    expect(await runProbe(check)).toMatchObject({
      outcome: 'failure',
      reason: 'the key windrose maintenance exists',
    })
    expect(await runProbe({ type: 'redis', port, passwordFile })).toMatchObject({ outcome: 'success' })
    await sendCommands(['DEL', 'windrose maintenance'])
    expect(await runProbe(check)).toMatchObject({ outcome: 'success' })
  })

  test('a node of a Redis Cluster is up if the maintenance key belongs to another node', async () => {
    const node = await serve((socket) =>
      socket.once('data', () => socket.write('+PONG\r\n-MOVED 2705 192.0.2.1:6379\r\n')),
    )
    expect(await runProbe({ type: 'redis', port: node, mustNotExist: 'maintenance' })).toMatchObject({
      outcome: 'success',
    })
  })

  test('a Redis probe uses TLS', async () => {
    const tls = { verify: true, caFile: authority.caFile }
    expect(await runProbe({ type: 'redis', port: tlsPort, passwordFile, tls })).toMatchObject({
      outcome: 'success',
      reason: 'PONG',
    })
    expect(await runProbe({ type: 'redis', port: tlsPort, passwordFile })).toMatchObject({ outcome: 'failure' })
  })

  test.each([
    [
      'is loading',
      '-LOADING Redis is loading the dataset in memory\r\n',
      'the server says LOADING Redis is loading the dataset in memory',
    ],
    ['speaks something else', '220 mail.example.org ESMTP\r\n', 'not a Redis answer'],
    ['answers with another reply', '+OK\r\n', 'not a Redis answer'],
    ['puts control characters into its error', '-ERR a\u001b[2Jb\r\n', 'the server says ERR a [2Jb'],
    ['talks without end', `+${'x'.repeat(100_000)}`, 'the answer is too long'],
    ['stops in the middle', '+PO', 'no answer in time'],
  ])('fails if the server %s', async (_, answer, reason) => {
    const fake = await serve((socket) => socket.once('data', () => socket.write(answer)))
    await expectFailure({ type: 'redis', port: fake }, reason)
    await untilNoSockets()
  })

  test('fails if the server closes or resets the connection', async () => {
    const closing = await serve((socket) => socket.once('data', () => socket.end('+PO')))
    expect(await runProbe({ type: 'redis', port: closing })).toMatchObject({
      reason: 'connection closed before an answer',
    })
    const resetting = await serve((socket) => socket.once('data', () => socket.resetAndDestroy()))
    expect(await runProbe({ type: 'redis', port: resetting })).toMatchObject({ reason: 'connection reset' })
  })
})

describe('RESP', () => {
  test('commands are arrays of bulk strings, counted in octets', () => {
    expect(composeRespCommand('AUTH', 'wéll', '').toString()).toBe('*3\r\n$4\r\nAUTH\r\n$5\r\nwéll\r\n$0\r\n\r\n')
  })

  test('replies are parsed as far as they have arrived, however they are split', async () => {
    const line = fc.string({ unit: fc.constantFrom('a', ' ', '-', '+', ':', '\r', 'é') })
    const reply = fc.oneof(
      fc.record({ kind: fc.constant('status' as const), text: line }),
      fc.record({ kind: fc.constant('error' as const), text: line }),
      fc.record({ kind: fc.constant('integer' as const), value: fc.maxSafeInteger() }),
    )
    await fc.assert(
      fc.property(fc.array(reply, { maxLength: 5 }), fc.nat(), (replies, cut) => {
        const texts = replies.map((reply) =>
          reply.kind === 'integer' ? `:${reply.value}\r\n` : `${reply.kind === 'error' ? '-' : '+'}${reply.text}\r\n`,
        )
        fc.pre(!replies.some((reply) => reply.kind !== 'integer' && reply.text.endsWith('\r')))
        const octets = Buffer.from(texts.join(''))
        expect(parseRespReplies(octets)).toEqual(replies)
        const part = parseRespReplies(octets.subarray(0, cut % (octets.length + 1)))
        expect(part).toEqual(replies.slice(0, part.length))
      }),
    )
  })

  test('any octets are parsed without throwing', async () => {
    await fc.assert(fc.property(fc.uint8Array(), (octets) => void parseRespReplies(Buffer.from(octets))))
  })

  test.each(['$4\r\nPONG\r\n', '*0\r\n', ':x\r\n', '\r\n', ':\r\n'])('%j is not a valid reply', (text) => {
    expect(parseRespReplies(Buffer.from(`+OK\r\n${text}`))).toEqual([{ kind: 'status', text: 'OK' }, undefined])
  })
})

import type { Socket } from 'node:net'
import { TLSSocket } from 'node:tls'
import fc from 'fast-check'
import { type Authority, createAuthority, type Identity } from '../testing/certificates.ts'
import { expectFailure, runProbe, useServers } from '../testing/served.ts'
import { parseMysqlGreeting, parseMysqlReply } from './mysql-packets.ts'
import { composeStartup, parsePostgresAnswer } from './postgres.ts'

const { serve, untilNoSockets } = useServers()
let authority: Authority
let identity: Identity
beforeAll(() => {
  authority = createAuthority()
  identity = authority.issue('IP:127.0.0.1')
})
afterAll(() => authority.remove())

function postgresMessage(type: string, body: Buffer | string): Buffer {
  const length = Buffer.alloc(4)
  length.writeUInt32BE(Buffer.byteLength(body) + 4)
  return Buffer.concat([Buffer.from(type), length, Buffer.from(body)])
}
const errorOf = (sqlstate: string, message: string) =>
  postgresMessage('E', `SFATAL\0VFATAL\0C${sqlstate}\0M${message}\0Fpostmaster.c\0\0`)
/** AuthenticationSASL with one mechanism, as PostgreSQL 14 answers by default. */
const SASL = postgresMessage('R', Buffer.concat([Buffer.from([0, 0, 0, 10]), Buffer.from('SCRAM-SHA-256\0\0')]))

/** Answers a start-up message octet by octet, and stores it. */
function servePostgres(answer: Buffer, received: Buffer[] = []) {
  return serve((socket) => answerStartup(socket, answer, received))
}

function answerStartup(socket: Socket, answer: Buffer, received: Buffer[]): void {
  socket.once('data', (octets) => {
    received.push(octets)
    for (const octet of answer) socket.write(Buffer.from([octet]))
  })
}

describe('a postgres check', () => {
  test('a postgres check is a success when the server asks for a password, after a start-up message of protocol 3.0', async () => {
    const received: Buffer[] = []
    const port = await servePostgres(SASL, received)
    expect(await runProbe({ type: 'postgres', port, user: 'probe', database: 'shop' })).toMatchObject({
      outcome: 'success',
      reason: 'accepts connections',
    })
    expect(received[0]!.toString('latin1')).toBe('\0\0\0\x22\0\x03\0\0user\0probe\0database\0shop\0\0')
    await untilNoSockets()
  })

  test.each([
    ['28000', 'no pg_hba.conf entry for host', 'success', 'accepts connections, but not this user'],
    ['3D000', 'database "windrose" does not exist', 'success', 'accepts connections, but not this user'],
    [
      '57P03',
      'the database system is starting up',
      'failure',
      'the server says 57P03 the database system is starting up',
    ],
    ['08P01', 'no such user', 'success', 'accepts connections, but not this user'],
    ['08P01', 'no more connections allowed', 'failure', 'the server says 08P01 no more connections allowed'],
    ['53300', 'sorry, too many clients already', 'failure', 'the server says 53300 sorry, too many clients already'],
  ])('a postgres check with the error %s (%s) is a %s', async (sqlstate, message, outcome, reason) => {
    const port = await servePostgres(errorOf(sqlstate, message))
    expect(await runProbe({ type: 'postgres', port, user: 'windrose' })).toMatchObject({ outcome, reason })
    await untilNoSockets()
  })

  test.each([
    ['HTTP/1.1 400 Bad Request\r\n\r\n', 'not a PostgreSQL answer'],
    ['R\0\0\0\x01', 'not a PostgreSQL answer'],
    ['R\0\xff\xff\xff', 'not a PostgreSQL answer'],
    ['R\0\0', 'no answer in time'],
  ])('fails if the server answers %j', async (answer, reason) => {
    const port = await servePostgres(Buffer.from(answer, 'latin1'))
    await expectFailure({ type: 'postgres', port, user: 'a' }, reason)
    await untilNoSockets()
  })

  test('fails when the server closes the connection', async () => {
    const port = await serve((socket) => socket.once('data', () => socket.end()))
    const hungUp = { outcome: 'failure', reason: 'connection closed before an answer' }
    expect(await runProbe({ type: 'postgres', port, user: 'a' })).toMatchObject(hungUp)
    expect(await runProbe({ type: 'postgres', port, user: 'a', tls: { verify: true } })).toMatchObject(hungUp)
  })

  test('requests TLS and verifies the certificate before it starts', async () => {
    const received: Buffer[] = []
    const port = await serve((socket) => {
      socket.once('data', (octets) => {
        received.push(octets)
        socket.write('S')
        const secured = new TLSSocket(socket, { isServer: true, ...identity })
        secured.on('error', () => undefined)
        answerStartup(secured, SASL, received)
      })
    })
    const check = { type: 'postgres', port, user: 'probe' } as const
    const tls = { verify: true, caFile: authority.caFile }
    expect(await runProbe({ ...check, tls })).toMatchObject({ outcome: 'success', reason: 'accepts connections' })
    expect(received.map((octets) => octets.subarray(0, 8).toString('hex'))).toEqual([
      '0000000804d2162f',
      composeStartup({ user: 'probe' }).subarray(0, 8).toString('hex'),
    ])
    expect(await runProbe({ ...check, tls: { verify: true } })).toMatchObject({
      outcome: 'failure',
      reason: expect.stringMatching(/^certificate is signed by an unknown authority/),
    })
    expect(await runProbe({ ...check, tls: { ...tls, minDaysLeft: 100 } })).toMatchObject({
      degraded: true,
      isExpiring: true,
      reason: expect.stringMatching(/^accepts connections; certificate expires on/),
    })
    await untilNoSockets()
  })

  test.each([
    ['N', 'the server does not offer TLS'],
    ['E', 'not a PostgreSQL answer'],
    ['Sinjected', 'not a PostgreSQL answer'],
  ])('a postgres check with TLS fails if the server answers %s', async (answer, reason) => {
    const port = await serve((socket) => socket.once('data', () => socket.write(answer)))
    const tls = { verify: true, caFile: authority.caFile }
    expect(await runProbe({ type: 'postgres', port, user: 'a', tls })).toMatchObject({ outcome: 'failure', reason })
    await untilNoSockets()
  })
})

describe('a PostgreSQL answer', () => {
  test('a PostgreSQL answer may follow a message about the protocol version', () => {
    const about = postgresMessage('v', Buffer.alloc(8))
    expect(parsePostgresAnswer(Buffer.concat([about, SASL]))).toEqual({ kind: 'authentication' })
    expect(parsePostgresAnswer(about)).toEqual({ kind: 'incomplete' })
  })

  test('thousands of messages about the protocol version are not a PostgreSQL answer', () => {
    const about = postgresMessage('v', Buffer.alloc(4))
    expect(parsePostgresAnswer(Buffer.concat(Array(7000).fill(about)))).toEqual({ kind: 'foreign' })
  })

  test('a PostgreSQL answer is incomplete until its last octet, and parsing never throws', async () => {
    for (const answer of [SASL, errorOf('57P03', 'starting')]) {
      for (let length = 0; length < answer.length; length++)
        expect(parsePostgresAnswer(answer.subarray(0, length))).toEqual({ kind: 'incomplete' })
    }
    await fc.assert(fc.property(fc.uint8Array(), (octets) => void parsePostgresAnswer(Buffer.from(octets))))
    const headed = fc.tuple(fc.constantFrom('R', 'E', 'v'), fc.nat(40), fc.uint8Array({ maxLength: 60 }))
    await fc.assert(
      fc.property(headed, ([type, length, rest]) => {
        parsePostgresAnswer(Buffer.concat([Buffer.from(type), Buffer.from([0, 0, 0, length]), rest]))
      }),
    )
  })
})

function mysqlPacket(payload: Buffer | string, number = 0): Buffer {
  const body = Buffer.from(payload as string, 'latin1')
  const header = Buffer.alloc(4)
  header.writeUIntLE(body.length, 0, 3)
  header[3] = number
  return Buffer.concat([header, body])
}
/** The greeting of MySQL 8.0: version, connection id, salt, capabilities, character set, status, more salt, plug-in. */
const GREETING = mysqlPacket(
  `\x0a8.0.36\0${'\x09\0\0\0'}${'saltsalt'}\0\xff\xff\xff\x02\0\xff\xdf\x15${'\0'.repeat(10)}${'x'.repeat(12)}\0caching_sha2_password\0`,
)

const DENIED = mysqlPacket('\xff\x15\x04#28000Access denied', 2)

describe('a mysql check', () => {
  test('a mysql check answers a change of the authentication method, and quits after a login', async () => {
    const replies = [mysqlPacket('\xfecaching_sha2_password\0salt', 2), mysqlPacket('\0\0\0\x02\0\0\0', 4)]
    const received: string[] = []
    const port = await serve((socket) => {
      socket.write(GREETING)
      socket.on('data', (octets) => {
        received.push(octets.toString('latin1'))
        socket.write(replies.shift() ?? '')
      })
    })
    expect(await runProbe({ type: 'mysql', port, user: 'probe' })).toMatchObject({ outcome: 'success' })
    await untilNoSockets()
    expect(received).toEqual([expect.stringContaining('\0probe\0\0'), '\0\0\0\x03', '\x01\0\0\0\x01'])
  })

  test.each([
    [mysqlPacket('\xff\x10\x04#08004Too many connections', 2), 'the server says 1040: Too many connections'],
    [Buffer.from('HTTP/1.1 400'), 'not a MySQL answer'],
    [Buffer.alloc(0), 'no answer to the login in time'],
  ])('a mysql check fails if the login is answered with %j', async (sent, reason) => {
    const port = await serve((socket) => socket.once('data', () => socket.write(sent)).write(GREETING))
    await expectFailure({ type: 'mysql', port }, reason)
  })

  test('a mysql check is inconclusive if the server has blocked the prober', async () => {
    const port = await serve((socket) => socket.end(mysqlPacket('\xff\x69\x04Host is blocked')))
    expect(await runProbe({ type: 'mysql', port })).toMatchObject({
      outcome: 'inconclusive',
      reason: 'the server says 1129: Host is blocked',
    })
  })

  test('a mysql check with TLS fails if the server does not offer it', async () => {
    const plain = mysqlPacket(`\x0a8.0.36\0${'x'.repeat(12)}\0\xff\xf7`)
    const port = await serve((socket) => socket.once('data', () => socket.end(DENIED)).write(plain))
    await expectFailure({ type: 'mysql', port, tls: { verify: false } }, 'the server does not offer TLS')
  })

  test('succeeds with the greeting, however it is split', async () => {
    const port = await serve((socket) => {
      for (const octet of GREETING) socket.write(Buffer.from([octet]))
      socket.once('data', () => socket.end(DENIED))
    })
    expect(await runProbe({ type: 'mysql', port })).toMatchObject({ outcome: 'success', reason: 'greeting received' })
    await untilNoSockets()
  })

  test.each([
    [mysqlPacket('\xff\x10\x04Too many connections'), 'the server says 1040: Too many connections'],
    [mysqlPacket('\xff\x10\x04#08004Too many connections', 1), 'the server says 1040: Too many connections'],
    [mysqlPacket('\x095.0\0'), 'not a MySQL greeting'],
    [Buffer.from('SSH-2.0-OpenSSH_9.2\r\n'), 'not a MySQL greeting'],
    [GREETING.subarray(0, 20), 'no greeting in time'],
    [Buffer.alloc(0), 'no greeting in time'],
  ])('fails if the server sends %j', async (sent, reason) => {
    const port = await serve((socket) => socket.write(sent))
    await expectFailure({ type: 'mysql', port }, reason)
    await untilNoSockets()
  })

  test('fails if the server closes the connection', async () => {
    const port = await serve((socket) => socket.end(GREETING.subarray(0, 9)))
    expect(await runProbe({ type: 'mysql', port })).toMatchObject({ reason: 'connection closed before an answer' })
  })
})

describe('a MySQL greeting', () => {
  test('a MySQL greeting has its version, and is incomplete until its last octet', () => {
    expect(parseMysqlGreeting(GREETING)).toEqual({ kind: 'greeting', version: '8.0.36', offersTls: true })
    for (let length = 0; length < GREETING.length; length++)
      expect(parseMysqlGreeting(GREETING.subarray(0, length))).toEqual({ kind: 'incomplete' })
  })

  test('a MySQL greeting can be parsed from any octets without throwing', async () => {
    const payloads = fc.tuple(fc.constantFrom(0xff, 0x0a, 0x09), fc.uint8Array({ maxLength: 30 }))
    await fc.assert(
      fc.property(payloads, ([first, rest]) => {
        const { kind } = parseMysqlGreeting(mysqlPacket(Buffer.from([first, ...rest])))
        expect(['greeting', 'error', 'foreign']).toContain(kind)
        const reply = parseMysqlReply(mysqlPacket(Buffer.from([first, ...rest])))
        expect(['challenge', 'error', 'foreign']).toContain(reply.kind)
      }),
    )
    await fc.assert(fc.property(fc.uint8Array(), (octets) => void parseMysqlGreeting(Buffer.from(octets))))
  })
})

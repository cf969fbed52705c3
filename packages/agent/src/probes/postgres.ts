import type { Socket } from 'node:net'
import type { PostgresCheck } from '@windrose/health'
import { printableText } from '@windrose/text'
import type { ProbeAttempt } from './attempt.ts'
import { openConnection, succeedWith } from './connection.ts'
import type { Probing } from './probing.ts'
import { readStream } from './read-stream.ts'
import { type Connection, startTls, tlsRequestOf } from './tls/connection.ts'

/** Starts a session, and closes it after the server's first answer. */
export function probePostgres(probing: Probing, check: PostgresCheck): void {
  const { tls } = check
  openConnection(probing, check, {}, (connection) => {
    if (tls === undefined) startUp(probing, connection, check)
    else
      requestTls(probing.attempt, connection.socket, () =>
        startTls(probing, connection.socket, tlsRequestOf(tls, undefined, probing), (secured) =>
          startUp(probing, secured, check),
        ),
      )
  })
}

function requestTls(attempt: ProbeAttempt, socket: Socket, onGranted: () => void): void {
  attempt.waitingFor = 'no answer'
  const onClose = () => attempt.fail('connection closed before an answer', 'closed')
  socket.once('close', onClose)
  socket.once('data', (octets: Buffer) => {
    socket.off('close', onClose)
    // More than one octet was injected by an attacker before the handshake (CVE-2021-23222).
    if (octets.length === 1 && octets.toString() === 'S') {
      socket.pause()
      onGranted()
    } else attempt.fail(octets.toString('latin1', 0, 1) === 'N' ? 'the server does not offer TLS' : NOT_POSTGRES)
  })
  socket.write(SSL_REQUEST)
}

function startUp({ attempt }: Probing, connection: Connection, check: PostgresCheck): void {
  attempt.waitingFor = 'no answer'
  readStream(attempt, connection.socket, (received) => checkReply(attempt, connection, parsePostgresAnswer(received)))
  const { user, database } = check
  connection.socket.write(composeStartup({ user, ...(database === undefined ? {} : { database }) }))
}

function checkReply(attempt: ProbeAttempt, connection: Connection, answer: PostgresAnswer): void {
  if (answer.kind === 'authentication') succeedWith(attempt, 'accepts connections', connection)
  else if (answer.kind === 'foreign') attempt.fail(NOT_POSTGRES)
  else if (answer.kind === 'error') {
    if (isAboutTheUser(answer)) succeedWith(attempt, 'accepts connections, but not this user', connection)
    else attempt.fail(`the server says ${printableText(`${answer.sqlstate} ${answer.message}`)}`)
  }
}

const NOT_POSTGRES = 'not a PostgreSQL answer'

/**
 * Whether an error shows that the server is up. SQLSTATE class 28 is about the user, 3D about the database. A server that reports them is
 * up, as for pg_isready. PgBouncer gives all its errors the code 08P01, also when it is full or has lost its database, so only the text
 * tells them apart.
 */
function isAboutTheUser({ sqlstate, message }: PostgresAnswer & { readonly kind: 'error' }): boolean {
  return sqlstate === '08P01' ? POOLER_REFUSAL.test(message) : /^(28|3D)/.test(sqlstate)
}

const POOLER_REFUSAL = /^no such (user|database)|authentication failed|^login rejected|^SSL required/

/**
 * The first messages between a PostgreSQL client and its server: PostgreSQL documentation, "Message Formats". All numbers are
 * big-endian.
 */

/** Asks whether the server supports TLS. The answer is one octet, `S` or `N`. */
const SSL_REQUEST: Buffer = Buffer.from('00000008' + '04d2162f', 'hex')

/** A start-up message of protocol 3.0. Each parameter is a name and a value, both terminated by a zero octet. */
export function composeStartup(parameters: Readonly<Record<string, string>>): Buffer {
  const texts = Object.entries(parameters)
    .flat()
    .map((text) => `${text}\0`)
  const body = Buffer.concat([Buffer.from([0, 3, 0, 0]), Buffer.from(`${texts.join('')}\0`)])
  const length = Buffer.alloc(4)
  length.writeUInt32BE(body.length + 4)
  return Buffer.concat([length, body])
}

type PostgresAnswer =
  /** The server asks for a password or accepts the user without one. */
  | { readonly kind: 'authentication' }
  | { readonly kind: 'error'; readonly sqlstate: string; readonly message: string }
  | { readonly kind: 'incomplete' }
  | { readonly kind: 'foreign' }

const MESSAGE_LIMIT = 30_000

/**
 * Reads the answer to a start-up message: a type, a length that includes itself, and the content. `types` are those that may come
 * next.
 */
export function parsePostgresAnswer(octets: Buffer, types = 'REv'): PostgresAnswer {
  const type = octets.toString('latin1', 0, 1)
  if (type === '') return { kind: 'incomplete' }
  if (!types.includes(type)) return { kind: 'foreign' }
  if (octets.length < 5) return { kind: 'incomplete' }
  const length = octets.readUInt32BE(1)
  if (length < 8 || length > MESSAGE_LIMIT) return { kind: 'foreign' }
  if (octets.length < 1 + length) return { kind: 'incomplete' }
  // NegotiateProtocolVersion may precede the answer, once.
  if (type === 'v') return parsePostgresAnswer(octets.subarray(1 + length), 'RE')
  if (type === 'R') return { kind: 'authentication' }
  const fields = octets.toString('utf8', 5, 1 + length).split('\0')
  const field = (code: string) => fields.find((text) => text.startsWith(code))?.slice(1) ?? ''
  return { kind: 'error', sqlstate: field('C'), message: field('M') }
}

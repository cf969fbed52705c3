import { DEFAULT_DATABASE_USER, type MysqlCheck } from '@windrose/health'
import { printableText } from '@windrose/text'
import type { ProbeAttempt } from './attempt.ts'
import { openConnection, succeedWith } from './connection.ts'
import {
  composeMysqlLogin,
  composeMysqlPacket,
  type MysqlError,
  parseMysqlGreeting,
  parseMysqlReply,
  QUIT,
  TLS_REQUEST,
} from './mysql-packets.ts'
import type { Probing } from './probing.ts'
import { readStream } from './read-stream.ts'
import { type Connection, startTls, tlsRequestOf } from './tls/connection.ts'

/**
 * Waits for the greeting, and then finishes the handshake with a login that may be refused. A server blocks a host after
 * `max_connect_errors` interrupted handshakes, and does not count refused logins.
 */
export function probeMysql(probing: Probing, check: MysqlCheck): void {
  const { attempt } = probing
  openConnection(probing, check, {}, (plain) => {
    const { socket } = plain
    attempt.waitingFor = 'no greeting'
    const stopReading = readStream(attempt, socket, (received) => {
      const greeting = parseMysqlGreeting(received)
      if (greeting.kind === 'error') endWithRefusal(attempt, greeting)
      else if (greeting.kind === 'foreign') attempt.fail('not a MySQL greeting')
      if (greeting.kind !== 'greeting') return
      stopReading()
      const succeed = (connection: Connection) => succeedWith(attempt, 'greeting received', connection)
      if (check.tls === undefined) logIn(attempt, plain, check, false, succeed)
      else if (!greeting.offersTls) logIn(attempt, plain, check, false, () => attempt.fail(NO_TLS))
      else {
        socket.pause().write(TLS_REQUEST)
        const request = tlsRequestOf(check.tls, undefined, probing)
        startTls(probing, socket, request, (secure) => logIn(attempt, secure, check, true, succeed))
      }
    })
  })
}

const NO_TLS = 'the server does not offer TLS'
const TOO_MANY_CONNECTIONS = 1040
const HOST_IS_BLOCKED = 1129

/** Calls `onDone` when the server has accepted or refused the user. */
function logIn(
  attempt: ProbeAttempt,
  connection: Connection,
  { user = DEFAULT_DATABASE_USER }: MysqlCheck,
  isTls: boolean,
  onDone: (connection: Connection) => void,
): void {
  const { socket } = connection
  attempt.waitingFor = 'no answer to the login'
  let answered = 0
  readStream(attempt, socket, (received) => {
    let reply = parseMysqlReply(received.subarray(answered))
    while (reply.kind === 'challenge') {
      socket.write(composeMysqlPacket(reply.number + 1, reply.answer))
      answered += reply.length
      reply = parseMysqlReply(received.subarray(answered))
    }
    if (reply.kind === 'ok') socket.end(QUIT, () => onDone(connection))
    else if (reply.kind === 'foreign') attempt.fail('not a MySQL answer')
    else if (reply.kind !== 'error') return
    // A full server keeps one connection for its administrator, and refuses others only when it knows who they are.
    else if (reply.code === TOO_MANY_CONNECTIONS) endWithRefusal(attempt, reply)
    else onDone(connection)
  })
  socket.write(composeMysqlLogin(user, isTls))
}

function endWithRefusal(attempt: ProbeAttempt, { code, message }: MysqlError): void {
  const reason = `the server says ${code}: ${printableText(message)}`
  // The server refuses the prober's address. It may serve all others.
  if (code === HOST_IS_BLOCKED) attempt.giveUp(reason)
  else attempt.fail(reason)
}

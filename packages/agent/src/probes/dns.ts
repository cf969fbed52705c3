import { randomInt } from 'node:crypto'
import type { Socket } from 'node:net'
import { exchangeUdp, FrameReader, frameMessage, type NoResponse } from '@windrose/dns-client'
import type { DnsCheck } from '@windrose/health'
import type { ProbeAttempt } from './attempt.ts'
import { hasUsableSource, openConnection, succeedWith } from './connection.ts'
import { checkResponse, composeCheckQuery } from './dns-question.ts'
import { endWithError } from './error-reason.ts'
import type { Probing } from './probing.ts'
import { type Connection, tlsRequestOf } from './tls/connection.ts'

/** Sends one query without retries. A lost datagram counts as a failure; the check's `fall` decides how many are tolerated. */
export function probeDns(probing: Probing, check: DnsCheck): void {
  const id = randomInt(65_536)
  const question = composeCheckQuery(check, id)
  if (check.transport === 'udp') askOverUdp(probing, check, question, id)
  else {
    const tls = check.tls === undefined ? undefined : tlsRequestOf(check.tls, undefined, probing)
    openConnection(probing, check, { tls }, (connection) => {
      const { socket } = connection
      probing.attempt.waitingFor = 'no answer'
      readMessages(probing.attempt, socket, (response) => checkReply(probing.attempt, response, check, id, connection))
      socket.write(frameMessage(question))
    })
  }
}

function askOverUdp(probing: Probing, check: DnsCheck, question: Buffer, id: number): void {
  const { attempt, address } = probing
  if (!hasUsableSource(probing, check)) return
  attempt.awaitPacket('no answer over UDP')
  const ended = new AbortController()
  attempt.onEnd(() => ended.abort())
  exchangeUdp(
    { address, port: check.port },
    {
      compose: () => question,
      // The attempt ends the exchange, with its result or at its deadline.
      read: (response) => void checkReply(attempt, response, check, id),
      waitsMs: [attempt.timeoutMs],
      from: check.sourceAddress,
      signal: ended.signal,
    },
  ).catch(({ cause }: NoResponse) => cause && endWithError(attempt, cause))
}

function checkReply(
  attempt: ProbeAttempt,
  response: Buffer,
  check: DnsCheck,
  id: number,
  connection: Pick<Connection, 'concern'> = NO_CONNECTION,
): void {
  const result = checkResponse(response, check, id)
  if (result.kind === 'good') succeedWith(attempt, result.rcode, connection)
  else if (result.kind === 'bad') attempt.fail(result.reason)
}

const NO_CONNECTION: Pick<Connection, 'concern'> = { concern: undefined }

function readMessages(attempt: ProbeAttempt, socket: Socket, onMessage: (message: Buffer) => void): void {
  const frames = new FrameReader()
  socket.on('data', (octets: Buffer) => {
    for (const message of frames.read(octets)) onMessage(message)
  })
  socket.once('close', () => attempt.fail('connection closed before an answer', 'closed'))
}

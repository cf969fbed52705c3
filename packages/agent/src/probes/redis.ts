import type { RedisCheck } from '@windrose/health'
import { printableText } from '@windrose/text'
import type { ProbeAttempt } from './attempt.ts'
import { openConnection, succeedWith } from './connection.ts'
import type { Probing } from './probing.ts'
import { readStream } from './read-stream.ts'
import { type Connection, tlsRequestOf } from './tls/connection.ts'

/** Sends AUTH if there is a password, PING, and EXISTS for the key that must not exist, all at once. */
export function probeRedis(probing: Probing, check: RedisCheck): void {
  const { attempt } = probing
  const questions = questionsOf(probing, check)
  const tls = check.tls === undefined ? undefined : tlsRequestOf(check.tls, undefined, probing)
  openConnection(probing, check, { tls }, (connection) => {
    attempt.waitingFor = 'no answer'
    readStream(attempt, connection.socket, (received) =>
      checkReply(attempt, connection, questions, parseRespReplies(received)),
    )
    connection.socket.write(Buffer.concat(questions.map(({ command }) => command)))
  })
}

interface Question {
  readonly command: Buffer
  /** Returns an error message if the reply is not the expected one. */
  readonly objection: (reply: RespReply) => string | undefined
}

function questionsOf({ surroundings }: Probing, check: RedisCheck): readonly Question[] {
  const { user, passwordFile, mustNotExist } = check
  const questions: Question[] = [{ command: composeRespCommand('PING'), objection: wantStatus('PONG') }]
  if (mustNotExist !== undefined) {
    const present = `the key ${mustNotExist} exists`
    questions.push({
      command: composeRespCommand('EXISTS', mustNotExist),
      objection: (reply) => {
        if (reply.kind === 'integer') return reply.value === 0 ? undefined : present
        // In a cluster, the key may belong to another node.
        return reply.kind === 'error' && reply.text.startsWith('MOVED ') ? undefined : objectTo(reply)
      },
    })
  }
  if (passwordFile === undefined) return questions
  const password = surroundings.localFiles.secretOf(passwordFile)
  const login = user === undefined ? composeRespCommand('AUTH', password) : composeRespCommand('AUTH', user, password)
  return [{ command: login, objection: wantStatus('OK') }, ...questions]
}

function checkReply(
  attempt: ProbeAttempt,
  connection: Connection,
  questions: readonly Question[],
  replies: readonly (RespReply | undefined)[],
): void {
  for (const [index, { objection }] of questions.entries()) {
    if (index >= replies.length) return
    const reply = replies[index]
    const problem = reply === undefined ? NOT_REDIS : objection(reply)
    if (problem === undefined) continue
    attempt.fail(problem)
    return
  }
  succeedWith(attempt, 'PONG', connection)
}

const NOT_REDIS = 'not a Redis answer'

function wantStatus(text: string): Question['objection'] {
  return (reply) => (reply.kind === 'status' && reply.text === text ? undefined : objectTo(reply))
}

function objectTo(reply: RespReply): string {
  return reply.kind === 'error' ? `the server says ${printableText(reply.text)}` : NOT_REDIS
}

/** Encodes a command in RESP2, the protocol of Redis, as an array of bulk strings. Only replies that fit on one line are read. */

export function composeRespCommand(...words: readonly string[]): Buffer {
  const parts = words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`)
  return Buffer.from(`*${words.length}\r\n${parts.join('')}`)
}

type RespReply =
  | { readonly kind: 'status'; readonly text: string }
  | { readonly kind: 'error'; readonly text: string }
  | { readonly kind: 'integer'; readonly value: number }

/**
 * The complete replies received so far, in order. `undefined` stands for a reply of another kind; what follows it cannot be
 * parsed.
 */
export function parseRespReplies(octets: Buffer): (RespReply | undefined)[] {
  const replies: (RespReply | undefined)[] = []
  let at = 0
  while (at < octets.length) {
    const kind = String.fromCharCode(octets[at]!)
    const end = octets.indexOf('\r\n', at)
    if (!'+-:'.includes(kind)) return [...replies, undefined]
    if (end === -1) return replies
    const text = octets.toString('utf8', at + 1, end)
    const reply = readReply(kind, text)
    replies.push(reply)
    if (reply === undefined) return replies
    at = end + 2
  }
  return replies
}

function readReply(kind: string, text: string): RespReply | undefined {
  if (kind === '+') return { kind: 'status', text }
  if (kind === '-') return { kind: 'error', text }
  return /^[+-]?\d{1,19}$/.test(text) ? { kind: 'integer', value: Number(text) } : undefined
}

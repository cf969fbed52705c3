import { randomInt } from 'node:crypto'
import {
  composeMessage,
  equalNames,
  HEADER_OCTETS,
  HeaderFlag,
  type Message,
  type Name,
  parseMessage,
  queryMessage,
  Rcode,
} from '@windrose/dns'
import type { Prefix } from '@windrose/ip'
import { exchangeTcp } from './exchange-tcp.ts'
import { exchangeUdp } from './exchange-udp.ts'
import { NoResponse, type ServerAddress } from './server-address.ts'

/** One question for one server. */
export interface ServerQuery extends ServerAddress {
  readonly qname: Name
  readonly qtype: number
  readonly tcp?: boolean
  /** The client subnet to send (RFC 7871). */
  readonly client?: Prefix | undefined
  /** Whether to ask for signatures (RFC 3225). */
  readonly dnssecOk?: boolean
  /** Whether to set RD, as a client of a resolver does. */
  readonly isRecursive?: boolean
  /** Whether to send an OPT record; true by default. */
  readonly hasEdns?: boolean
  /** The time limit for UDP, and again for TCP. */
  readonly timeoutMs: number
  /** How often the query is sent over UDP within that time. Default 2. */
  readonly tries?: number
  readonly signal?: AbortSignal | undefined
}

/**
 * Asks and waits for the response; repeats the question over TCP if the response over UDP is truncated. Messages with another ID
 * or question are ignored (RFC 5452 section 9.1). Rejects with a NoResponse.
 */
export async function askServer(question: ServerQuery): Promise<Message> {
  const { tcp = false, isRecursive: rd = false, hasEdns = true, timeoutMs, tries = 2, signal } = question
  const { edns, ...plain } = queryMessage({ ...question, id: randomInt(65_536) })
  const query: Message = { ...plain, rd, ...(hasEdns && edns !== undefined ? { edns } : {}) }
  const response = await (tcp ? exchangeTcp : exchangeUdp)(question, {
    compose: () => composeMessage(query),
    read: (octets) => readResponse(query, octets, tcp),
    waitsMs: Array.from({ length: tries }, () => timeoutMs / tries),
    signal,
  })
  if (response === 'truncated') return askServer({ ...question, tcp: true })
  if ('malformed' in response) throw new NoResponse(question, `the response is malformed: ${response.malformed}`)
  return response
}

/** Parses a response; undefined if the octets are not a response to the query. */
function readResponse(
  query: Message,
  octets: Buffer,
  isTcp: boolean,
): ReturnType<typeof parseMessage> | 'truncated' | undefined {
  if (octets.length < HEADER_OCTETS || octets.readUInt16BE(0) !== query.id) return undefined
  const flags = octets.readUInt16BE(2)
  if ((flags & HeaderFlag.QR) === 0) return undefined
  // A truncated response may end in the middle of a record.
  if ((flags & HeaderFlag.TC) !== 0 && !isTcp) return 'truncated'
  const response = parseMessage(octets)
  return 'malformed' in response || hasSameQuestion(query, response) ? response : undefined
}

function hasSameQuestion(query: Message, { questions: [question], rcode }: Message): boolean {
  // Some servers omit the question when they reject a query.
  if (question === undefined) return rcode !== Rcode.NOERROR && rcode !== Rcode.NXDOMAIN
  const { qname, qtype, qclass } = query.questions[0]!
  return question.qtype === qtype && question.qclass === qclass && equalNames(question.qname, qname)
}

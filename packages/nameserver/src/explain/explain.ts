import {
  composeMessage,
  MESSAGE_OCTETS_MAX,
  type Message,
  type Name,
  parseMessage,
  queryMessage,
  Rcode,
} from '@windrose/dns'
import type { Address, Prefix } from '@windrose/ip'
import { Exchange } from '../exchange.ts'
import { respond } from '../respond.ts'
import { ambientFrom, Runtime } from '../runtime.ts'
import type { Snapshot } from '../snapshot.ts'
import { type ExplainedName, Journal } from './journal.ts'

/** What to explain: a question, and who asks it. */
export interface ExplainedQuestion {
  readonly qname: Name
  readonly qtype: number
  /** The client subnet that the resolver sends. Without it, the resolver's address decides. */
  readonly client?: Prefix
  readonly resolver: Address
  /** The draw (0 to 2^32-1) to make the response with; default 0. */
  readonly draw?: number
}

/** What is answered, and why. */
export interface Explanation {
  /** The whole response, as sent over TCP. */
  readonly response: Message
  /** The question's name, then every name that a CNAME or an `alias` led to. */
  readonly names: readonly ExplainedName[]
}

/**
 * Explains an answer by making it with a journal. Not for the hot path. Undefined if the question does not fit into a message,
 * for example because its name is too long.
 */
export function explain(question: ExplainedQuestion, snapshot: Snapshot): Explanation | undefined {
  const journal = new Journal()
  const runtime = new Runtime({ ...ambientFrom(() => question.draw ?? 0), journal }, snapshot)
  const exchange = new Exchange(new Uint8Array(0), new Uint8Array(MESSAGE_OCTETS_MAX))
  const length = askOverTcp(exchange, runtime, composeMessage(queryMessage(question)), question.resolver)
  const response = parseMessage(exchange.out.slice(0, length))
  if ('malformed' in response || response.rcode === Rcode.FORMERR) return undefined
  return { response, names: journal.names }
}

/** Answers a packet as if this resolver had sent it over TCP. Returns the length of the response. */
export function askOverTcp(exchange: Exchange, runtime: Runtime, packet: Uint8Array, resolver: Address): number {
  exchange.take(packet)
  exchange.takeTransport(true)
  exchange.source.set(resolver)
  exchange.family = resolver.length === 4 ? 4 : 6
  return respond(exchange, runtime)
}

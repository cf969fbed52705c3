import { formatName, formatRtype, HEADER_OCTETS } from '@windrose/dns'
import { formatAddress } from '@windrose/ip'
import { Counter, type Exchange, type Runtime, readQuery, respondAfterException } from '@windrose/nameserver'
import type { ThreadEvent } from '../answering-event.ts'
import type { BeginTransfer } from '../tcp/tcp-connection.ts'

type Answer = (exchange: Exchange) => number
type Messages = Iterator<Uint8Array, undefined>

/**
 * Limits the cost of a bug to the query that meets it: the query gets SERVFAIL, and the thread goes on. Each answering thread has
 * one barrier. Tests and the simulator call `respond` without one, so that an exception fails them.
 */
export class ExceptionBarrier {
  readonly #runtime: Runtime
  readonly #log: (event: ThreadEvent) => void
  #quietUntil = 0

  constructor(runtime: Runtime, log: (event: ThreadEvent) => void) {
    this.#runtime = runtime
    this.#log = log
  }

  /** Wraps `answer`, so that it gives SERVFAIL in place of an exception. */
  around(answer: Answer): Answer {
    return (exchange) => {
      try {
        return answer(exchange)
      } catch (error) {
        return this.fail(exchange, error)
      }
    }
  }

  /** Wraps `begin`, so that it gives SERVFAIL in place of an exception. That message ends a transfer at any point (RFC 5936 2.2). */
  aroundTransfer(begin: BeginTransfer): BeginTransfer {
    return (exchange) => {
      try {
        const messages = begin(exchange)
        return messages && this.#transfer(exchange, messages)
      } catch (error) {
        return [this.#failTransfer(exchange, error)].values()
      }
    }
  }

  /** Reports the exception that `respond` has thrown, and writes SERVFAIL. Returns its length. */
  fail(exchange: Exchange, error: unknown): number {
    this.report(error, exchange)
    return respondAfterException(exchange, this.#runtime)
  }

  /** Counts an exception. Anybody can repeat the query that causes it, so only some are logged. */
  report(error: unknown, exchange?: Exchange): void {
    this.#runtime.counters[Counter.exceptions]!++
    const now = performance.now()
    if (now < this.#quietUntil) return
    this.#quietUntil = now + QUIET_MS
    const subject = exchange === undefined ? 'a batch of queries' : formatQuery(exchange)
    const reason = error instanceof Error ? error.stack : error
    this.#log({
      kind: 'answer_failed',
      message: `internal error (a bug in windrose) while answering ${subject}: ${reason}`,
      ...(exchange && { packet: formatPacket(exchange) }),
    })
  }

  *#transfer(exchange: Exchange, messages: Messages): Messages {
    try {
      yield* { [Symbol.iterator]: () => messages }
    } catch (error) {
      yield this.#failTransfer(exchange, error)
    }
    return undefined
  }

  #failTransfer(exchange: Exchange, error: unknown): Uint8Array {
    // Transfers bypass `respond`, so the exchange still describes the query before.
    readQuery(exchange, this.#runtime)
    return exchange.out.slice(0, this.fail(exchange, error))
  }
}

const QUIET_MS = 10_000
const LOGGED_OCTETS_MAX = 1024

/** The query in the words of dig. The packet alone may not be enough: a response that was begun in place has overwritten its OPT. */
function formatQuery({ packet, packetView, query, source, family, tcp }: Exchange): string {
  const end = HEADER_OCTETS + query.qname.length
  const subnet = query.subnetAddress.subarray(0, query.subnetFamily === 2 ? 16 : 4)
  const words = [
    query.questionLength === 0
      ? 'a packet'
      : `${formatName(packet.subarray(HEADER_OCTETS, end))} ${formatRtype(packetView.getUint16(end))}`,
    tcp && '+tcp',
    query.edns && `+bufsize=${query.payloadSize}`,
    query.dnssecOk && '+dnssec',
    query.cookieLength > 0 && '+cookie',
    query.subnetLength > 0 && `+subnet=${formatAddress(subnet)}/${query.subnetSource}`,
    `from ${formatAddress(source.subarray(0, family === 4 ? 4 : 16))}`,
  ]
  return words.filter(Boolean).join(' ')
}

function formatPacket({ packet, length }: Exchange): string {
  return packet.subarray(0, Math.min(length, LOGGED_OCTETS_MAX)).toHex()
}

import { HEADER_OCTETS, type Name, Opcode, Rclass, Rcode, Rtype } from '@windrose/dns'
import { isListed } from '@windrose/ip'
import { countType } from './count-question.ts'
import { Counter, counterOfRcode } from './counters.ts'
import { type Exchange, isAtItsAddress } from './exchange.ts'
import { checkCookie } from './protection/cookie.ts'
import type { Protection } from './protection/protection.ts'
import type { TsigKey } from './protection/tsig.ts'
import { answerChaos } from './records/answer-chaos.ts'
import { readBack } from './records/read-back.ts'
import { measureOpt } from './response/write-opt.ts'
import { AA, clearAuthority, writeEmpty } from './response/write-response.ts'
import type { Runtime } from './runtime.ts'
import type { ResponseSettings } from './settings.ts'
import { answer } from './walk.ts'
import { addExtendedError, InfoCode } from './wire/extended-error.ts'
import { DROP, parseQuery } from './wire/parse-query.ts'
import { mayTransfer } from './zone-copy.ts'

/** The result of `respond` if no response is sent. */
export const SILENCE = 0 as const
/** The result of `respond` for an UPDATE with a valid signature. The packet is unchanged: the transport passes it to the main thread. */
export const RELAYED = -1 as const

/**
 * Answers a query: octets in, octets out. Returns the length of the response, SILENCE or RELAYED.
 *
 * Never waits, and allocates nothing for static or cached answers. Only a bug makes it throw: see `respondAfterException`.
 */
export function respond(exchange: Exchange, runtime: Runtime): number {
  const rcode = readQuery(exchange, runtime)
  countTransport(exchange, runtime)
  if (rcode === DROP) {
    runtime.counters[Counter.dropped]!++
    return SILENCE
  }
  const isSigned = exchange.query.isSigned && runtime.snapshot.settings.tsigKeys.length > 0
  return isSigned ? answerSigned(exchange, runtime, rcode) : answerParsed(exchange, runtime, rcode)
}

/**
 * Writes SERVFAIL for a query whose answer has thrown, and makes the runtime fit for the next one. Returns the length.
 *
 * It uses what `readQuery` has read, because a response that is made in place may have overwritten all but the id and the
 * question. The caches stay: each makes an entry findable only when the entry is complete.
 */
export function respondAfterException(exchange: Exchange, runtime: Runtime): number {
  runtime.aliasDepth = 0
  // A response is counted when its header is written, but this one is never sent.
  if (exchange.reply.rcode >= 0) runtime.counters[counterOfRcode(exchange.reply.rcode)]!--
  // The rate limit has not charged this response, so it stays about as short as the query.
  exchange.query.nsid = false
  beginReply(exchange, runtime.snapshot.settings)
  return writeEmpty(exchange, runtime, Rcode.SERVFAIL, 0)
}

/** Parses the packet and checks its cookie. Returns the result of `parseQuery`. */
export function readQuery(exchange: Exchange, runtime: Runtime): number {
  const { query } = exchange
  const { protection } = runtime
  const { settings } = runtime.snapshot
  // Not in `beginReply`: if the parser throws, the response to the query before must stay counted.
  exchange.reply.rcode = -1
  const rcode = parseQuery(exchange, settings.clientSubnet && isTrusted(exchange, settings))
  if (protection === undefined) query.cookieLength = 0
  else if (query.cookieLength > 0) checkCookie(exchange, protection, settings)
  beginReply(exchange, settings)
  return rcode
}

function beginReply(exchange: Exchange, settings: ResponseSettings): void {
  const { reply } = exchange
  reply.scope = 0
  reply.service = -1
  reply.isLimited = false
  reply.tsigLength = 0
  reply.infoCode = 0
  reply.optLength = measureOpt(exchange, settings)
}

/** Signs the answer with the key that signed the query; a query with a wrong signature gets NOTAUTH (RFC 8945 5.2). */
function answerSigned(exchange: Exchange, runtime: Runtime, rcode: number): number {
  const { protection, checkTsig, snapshot } = runtime
  if (protection === undefined || checkTsig === undefined) return answerParsed(exchange, runtime, rcode)
  const signed = checkTsig(
    exchange.packet.slice(0, exchange.length),
    snapshot.settings.tsigKeys,
    protection.seconds >>> 0,
  )
  if (signed === undefined) return writeEmpty(exchange, runtime, Rcode.FORMERR, 0)
  exchange.reply.tsigLength = signed.octets
  let length: number
  if (!isUpdate(exchange, snapshot.settings, rcode)) {
    length = signed.isAccepted
      ? answerParsed(exchange, runtime, rcode, signed.key)
      : writeEmpty(exchange, runtime, Rcode.NOTAUTH, 0)
  } else if (!signed.isAccepted) length = rejectUpdate(exchange, runtime, Rcode.NOTAUTH, InfoCode.PROHIBITED)
  else if (runtime.relay?.hasRoom === true) return RELAYED
  else length = rejectUpdate(exchange, runtime, Rcode.SERVFAIL, InfoCode.NOT_READY)
  // The key name in a query may be so long that the TSIG record does not fit.
  if (length + signed.octets > exchange.out.length) return length
  const answer = signed.sign(exchange.out.slice(0, length))
  exchange.out.set(answer)
  return answer.length
}

/** Answers a query that has been parsed. `key` has signed it. */
function answerParsed(exchange: Exchange, runtime: Runtime, rcode: number, key?: TsigKey): number {
  const { query } = exchange
  const { protection } = runtime
  const { settings } = runtime.snapshot
  if (rcode === Rcode.NOTIMP) return answerOtherOpcode(exchange, runtime)
  if (rcode !== Rcode.NOERROR) {
    // If the cookie was read, the only error is the missing question: the client wants just a cookie (RFC 7873 5.4).
    const isForCookie = rcode === Rcode.FORMERR && query.cookieLength > 0
    const ofCookie = query.hasServerCookie && !query.isProven ? Rcode.BADCOOKIE : Rcode.NOERROR
    return writeEmpty(exchange, runtime, isForCookie ? ofCookie : rcode, 0)
  }
  countType(exchange, runtime)
  if (query.edns) runtime.counters[Counter.edns]!++
  if (query.subnetLength > 0) runtime.counters[Counter.clientSubnet]!++
  if (query.isProven) runtime.counters[Counter.proven]!++
  const isFree = protection === undefined || isAtItsAddress(exchange) || settings.rateLimit.mode === 'off'
  return isFree ? answerClass(exchange, runtime, key) : answerWithin(exchange, runtime, protection, key)
}

/** Answers a message that is not a query. An UPDATE gets here only without a signature. */
function answerOtherOpcode(exchange: Exchange, runtime: Runtime): number {
  const { settings } = runtime.snapshot
  if (isNotify(exchange, settings)) {
    runtime.relay?.notify(exchange.packet.subarray(HEADER_OCTETS, HEADER_OCTETS + exchange.query.qname.length) as Name)
    return writeEmpty(exchange, runtime, Rcode.NOERROR, AA)
  }
  if (!isUpdate(exchange, settings, Rcode.NOTIMP)) return writeEmpty(exchange, runtime, Rcode.NOTIMP, 0)
  // An update names exactly one zone (RFC 2136 3.1.1).
  const rcode = exchange.packetView.getUint16(4) === 1 ? Rcode.REFUSED : Rcode.FORMERR
  return rejectUpdate(exchange, runtime, rcode, InfoCode.PROHIBITED)
}

function rejectUpdate(exchange: Exchange, runtime: Runtime, rcode: number, reason: InfoCode): number {
  runtime.counters[Counter.updatesRejected]!++
  addExtendedError(exchange, reason)
  return writeEmpty(exchange, runtime, rcode, 0)
}

/**
 * Answers a client without a valid cookie. If it has reached its rate limit, it gets a truncated response and asks again over
 * TCP.
 */
function answerWithin(
  exchange: Exchange,
  runtime: Runtime,
  { gains, milliseconds }: Protection,
  key?: TsigKey,
): number {
  const { mode, octets, exempt } = runtime.snapshot.settings.rateLimit
  if (!gains.isReached(exchange, milliseconds, octets)) {
    const length = answerClass(exchange, runtime, key)
    gains.charge(length - exchange.length)
    return length
  }
  if (!isListed(exempt, exchange.source, exchange.family)) {
    runtime.counters[Counter.limited]!++
    if (mode === 'on') limit(exchange, runtime.snapshot.settings)
  }
  return answerClass(exchange, runtime, key)
}

/** Makes the response about as short as the query: no records, and no NSID. */
function limit(exchange: Exchange, settings: ResponseSettings): void {
  const { query, reply } = exchange
  reply.isLimited = true
  query.nsid = false
  reply.optLength = measureOpt(exchange, settings)
}

function answerClass(exchange: Exchange, runtime: Runtime, key?: TsigKey): number {
  const { query } = exchange
  // The SOA record sends a secondary on to TCP (RFC 1995 section 2).
  if (query.qtype === Rtype.IXFR && !exchange.tcp && mayTransfer(exchange, runtime.snapshot.copies))
    query.qtype = Rtype.SOA
  // Permitted zone transfers do not get here: TCP connections handle them.
  if (query.qtype === Rtype.AXFR || query.qtype === Rtype.IXFR) {
    addExtendedError(exchange, runtime.snapshot.unheard === undefined ? InfoCode.PROHIBITED : InfoCode.NOT_READY)
    return writeEmpty(exchange, runtime, Rcode.REFUSED, 0)
  }
  if (runtime.snapshot.unheard?.isOutdated === true && query.qclass !== Rclass.CH) {
    addExtendedError(exchange, InfoCode.NOT_READY)
    return writeEmpty(exchange, runtime, Rcode.SERVFAIL, 0)
  }
  if (query.qclass === Rclass.IN) return (key && readBack(exchange, runtime, key)) ?? answer(exchange, runtime)
  if (query.qclass === Rclass.CH) return answerChaos(exchange, runtime)
  if (query.qclass !== Rclass.ANY) return writeEmpty(exchange, runtime, Rcode.REFUSED, 0)
  // For class ANY the answer is not authoritative, because other classes may have more records: RFC 1035 6.2.
  return clearAuthority(exchange, answer(exchange, runtime))
}

/** Whether client subnets from this sender are used. */
function isTrusted({ source, family }: Exchange, { subnetResolvers }: ResponseSettings): boolean {
  return subnetResolvers === undefined || isListed(subnetResolvers, source, family)
}

/** Whether this is a NOTIFY from one of our primaries: a zone has changed (RFC 1996 3.10). */
function isNotify({ query, family, source }: Exchange, { primaries }: ResponseSettings): boolean {
  return query.opcode === Opcode.NOTIFY && query.questionLength > 0 && isListed(primaries, source, family)
}

/** Whether this is a readable UPDATE, and some zone takes updates. `rcode` is the result of parsing. */
function isUpdate({ query }: Exchange, { takesUpdates }: ResponseSettings, rcode: number): boolean {
  return rcode === Rcode.NOTIMP && query.opcode === Opcode.UPDATE && takesUpdates === true
}

function countTransport(exchange: Exchange, runtime: Runtime): void {
  const six = exchange.family === 6 ? 1 : 0
  runtime.counters[(exchange.tcp ? Counter.queriesTcp4 : Counter.queriesUdp4) + six]!++
}

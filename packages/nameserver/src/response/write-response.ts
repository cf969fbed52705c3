import { MESSAGE_OCTETS_MAX, Rcode, Rtype, TTL_MAX, Writer } from '@windrose/dns'
import type { Answer } from '../answer.ts'
import { Counter, counterOfRcode } from '../counters.ts'
import { writeProof } from '../dnssec/write-proof.ts'
import { type Exchange, isAtItsAddress } from '../exchange.ts'
import type { Runtime } from '../runtime.ts'
import { Body, BodyHalf, bodyHalf, bodyWord } from '../static/body-image.ts'
import { composeAnswer } from '../static/compose-answer.ts'
import { countSigned } from '../steered/answer-shape.ts'
import { Variant } from '../steered/cache-words.ts'
import { countLoad } from '../steered/count-load.ts'
import type { AnswerPart } from '../wire/answer-part.ts'
import { HEADER_LENGTH } from '../wire/parse-query.ts'
import { copySlice } from '../wire/slice.ts'
import { writeOpt } from './write-opt.ts'

/**
 * Writes responses: header, the question as received, the records, and OPT last. Truncation is decided only here: if the required
 * part does not fit, the response has TC set and no records, so that nobody takes a partial answer for a complete one.
 */

/** The flag of an authoritative answer, in the third octet of the header. */
export const AA = 0x04
const TC = 0x02
const RD = 0x01
const QR = 0x80

/** A response without records. `flags` is AA or 0. Returns the length of the response. */
export function writeEmpty(exchange: Exchange, runtime: Runtime, rcode: number, flags: number): number {
  const end = writeStart(exchange, runtime, rcode, flags)
  return writeOpt(exchange, runtime, end)
}

/** Writes a response with a body of the snapshot. Returns its length. */
export function writeBody(exchange: Exchange, runtime: Runtime, part: AnswerPart): number {
  const { body, rcode, ttl, proofLength } = part
  const { bodies } = runtime
  const flags = bodyHalf(bodies, body, BodyHalf.authoritative) === 1 ? AA : 0
  const room = roomForRecords(exchange, runtime) - proofLength
  const required = bodyWord(bodies, body, Body.required)
  if (required > room) return writeTruncated(exchange, runtime, rcode, flags)

  const whole = bodyWord(bodies, body, Body.length)
  const isWhole = whole <= room && hasAddresses(exchange, bodyHalf(bodies, body, BodyHalf.authorities))
  const start = writeStart(exchange, runtime, rcode, flags)
  const out = exchange.outView
  out.setUint16(6, bodyHalf(bodies, body, BodyHalf.answers))
  out.setUint16(8, bodyHalf(bodies, body, BodyHalf.authorities))
  out.setUint16(10, bodyHalf(bodies, body, isWhole ? BodyHalf.additionals : BodyHalf.requiredAdditionals))
  const slice = runtime.slice
  slice.octets = bodies.view
  slice.start = bodyWord(bodies, body, Body.start)
  slice.length = isWhole ? whole : required
  const end = copySlice(slice, out, start)
  movePointers(exchange, runtime, body, slice.length)
  if (ttl < TTL_MAX) lowerTtl(out, start, ttl)
  return writeOpt(exchange, runtime, proofLength === 0 ? end : writeProof(exchange, runtime, end))
}

/**
 * Writes a response with a variant of a steered answer. If `mayShorten`, addresses that do not fit are left out. The draw picks a
 * variant with another first address each time, so all addresses are sent equally often.
 */
export function writeVariant(exchange: Exchange, runtime: Runtime, part: AnswerPart): number {
  const { variant, mayShorten, proofLength } = part
  const { cache, slice } = runtime
  const { entries } = cache
  const room = roomForRecords(exchange, runtime) - proofLength
  let records = entries[variant + Variant.records]!
  slice.octets = cache.bodyOctets
  slice.start = entries[variant + Variant.start]!
  slice.length = entries[variant + Variant.length]!
  if (slice.length > room) {
    const size = slice.length / records
    const fitting = mayShorten ? Math.floor(room / size) : 0
    records = proofLength === 0 ? fitting : countSigned(fitting, records)
    // A truncated response is not counted: the client asks again.
    if (records <= 0) return writeTruncated(exchange, runtime, Rcode.NOERROR, AA)
    slice.length = records * size
  }
  countLoad(cache, variant, records, runtime.load)
  const start = writeStart(exchange, runtime, Rcode.NOERROR, AA)
  exchange.outView.setUint16(6, records)
  const end = copySlice(slice, exchange.outView, start)
  return writeOpt(exchange, runtime, proofLength === 0 ? end : writeProof(exchange, runtime, end))
}

/** Writes a response composed for this query alone, for example for a CNAME chain. Not for the hot path. */
export function writeAnswer(exchange: Exchange, runtime: Runtime, answer: Answer): number {
  const flags = answer.authoritative ? AA : 0
  const { query } = exchange
  const { writer } = runtime
  const start = HEADER_LENGTH + query.questionLength
  const limit = start + roomForRecords(exchange, runtime)
  writer.reset(exchange.out, 0, limit)
  writer.position = HEADER_LENGTH
  writer.name(exchange.packet, true, HEADER_LENGTH)
  writer.position = start
  // The proofs of a wildcard are authorities, too, but make no referral.
  const isWhole = hasAddresses(exchange, countNs(answer))
  const composed = composeAnswer(isWhole ? answer : { ...answer, additionals: [] }, writer)
  if (writer.full) return writeTruncated(exchange, runtime, answer.rcode, flags)
  writeStart(exchange, runtime, answer.rcode, flags)
  const out = exchange.outView
  out.setUint16(6, composed.answers)
  out.setUint16(8, answer.authorities.length)
  out.setUint16(10, composed.additionals)
  return writeOpt(exchange, runtime, writer.position)
}

function countNs({ authorities }: Answer): number {
  return authorities.filter(({ rtype }) => rtype === Rtype.NS).length
}

/** By how many octets the required records of an answer are too long; 0 or less if they fit. */
export function excessOctets(exchange: Exchange, runtime: Runtime, answer: Answer): number {
  const start = HEADER_LENGTH + exchange.query.questionLength
  MEASURE.reset(MEASURE.octets, 0, MESSAGE_OCTETS_MAX)
  MEASURE.position = HEADER_LENGTH
  MEASURE.name(exchange.packet, true, HEADER_LENGTH)
  MEASURE.position = start
  return composeAnswer(answer, MEASURE).required - start - roomForRecords(exchange, runtime)
}

const MEASURE = new Writer(new Uint8Array(MESSAGE_OCTETS_MAX))

/** Whether the response with this body would have optional records, if they fit. */
export function hasAdditionals(exchange: Exchange, { bodies }: Runtime, body: number): boolean {
  return (
    bodyWord(bodies, body, Body.length) > bodyWord(bodies, body, Body.required) &&
    hasAddresses(exchange, bodyHalf(bodies, body, BodyHalf.authorities))
  )
}

/** Writes a truncated response: the client asks again over TCP. The scope is 0, because nothing in it depends on the client. */
export function writeTruncated(exchange: Exchange, runtime: Runtime, rcode: number, flags: number): number {
  runtime.counters[Counter.truncated]!++
  exchange.reply.scope = 0
  return writeEmpty(exchange, runtime, rcode, flags | TC)
}

/**
 * Whether the response has the optional addresses of hosts in its records. Name servers come with theirs, in answers and in
 * referrals, which have authorities. The hosts of other records do only if the client's address cannot be forged: a short
 * response is no weapon. BIND does the same with `minimal-responses yes`.
 */
function hasAddresses(exchange: Exchange, authorities: number): boolean {
  return authorities > 0 || exchange.query.qtype === Rtype.NS || isAtItsAddress(exchange)
}

/** Octets available for records between the question and the OPT. */
function roomForRecords(exchange: Exchange, runtime: Runtime): number {
  const { query, reply } = exchange
  if (reply.isLimited) return -1
  let max = exchange.out.length
  if (!exchange.tcp) {
    const offered = query.edns ? Math.max(query.payloadSize, UDP_PLAIN_MAX) : UDP_PLAIN_MAX
    max = Math.min(max, offered, Math.max(runtime.snapshot.settings.udpPayload, UDP_PLAIN_MAX))
  }
  return max - HEADER_LENGTH - query.questionLength - reply.optLength - reply.tsigLength
}

/** Maximum size of a UDP response without EDNS (RFC 1035 4.2.1). A smaller size in an OPT is raised to this. */
const UDP_PLAIN_MAX = 512

/** Writes the header with all record counts 0, and the question as received. Returns the position after the question. */
function writeStart(exchange: Exchange, runtime: Runtime, rcode: number, flags: number): number {
  const { packetView: packet, outView: out, query } = exchange
  out.setUint16(2, ((QR | (query.opcode << 3) | flags | (packet.getUint8(2) & RD)) << 8) | (rcode & 0xf))
  // Two counts per word: questions and answers, then authorities and additionals.
  out.setInt32(4, query.questionLength > 0 ? 0x10000 : 0)
  out.setInt32(8, 0)
  exchange.reply.rcode = rcode
  runtime.counters[counterOfRcode(rcode)]!++
  const end = HEADER_LENGTH + query.questionLength
  if (out === packet) return end
  out.setUint16(0, packet.getUint16(0))
  for (let i = HEADER_LENGTH; i < end; i++) out.setUint8(i, packet.getUint8(i))
  return end
}

/** Clears the AA bit of a response. Returns its length. */
export function clearAuthority({ outView: out }: Exchange, length: number): number {
  out.setUint8(2, out.getUint8(2) & ~AA)
  return length
}

/** Lowers the TTL of the SOA record in a negative body, in seconds. Its owner is a pointer, or the root. */
function lowerTtl(out: DataView, start: number, ttl: number): void {
  const at = start + (out.getUint8(start) === 0 ? 1 : 2) + 4
  out.setInt32(at, Math.min(ttl, out.getInt32(at)))
}

/**
 * Adjusts the pointers in the first `length` octets of a body by the difference in length between this question's name and the
 * one that the body was composed for.
 */
function movePointers(exchange: Exchange, runtime: Runtime, body: number, length: number): void {
  const { bodies } = runtime
  const shift = exchange.query.qname.length - bodyHalf(bodies, body, BodyHalf.qnameLength)
  if (shift === 0) return
  const out = exchange.outView
  const start = HEADER_LENGTH + exchange.query.questionLength
  const first = bodyWord(bodies, body, Body.pointers)
  const last = first + bodyHalf(bodies, body, BodyHalf.pointerCount)
  for (let i = first; i < last && bodies.words[i]! < length; i++) {
    const at = start + bodies.words[i]!
    out.setUint16(at, out.getUint16(at) + shift)
  }
}

import { EdnsOption, Opcode, Rcode, Rtype } from '@windrose/dns'
import { scanQname } from '@windrose/zone'
import type { Exchange } from '../exchange.ts'
import { CLIENT_COOKIE, COOKIE, type Query } from './query.ts'
import { copyOctets } from './slice.ts'

/** The length of a message's header, in octets. */
export const HEADER_LENGTH: number = 12

/**
 * Returned instead of an rcode if nothing is sent: for packets that are too short, and for responses (two servers that answer
 * responses would loop).
 */
export const DROP = -1

/**
 * Reads a packet into the exchange's query. Returns NOERROR for a question to answer, DROP, or the rcode of an empty response.
 * Never reads past `exchange.length`, never allocates. Without `acceptsSubnet`, ECS is treated as an unknown option.
 *
 * The order of the checks is that of BIND and Knot: FORMERR for an unreadable message (without an OPT, because the sender's EDNS
 * version is unknown); BADVERS; NOTIMP; FORMERR for an invalid option value (RFC 6891 6.1.3, RFC 7871 7.1).
 */
export function parseQuery(exchange: Exchange, acceptsSubnet: boolean): number {
  const { packetView: packet, query } = exchange
  const end = exchange.length
  query.questionLength = 0
  query.edns = false
  query.dnssecOk = false
  query.nsid = false
  query.subnetLength = 0
  query.cookieLength = 0
  query.isProven = false
  query.bySubnet = false
  query.isSigned = false
  if (end < HEADER_LENGTH) return DROP
  const flags = packet.getUint8(2)
  if ((flags & 0x80) !== 0) return DROP

  query.opcode = (flags >> 3) & 0xf
  // DNS Stateful Operations exist over TCP only. Over UDP they get FORMERR with only the header (RFC 8490 5.1).
  if (query.opcode === Opcode.DSO && !exchange.tcp) return Rcode.FORMERR
  const questions = packet.getUint16(4)
  if (questions > 0 && !parseQuestion(exchange)) return Rcode.FORMERR
  const unanswered = query.opcode === Opcode.QUERY ? Rcode.FORMERR : Rcode.NOTIMP
  if (questions > 1) return unanswered
  const rcode = parseRecords(exchange, HEADER_LENGTH + query.questionLength, acceptsSubnet)
  if (rcode !== Rcode.NOERROR) return rcode
  return questions === 0 || query.opcode !== Opcode.QUERY ? unanswered : Rcode.NOERROR
}

function parseQuestion({ packetView: packet, query, length }: Exchange): boolean {
  if (!scanQname(packet, HEADER_LENGTH, length, query.qname)) return false
  const end = HEADER_LENGTH + query.qname.length + 4
  if (end > length) return false
  query.qtype = packet.getUint16(end - 4)
  query.qclass = packet.getUint16(end - 2)
  query.questionLength = end - HEADER_LENGTH
  return true
}

/** Skips all records after the question, and reads the OPT. */
function parseRecords(exchange: Exchange, start: number, acceptsSubnet: boolean): number {
  const { packetView: packet, query, length: end } = exchange
  const firstAdditional = packet.getUint16(6) + packet.getUint16(8)
  const records = firstAdditional + packet.getUint16(10)
  let position = start
  let opt = 0
  for (let i = 0; i < records; i++) {
    const fixed = skipName(packet, position, end)
    if (fixed < 0 || fixed + 10 > end) return Rcode.FORMERR
    const next = fixed + 10 + packet.getUint16(fixed + 8)
    if (next > end) return Rcode.FORMERR
    const rtype = packet.getUint16(fixed)
    if (rtype === Rtype.TSIG) {
      // TSIG must be the last record of the message (RFC 8945 5.1).
      if (i < firstAdditional || i < records - 1) return Rcode.FORMERR
      query.isSigned = true
    } else if (rtype === Rtype.OPT) {
      // A message may have one OPT, in the additional section, owned by the root (RFC 6891 6.1.1).
      if (opt !== 0 || i < firstAdditional || fixed !== position + 1) return Rcode.FORMERR
      opt = fixed
    }
    position = next
  }
  return opt === 0 ? Rcode.NOERROR : parseOpt(exchange, opt, acceptsSubnet)
}

/**
 * Reads an OPT record. `fixed` is the position after its owner. Unknown options are ignored (RFC 6891 6.1.2), as are the values of NSID and
 * keepalive.
 */
function parseOpt({ packetView: packet, query }: Exchange, fixed: number, acceptsSubnet: boolean): number {
  const end = fixed + 10 + packet.getUint16(fixed + 8)
  let subnet = 0
  let cookie = 0
  let nsid = false
  for (let option = fixed + 10; option < end;) {
    const next = option + 4 > end ? end + 1 : option + 4 + packet.getUint16(option + 2)
    if (next > end) return Rcode.FORMERR
    const code = packet.getUint16(option)
    if (code === EdnsOption.CLIENT_SUBNET && subnet === 0) subnet = option
    else if (code === EdnsOption.NSID) nsid = true
    else if (code === EdnsOption.COOKIE && cookie === 0) cookie = option
    option = next
  }
  query.edns = true
  query.payloadSize = packet.getUint16(fixed + 2)
  query.dnssecOk = (packet.getUint8(fixed + 6) & 0x80) !== 0
  if (packet.getUint8(fixed + 5) !== 0) return Rcode.BADVERS
  if (subnet !== 0 && acceptsSubnet && !parseSubnet(packet, subnet, query)) return Rcode.FORMERR
  if (cookie !== 0 && !parseCookie(packet, cookie, query)) return Rcode.FORMERR
  query.nsid = nsid
  return Rcode.NOERROR
}

/**
 * Reads a client subnet. Returns false if it is malformed (RFC 7871 6): it needs a known family, the minimum number of address
 * octets, no bits set after the prefix, and scope 0. Family 0 means "no address" and is accepted without address octets, as in
 * BIND.
 */
function parseSubnet(packet: DataView, option: number, query: Query): boolean {
  const length = packet.getUint16(option + 2)
  const data = option + 4
  if (length < 4) return false
  const head = packet.getInt32(data)
  const family = head >>> 16
  const source = (head >> 8) & 0xff
  if ((head & 0xff) !== 0) return false
  const max = family === 1 ? 32 : family === 2 ? 128 : family === 0 ? 0 : -1
  if (source > max || length !== 4 + ((source + 7) >> 3)) return false
  const spare = source & 7
  if (spare !== 0 && (packet.getUint8(data + length - 1) & (0xff >> spare)) !== 0) return false
  query.subnetLength = length
  query.subnetFamily = family
  query.subnetSource = source
  query.bySubnet = source > 0
  const { subnet } = query
  subnet.setInt32(4, 0)
  subnet.setInt32(8, 0)
  subnet.setInt32(12, 0)
  subnet.setInt32(16, 0)
  copyOctets(packet, data, length, subnet, 0)
  return true
}

/**
 * Reads a cookie. Returns false if its length is invalid (RFC 7873 5.2.2). A cookie of another length than ours was not made by
 * us.
 */
function parseCookie(packet: DataView, option: number, query: Query): boolean {
  const length = packet.getUint16(option + 2)
  if (length !== CLIENT_COOKIE && (length < 16 || length > 40)) return false
  const octets = length === COOKIE ? COOKIE : CLIENT_COOKIE
  copyOctets(packet, option + 4, octets, query.cookie, 0)
  query.cookieLength = octets
  return true
}

/** The position after a name that may be compressed, or -1. Does not follow pointers, because the name itself is not needed. */
function skipName(packet: DataView, start: number, end: number): number {
  let position = start
  while (position < end) {
    const length = packet.getUint8(position)
    if (length === 0) return position + 1
    if (length >= 0xc0) return position + 2
    if (length > 63) return -1
    position += 1 + length
  }
  return -1
}

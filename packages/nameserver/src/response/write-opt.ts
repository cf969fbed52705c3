import { EdnsOption, Rtype } from '@windrose/dns'
import type { Exchange } from '../exchange.ts'
import type { Runtime } from '../runtime.ts'
import type { ResponseSettings } from '../settings.ts'
import { EXTENDED_ERROR } from '../wire/extended-error.ts'
import { COOKIE } from '../wire/query.ts'
import { copyOctets } from '../wire/slice.ts'

/** Octets of the root owner, type, payload size, extended rcode, version, flags and length. */
const OPT_FIXED = 11
const OPTION_HEAD = 4
const DO = 0x8000
/** Offset of the scope prefix length in the data of a client subnet. */
const SUBNET_SCOPE = 3

/**
 * Writes the OPT at the end of a response: our payload size, version 0, DO as in the query (RFC 3225 3), the client subnet with
 * the scope of the answer (RFC 7871 7.2.1), NSID and a cookie if requested, an extended error if there is one, and keepalive over
 * TCP. Returns the length of the response.
 */
export function writeOpt(exchange: Exchange, runtime: Runtime, end: number): number {
  const { query, reply, outView: out } = exchange
  if (!query.edns) return end
  const settings = runtime.snapshot.settings
  out.setUint16(10, out.getUint16(10) + 1)
  out.setUint8(end, 0)
  out.setInt32(end + 1, (Rtype.OPT << 16) | settings.udpPayload)
  // Extended rcode and version, then the flags.
  out.setInt32(end + 5, ((reply.rcode >> 4) << 24) | (query.dnssecOk ? DO : 0))
  out.setUint16(end + 9, reply.optLength - OPT_FIXED)
  let at = end + OPT_FIXED
  if (query.subnetLength > 0) at = writeSubnet(exchange, at)
  if (query.nsid && settings.nsid.length > 0) {
    out.setUint16(at, EdnsOption.NSID)
    out.setUint16(at + 2, settings.nsid.length)
    exchange.out.set(settings.nsid, at + OPTION_HEAD)
    at += OPTION_HEAD + settings.nsid.length
  }
  if (query.cookieLength > 0) {
    out.setInt32(at, (EdnsOption.COOKIE << 16) | COOKIE)
    at = copyOctets(query.cookie, 0, COOKIE, out, at + OPTION_HEAD)
  }
  if (reply.infoCode !== 0) {
    out.setInt32(at, (EdnsOption.EXTENDED_ERROR << 16) | 2)
    out.setUint16(at + OPTION_HEAD, reply.infoCode)
    at += EXTENDED_ERROR
  }
  if (exchange.tcp && settings.tcpKeepalive > 0) {
    out.setUint16(at, EdnsOption.TCP_KEEPALIVE)
    out.setUint16(at + 2, 2)
    out.setUint16(at + OPTION_HEAD, settings.tcpKeepalive)
    at += OPTION_HEAD + 2
  }
  return at
}

/** Writes the client subnet of the query with the scope of the answer. Returns the position after it. */
function writeSubnet({ query, reply, outView: out }: Exchange, at: number): number {
  const length = query.subnetLength
  out.setInt32(at, (EdnsOption.CLIENT_SUBNET << 16) | length)
  const end = copyOctets(query.subnet, 0, length, out, at + OPTION_HEAD)
  out.setUint8(at + OPTION_HEAD + SUBNET_SCOPE, reply.scope)
  return end
}

/** Octets of the OPT in the response. Known before the answer is. */
export function measureOpt({ query, tcp }: Exchange, settings: ResponseSettings): number {
  if (!query.edns) return 0
  let length = OPT_FIXED
  if (query.subnetLength > 0) length += OPTION_HEAD + query.subnetLength
  if (query.nsid && settings.nsid.length > 0) length += OPTION_HEAD + settings.nsid.length
  if (query.cookieLength > 0) length += OPTION_HEAD + COOKIE
  if (tcp && settings.tcpKeepalive > 0) length += OPTION_HEAD + 2
  return length
}

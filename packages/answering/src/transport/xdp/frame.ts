import { HEADER_OCTETS } from '@windrose/dns'

/* Ethernet frames with a UDP datagram: IEEE 802.1Q, RFC 791, RFC 8200, RFC 768. Nothing here allocates. */

/** The types of Ethernet frames that the filter reads. */
export const EtherType = { ipv4: 0x0800, ipv6: 0x86dd, vlan: 0x8100, outerVlan: 0x88a8 } as const
/** The offsets in an Ethernet header, and its length. */
export const Ethernet = { destination: 0, source: 6, type: 12, octets: 14 } as const
/** The offsets in an IPv4 header without options, and its length. */
export const Ipv4 = {
  length: 2,
  fragment: 6,
  protocol: 9,
  checksum: 10,
  source: 12,
  destination: 16,
  octets: 20,
} as const
/** The offsets in an IPv6 header, and its length. */
export const Ipv6 = { length: 4, protocol: 6, source: 8, destination: 24, octets: 40 } as const
/** The offsets in a UDP header, and its length. */
export const Udp = { source: 0, destination: 2, length: 4, checksum: 6, octets: 8 } as const
/** The length of a VLAN tag. */
export const TAG_OCTETS = 4
/** The most VLAN tags in a frame. */
export const TAGS_MAX = 2
export const PROTOCOL_UDP = 17
/** The first octet of an IPv4 header without options. */
export const PLAIN_IPV4 = 0x45
/** The bits of "more fragments" and of the fragment offset. */
export const FRAGMENT_BITS = 0x3fff
/** The longest query that AF_XDP takes. Longer ones are rare, and are left to the sockets. Every response has room for this many octets. */
export const QUERY_MAX = 512
/** What the headers of a frame take at most. */
export const HEADERS_MAX: number = Ethernet.octets + TAGS_MAX * TAG_OCTETS + Ipv6.octets + Udp.octets
/** The result of `findIpHeader` for a frame without a query. */
export const NO_QUERY = -1

/**
 * Returns the position of the IP header in the frame from `start` to `end`, or NO_QUERY unless the frame is exactly one unfragmented
 * UDP datagram of a query's length. The filter has verified addresses and checksums; this keeps every later access in bounds.
 */
export function findIpHeader(view: DataView, start: number, end: number): number {
  if (end - start < Ethernet.octets + Ipv4.octets + Udp.octets + HEADER_OCTETS) return NO_QUERY
  let ip = start + Ethernet.octets
  let type = view.getUint16(ip - 2)
  for (let tags = 0; tags < TAGS_MAX && (type === EtherType.vlan || type === EtherType.outerVlan); tags++) {
    ip += TAG_OCTETS
    type = view.getUint16(ip - 2)
  }
  const isPlain =
    type === EtherType.ipv4 ? isPlainIpv4(view, ip, end) : type === EtherType.ipv6 && isPlainIpv6(view, ip, end)
  if (!isPlain) return NO_QUERY
  const udp = ip + (type === EtherType.ipv4 ? Ipv4.octets : Ipv6.octets)
  const length = end - udp - Udp.octets
  const fits = length >= HEADER_OCTETS && length <= QUERY_MAX && view.getUint16(udp + Udp.length) === end - udp
  return fits ? ip : NO_QUERY
}

function isPlainIpv4(view: DataView, ip: number, end: number): boolean {
  return (
    view.getUint8(ip) === PLAIN_IPV4 &&
    view.getUint16(ip + Ipv4.length) === end - ip &&
    (view.getUint16(ip + Ipv4.fragment) & FRAGMENT_BITS) === 0 &&
    view.getUint8(ip + Ipv4.protocol) === PROTOCOL_UDP
  )
}

function isPlainIpv6(view: DataView, ip: number, end: number): boolean {
  return (
    view.getUint8(ip) >> 4 === 6 &&
    view.getUint16(ip + Ipv6.length) === end - ip - Ipv6.octets &&
    view.getUint8(ip + Ipv6.protocol) === PROTOCOL_UDP
  )
}

/** The family of an IP header that `findIpHeader` has found. */
export function familyAt(view: DataView, ip: number): 4 | 6 {
  return view.getUint8(ip) === PLAIN_IPV4 ? 4 : 6
}

/** Octets from the IP header to the DNS message. */
export function headersBefore(family: 4 | 6): number {
  return (family === 4 ? Ipv4.octets : Ipv6.octets) + Udp.octets
}

import { QnameScan } from '@windrose/zone'

/** Octets of the family, source and scope prefix length of a client subnet. */
const SUBNET_FIXED = 4

/** The parts of a query that are needed to answer it. One per exchange, overwritten by each packet. */
export class Query {
  readonly qname: QnameScan = new QnameScan()
  qtype = 0
  qclass = 0
  /** Octets of the question section to repeat in the response; 0 if there is none. */
  questionLength = 0
  opcode = 0
  edns = false
  payloadSize = 0
  dnssecOk = false
  /** The message ends with a TSIG record. */
  isSigned = false
  /** The client asked for the name server's identifier (RFC 5001). */
  nsid = false
  /** Octets of the cookie (RFC 7873) in `cookie`; 0 when none was sent. */
  cookieLength = 0
  /** The cookie, with room for the input of its hash. */
  readonly cookie: DataView = new DataView(new ArrayBuffer(32))
  /** The cookie shows that the source address is the client's own. */
  isProven = false
  /** Whether the client sent more than its own part of a cookie. */
  hasServerCookie = false
  /** Octets of the client subnet's data (RFC 7871 6); 0 when none was sent. */
  subnetLength = 0
  /** The subnet's address family as the option numbers it: 1 is IPv4, 2 is IPv6, 0 is no address at all. */
  subnetFamily = 0
  /** Source prefix length. */
  subnetSource = 0
  /**
   * Whether the client subnet, and not the resolver's address, identifies the client: the query names a subnet, and the service
   * uses it.
   */
  bySubnet = false
  /** The client subnet's data as received, padded with zeros. */
  readonly subnet: DataView = new DataView(new ArrayBuffer(SUBNET_FIXED + 16))
  /** The 16 octets of the address in `subnet`. */
  readonly subnetAddress: Uint8Array = new Uint8Array(this.subnet.buffer, SUBNET_FIXED)
}

/** The octets of a client cookie (RFC 7873 4). */
export const CLIENT_COOKIE = 8
/** The octets of a cookie with a server part like ours (RFC 9018 4). */
export const COOKIE = 24

import { Query } from './wire/query.ts'
import { copyOctets } from './wire/slice.ts'

/**
 * One query and the buffer for its response, as a transport passes them to `respond`.
 *
 * A transport reuses one exchange for every packet, so that a query allocates nothing and its data stays in the processor's
 * first-level cache. Octets of the packet from `length` on are never read.
 */
export class Exchange {
  /** The octets received; only the first `length` are the message. */
  packet: Uint8Array
  /** The same octets, for reading several at once. */
  packetView: DataView
  length = 0
  /**
   * The buffer for the response: at least 512 octets. Its length limits the response. It may be the packet's own buffer: the
   * response is then made in place, and nothing after the question is read once records are written.
   */
  out: Uint8Array
  outView: DataView
  /** The source address: the first 4 octets for IPv4, all 16 for IPv6. */
  readonly source: Uint8Array = new Uint8Array(16)
  readonly #sourceView: DataView = dataViewOf(this.source)
  family: 4 | 6 = 4
  /** Whether the query came over TCP. A response may then have up to 65,535 octets. */
  tcp = false
  /** Whether the client has made a connection, which proves its address. Without a proxy, this is the same as `tcp`. */
  isConnected = false
  /** What the packet asks, once it is parsed. */
  readonly query: Query = new Query()
  /** What is answered. */
  readonly reply: Reply = new Reply()

  constructor(packet: Uint8Array, out: Uint8Array) {
    this.packet = packet
    this.packetView = dataViewOf(packet)
    this.out = out
    this.outView = dataViewOf(out)
  }

  /** Takes a packet that fills the whole array. */
  take(packet: Uint8Array): void {
    this.packet = packet
    this.packetView = dataViewOf(packet)
    this.length = packet.length
  }

  /** Takes a packet whose response is written over it. Allocates nothing. */
  takeInPlace(packet: Uint8Array, view: DataView, length: number): void {
    this.packet = packet
    this.packetView = view
    this.out = packet
    this.outView = view
    this.length = length
  }

  /** Notes whether the sender uses TCP. */
  takeTransport(isTcp: boolean): void {
    this.tcp = isTcp
    this.isConnected = isTcp
  }

  /** Takes the source address that starts at `start`. Allocates nothing. */
  takeSource(octets: DataView, start: number, family: 4 | 6): void {
    this.family = family
    if (family === 4) this.#sourceView.setInt32(0, octets.getInt32(start, true), true)
    else copyOctets(octets, start, 16, this.#sourceView, 0)
  }
}

/**
 * Whether the client receives what is sent to its address: it uses TCP or sent a valid cookie. Otherwise the address may be
 * forged.
 */
export function isAtItsAddress({ isConnected, query }: Exchange): boolean {
  return isConnected || query.isProven
}

/** An array's octets as a view. */
export function dataViewOf(octets: Uint8Array): DataView {
  return new DataView(octets.buffer, octets.byteOffset, octets.byteLength)
}

/** Properties of the response while it is made. One per exchange, overwritten by each packet. */
class Reply {
  /** Prefix length for which the answer is valid (RFC 7871 7.2.1); 0 until steering sets it. */
  scope = 0
  /** Whether the source has reached its rate limit, and gets no records over UDP. */
  isLimited = false
  /** Octets of the response's OPT; 0 if the query had none (RFC 6891 6.1.1). */
  optLength = 0
  /** Octets reserved for a TSIG record at the end. */
  tsigLength = 0
  /** Info code of the extended error (see `addExtendedError`), or 0. */
  infoCode = 0
  /** The rcode that has been written and counted; -1 before that. Only an OPT can hold its upper bits (RFC 6891 6.1.3). */
  rcode = -1
  /** Index of the first service that answers; -1 if none does. */
  service = -1
  /** The client's class in the client map of `service`. */
  clientClass = 0
}

import { Ethernet, familyAt, Ipv4, Ipv6, PLAIN_IPV4, PROTOCOL_UDP, TAG_OCTETS, Udp } from './frame.ts'

/** The size of a block. Messages are copied in whole blocks, because a turn of a loop costs more than a word does. */
export const BLOCK_OCTETS = 16

/** Composes the frames of responses. Each has the tags of its query, and goes to the next hop that the filter has put in as its source. */
export class ReplyComposer {
  readonly #frames: DataView
  readonly #messages: DataView
  readonly #nextId: () => number

  /** `frames` has the frames of queries and responses, `messages` the DNS messages, with BLOCK_OCTETS to spare after each. */
  constructor(frames: DataView, messages: DataView, nextId: () => number) {
    this.#frames = frames
    this.#messages = messages
    this.#nextId = nextId
  }

  /**
   * Writes the frame at `to` that answers the frame at `from`, whose IP header is at `ip`. Returns its length. The rest of
   * the message's last block is overwritten too.
   */
  compose(from: number, ip: number, to: number, message: number, length: number): number {
    const frames = this.#frames
    this.#copyMac(from + Ethernet.source, to + Ethernet.destination)
    this.#copyMac(from + Ethernet.destination, to + Ethernet.source)
    const toIp = to + ip - from
    for (let at = Ethernet.type; at < ip - from - 2; at += TAG_OCTETS)
      frames.setInt32(to + at, frames.getInt32(from + at))
    frames.setUint16(toIp - 2, frames.getUint16(ip - 2))
    const udpLength = Udp.octets + length
    const isIpv4 = familyAt(frames, ip) === 4
    const ipOctets = isIpv4 ? Ipv4.octets : Ipv6.octets
    const addresses = isIpv4 ? this.#writeIpv4(ip, toIp, udpLength) : this.#writeIpv6(ip, toIp, udpLength)
    const udp = toIp + ipOctets
    const ports = frames.getInt32(ip + ipOctets)
    frames.setInt32(udp, (ports << 16) | (ports >>> 16))
    frames.setUint16(udp + Udp.length, udpLength)
    const payload = this.#copyMessage(message, udp + Udp.octets, length)
    // The length counts in the pseudo header and in the header. Zero would mean that there is no checksum.
    const sum = addresses + PROTOCOL_UDP + 2 * udpLength + halves(ports) + payload
    frames.setUint16(udp + Udp.checksum, checksumOf(sum) || 0xffff)
    return udp + udpLength - to
  }

  /** Writes an IPv4 header. Like the sockets, it lets routers fragment. Returns the sum of the addresses. */
  #writeIpv4(from: number, to: number, udpLength: number): number {
    const frames = this.#frames
    const addresses =
      copyWord(frames, from + Ipv4.destination, frames, to + Ipv4.source) +
      copyWord(frames, from + Ipv4.source, frames, to + Ipv4.destination)
    const first = (PLAIN_IPV4 << 24) | (Ipv4.octets + udpLength)
    const second = this.#nextId() << 16
    const third = (HOP_LIMIT << 24) | (PROTOCOL_UDP << 16)
    frames.setInt32(to, first)
    frames.setInt32(to + 4, second)
    frames.setInt32(to + 8, third | checksumOf(halves(first) + halves(second) + halves(third) + addresses))
    return addresses
  }

  /** Returns the sum of the addresses. */
  #writeIpv6(from: number, to: number, udpLength: number): number {
    const frames = this.#frames
    frames.setInt32(to, 6 << 28)
    frames.setInt32(to + Ipv6.length, (udpLength << 16) | (PROTOCOL_UDP << 8) | HOP_LIMIT)
    return (
      copyBlock(frames, from + Ipv6.destination, frames, to + Ipv6.source) +
      copyBlock(frames, from + Ipv6.source, frames, to + Ipv6.destination)
    )
  }

  /** Returns the sum of the message. */
  #copyMessage(from: number, to: number, length: number): number {
    const messages = this.#messages
    // The last block is padded with zeros.
    messages.setFloat64(from + length, 0)
    messages.setFloat64(from + length + 8, 0)
    let sum = 0
    for (let at = 0; at < length; at += BLOCK_OCTETS) sum += copyBlock(messages, from + at, this.#frames, to + at)
    return sum
  }

  #copyMac(from: number, to: number): void {
    this.#frames.setInt32(to, this.#frames.getInt32(from))
    this.#frames.setUint16(to + 4, this.#frames.getUint16(from + 4))
  }
}

/** The TTL of response packets: the default of Linux. */
const HOP_LIMIT = 64

/** Returns the sum of the block. */
function copyBlock(source: DataView, from: number, target: DataView, to: number): number {
  return (
    copyWord(source, from, target, to) +
    copyWord(source, from + 4, target, to + 4) +
    copyWord(source, from + 8, target, to + 8) +
    copyWord(source, from + 12, target, to + 12)
  )
}

/** Returns the sum of the word. */
function copyWord(source: DataView, from: number, target: DataView, to: number): number {
  const word = source.getInt32(from)
  target.setInt32(to, word)
  return halves(word)
}

function halves(word: number): number {
  return (word >>> 16) + (word & 0xffff)
}

/** The Internet checksum for a sum of 16-bit words (RFC 1071). */
function checksumOf(sum: number): number {
  return ~halves(halves(sum)) & 0xffff
}

import { Ethernet, familyAt, Ipv4, Ipv6, PLAIN_IPV4, PROTOCOL_UDP, Udp } from './frame.ts'

/** Composes the frames of responses. Each goes back the way that its query came: same neighbour, same tags. */
export class ReplyComposer {
  readonly #frames: DataView
  readonly #messages: DataView
  readonly #random: () => number

  /** `frames` has the frames of queries and responses, `messages` the DNS messages, with four spare octets after each. */
  constructor(frames: DataView, messages: DataView, random: () => number) {
    this.#frames = frames
    this.#messages = messages
    this.#random = random
  }

  /**
   * Writes the frame at `to` that answers the frame at `from`, whose IP header is at `ip`. Returns its length. Up to three octets
   * after it are overwritten.
   */
  compose(from: number, ip: number, to: number, message: number, length: number): number {
    const frames = this.#frames
    this.#copyMac(from + Ethernet.source, to + Ethernet.destination)
    this.#copyMac(from + Ethernet.destination, to + Ethernet.source)
    for (let at = Ethernet.type; at < ip - from; at += 2) frames.setUint16(to + at, frames.getUint16(from + at))
    const toIp = to + ip - from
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

  /** Like the sockets, it lets routers fragment, with an identification that nobody can predict. Returns the sum of the addresses. */
  #writeIpv4(from: number, to: number, udpLength: number): number {
    const frames = this.#frames
    const addresses = this.#swapWords(from + Ipv4.source, to + Ipv4.source, 4)
    const first = (PLAIN_IPV4 << 24) | (Ipv4.octets + udpLength)
    const second = this.#random() << 16
    const third = (HOP_LIMIT << 24) | (PROTOCOL_UDP << 16)
    frames.setInt32(to, first)
    frames.setInt32(to + 4, second)
    frames.setInt32(to + 8, third | checksumOf(halves(first) + halves(second) + halves(third) + addresses))
    return addresses
  }

  /** Returns the sum of the addresses. */
  #writeIpv6(from: number, to: number, udpLength: number): number {
    this.#frames.setInt32(to, 6 << 28)
    this.#frames.setInt32(to + Ipv6.length, (udpLength << 16) | (PROTOCOL_UDP << 8) | HOP_LIMIT)
    return this.#swapWords(from + Ipv6.source, to + Ipv6.source, 16)
  }

  /** Copies two neighbouring addresses of this length in the opposite order. Returns their sum. */
  #swapWords(from: number, to: number, length: number): number {
    const frames = this.#frames
    let sum = 0
    for (let at = 0; at < length; at += 4) {
      const source = frames.getInt32(from + at)
      const destination = frames.getInt32(from + length + at)
      frames.setInt32(to + at, destination)
      frames.setInt32(to + length + at, source)
      sum += halves(source) + halves(destination)
    }
    return sum
  }

  /** Returns the sum of the message. */
  #copyMessage(from: number, to: number, length: number): number {
    const frames = this.#frames
    const messages = this.#messages
    // The last word is padded with zeros.
    messages.setInt32(from + length, 0)
    let sum = 0
    for (let at = 0; at < length; at += 4) {
      const word = messages.getInt32(from + at)
      frames.setInt32(to + at, word)
      sum += halves(word)
    }
    return sum
  }

  #copyMac(from: number, to: number): void {
    this.#frames.setInt32(to, this.#frames.getInt32(from))
    this.#frames.setUint16(to + 4, this.#frames.getUint16(from + 4))
  }
}

/** The default of Linux. */
const HOP_LIMIT = 64

function halves(word: number): number {
  return (word >>> 16) + (word & 0xffff)
}

/** The Internet checksum for a sum of 16-bit words (RFC 1071). */
function checksumOf(sum: number): number {
  return ~halves(halves(sum)) & 0xffff
}

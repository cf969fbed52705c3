import { formatAddress, readAddress } from '@windrose/ip'

/** A UDP datagram on Ethernet. This file composes and reads it by the RFCs, and shares no code with the server. */
export interface Datagram {
  readonly sourceMac: string
  readonly destinationMac: string
  /** Each with its type in the upper half. */
  readonly tags: readonly number[]
  readonly source: string
  readonly destination: string
  readonly sourcePort: number
  readonly destinationPort: number
  readonly payload: Uint8Array
}

/** What stands in an IP packet besides the addresses, if it is not the usual. */
export interface IpExtras {
  /** IPv4 options, or IPv6 extension headers. */
  readonly options?: Uint8Array
  readonly protocol?: number
  /** For IPv4. */
  readonly id?: number
  readonly fragment?: number
}

export function composeFrame(
  datagram: Datagram,
  extras: IpExtras = {},
  udp: Uint8Array = composeUdp(datagram),
): Buffer {
  const source = readAddress(datagram.source)!
  const destination = readAddress(datagram.destination)!
  const { options = new Uint8Array(0), protocol = 17, id = 0, fragment = 0 } = extras
  const macs = Buffer.from(`${datagram.destinationMac}${datagram.sourceMac}`.replaceAll(':', ''), 'hex')
  const ethernet = Buffer.concat([macs, words(...datagram.tags.flatMap((tag) => [tag >>> 16, tag & 0xffff]))])
  const length = options.length + udp.length
  if (source.length === 16) {
    const start = words(0x86dd, 0x6000, 0, length, (protocol << 8) | 64)
    return Buffer.concat([ethernet, start, source, destination, options, udp])
  }
  const start = words(0x4500 + 64 * options.length, 20 + length, id, fragment, (64 << 8) | protocol, 0)
  const ip = Buffer.concat([start, source, destination, options])
  ip.writeUInt16BE(checksum(ip), 10)
  return Buffer.concat([ethernet, words(0x0800), ip, udp])
}

/** `length` is what the header claims. */
export function composeUdp(datagram: Datagram, length = 8 + datagram.payload.length): Buffer {
  const udp = Buffer.concat([words(datagram.sourcePort, datagram.destinationPort, length, 0), datagram.payload])
  const addresses = [readAddress(datagram.source)!, readAddress(datagram.destination)!]
  udp.writeUInt16BE(checksum(Buffer.concat([...addresses, words(17, length), udp.subarray(0, length)])) || 0xffff, 6)
  return udp
}

/** Undefined for frames without a whole UDP datagram. Throws if a length or a checksum is wrong. */
export function readFrame(octets: Uint8Array): Datagram | undefined {
  const frame = Buffer.from(octets)
  const tags: number[] = []
  let at = 12
  for (; [0x8100, 0x88a8].includes(frame.readUInt16BE(at)); at += 4) tags.push(frame.readUInt32BE(at))
  const type = frame.readUInt16BE(at)
  const ip = frame.subarray(at + 2)
  const isIpv4 = type === 0x0800 && ip[0] === 0x45 && ip[9] === 17 && (ip.readUInt16BE(6) & 0x3fff) === 0
  if (!isIpv4 && !(type === 0x86dd && ip[0]! >> 4 === 6 && ip[6] === 17)) return undefined
  const [first, size, udp] = isIpv4 ? [12, 4, ip.subarray(20)] : [8, 16, ip.subarray(40)]
  const mac = (from: number): string => frame.toString('hex', from, from + 6).replace(/..(?!$)/g, '$&:')
  const datagram = {
    destinationMac: mac(0),
    sourceMac: mac(6),
    tags,
    source: formatAddress(ip.subarray(first, first + size)),
    destination: formatAddress(ip.subarray(first + size, first + 2 * size)),
    sourcePort: udp.readUInt16BE(0),
    destinationPort: udp.readUInt16BE(2),
    payload: new Uint8Array(udp.subarray(8)),
  }
  const isIpRight = isIpv4
    ? ip.readUInt16BE(2) === ip.length && checksum(ip.subarray(0, 20)) === 0 && ip[8]! > 0
    : ip.readUInt16BE(4) === udp.length && ip[7]! > 0
  if (!isIpRight || !udp.equals(composeUdp(datagram))) throw new Error(`a broken frame: ${frame.toString('hex')}`)
  return datagram
}

export function checksum(octets: Uint8Array): number {
  let sum = 0
  for (let i = 0; i < octets.length; i += 2) sum += 256 * octets[i]! + (octets[i + 1] ?? 0)
  while (sum > 0xffff) sum = (sum >> 16) + (sum & 0xffff)
  return 0xffff - sum
}

export function words(...values: readonly number[]): Buffer {
  const octets = Buffer.alloc(2 * values.length)
  for (const [i, value] of values.entries()) octets.writeUInt16BE(value, 2 * i)
  return octets
}

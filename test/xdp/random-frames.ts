import { formatAddress } from '@windrose/ip'
import { checksum, composeFrame, composeUdp, type Datagram, words } from '../support/frames.ts'
import { below, hostilePacket } from '../support/mutations.ts'
import { composeQuery } from '../support/udp-client.ts'
import { SERVER } from '../support/veth.ts'
import { AMERICA, LONDON, SAMPLETON, TESTBURG } from '../support/zone.ts'
import { PORT, queryDatagram } from './xdp-server.ts'

const NAMES = ['www', 'x.app', 'static', 'alias', 'chain', 'gone', 'a.old', 'a.wild', 'big', 'nothing']
const SUBNETS = [undefined, LONDON, AMERICA, TESTBURG, SAMPLETON, '2001:db8:7::/48']
const ODD_ADDRESSES = {
  4: ['0.0.0.0', '0.1.2.3', '127.0.0.1', '224.0.0.1', '240.0.0.1', '255.255.255.255', '192.0.2.255', '192.0.2.7'],
  6: ['::', '::1', '::ffff:192.0.2.1', 'c000:201::', 'fe80::7', 'ff02::1', '2001:db8::', '2001:db8::7'],
}
const ODD_MACS = ['ff:ff:ff:ff:ff:ff', '01:00:5e:00:00:01', '02:00:00:00:00:07', '00:00:00:00:00:00']

/**
 * Makes the frames of one packet after another: half of them are right at every layer below DNS, and the others have one flaw or
 * oddity. Tags have only a priority, which a kernel accepts without an interface for the VLAN.
 */
export function randomFrames(random: () => number): (serial: number) => readonly Buffer[] {
  const draw = (limit: number): number => below(random, limit)
  const pick = <T>(choices: readonly T[]): T => choices[draw(choices.length)]!
  const octets = (length: number): Uint8Array => Uint8Array.from({ length }, () => draw(256))
  const tag = (): number => ((pick([0x8100, 0x88a8]) << 16) | (draw(8) << 13)) >>> 0

  function datagramOf(family: 4 | 6, serial: number): Datagram {
    const subnet = pick(SUBNETS)
    const type = pick(['A', 'A', 'AAAA', 'TXT', 'SOA'] as const)
    const query = composeQuery({
      name: `${pick(NAMES)}.gslb.example`,
      type,
      id: draw(65_536),
      ...(subnet && { subnet }),
    })
    const source = family === 4 ? [198, 18, ...octets(2)] : [0x20, 1, 0x0d, 0xb8, 1, ...octets(11)]
    return queryDatagram(family, {
      source: formatAddress(Uint8Array.from(source)),
      sourcePort: 1024 + (serial % 30_000),
      tags: Array.from({ length: pick([0, 0, 0, 0, 1, 2]) }, tag),
      payload: random() < 0.25 ? hostilePacket(query, random) : query,
    })
  }

  return (serial) => {
    const family = pick([4, 6] as const)
    const datagram = datagramOf(family, serial)
    const frame = composeFrame(datagram)
    if (random() < 0.5) return [frame]
    const udp = composeUdp(datagram)
    const ip = 14 + 4 * datagram.tags.length
    const changed = (changes: Partial<Datagram>): Buffer[] => [composeFrame({ ...datagram, ...changes })]
    const flip = (from: number, to: number): Buffer[] => {
      frame[from + draw(to - from)]! ^= 1 << draw(8)
      return [frame]
    }
    const oddities: readonly (() => Buffer[])[] = [
      // Ethernet
      () => changed({ destinationMac: pick(ODD_MACS) }),
      () => changed({ sourceMac: pick([...ODD_MACS, SERVER.mac]) }),
      () => changed({ tags: [tag(), tag(), tag()] }),
      () => flip(ip - 2, ip),
      () => [frame.subarray(0, 18 + draw(frame.length - 18))],
      () => [Buffer.concat([frame, octets(1 + draw(20))])],
      // IP
      () => changed({ source: pick([...ODD_ADDRESSES[family], SERVER[family]]) }),
      () => changed({ destination: pick(ODD_ADDRESSES[family]) }),
      () => flip(ip, frame.length - udp.length),
      () => {
        flip(ip, ip + 10)
        if (family === 4) frame.fill(0, ip + 10, ip + 12).writeUInt16BE(checksum(frame.subarray(ip, ip + 20)), ip + 10)
        return [frame]
      },
      () => [composeFrame(datagram, { protocol: pick([1, 6, 58, 136]) })],
      () => [composeFrame(datagram, family === 4 ? { options: words(0x0101, 0x0101) } : extension(60, 0x0104, 0))],
      () => fragmentsOf(datagram, udp, serial).slice(0, pick([1, 2, 2, 2, 2, 2, 2, 2])),
      // UDP
      () => changed({ sourcePort: 0 }),
      () => changed({ destinationPort: pick([0, 53, PORT + 1, 0xb414]) }),
      () => [composeFrame(datagram, {}, udp.fill(0, 6, 8))],
      () => [composeFrame(datagram, {}, composeUdp(datagram, pick([0, 7, 8, 20, udp.length - 1, udp.length + 1])))],
      () => flip(frame.length - udp.length, frame.length),
      // DNS
      () => changed({ payload: datagram.payload.subarray(0, draw(14)) }),
      () => changed({ payload: Buffer.concat([datagram.payload, Buffer.alloc(600)]).subarray(0, 508 + draw(9)) }),
      () => changed({ payload: datagram.payload.map((octet, i) => (i === 2 ? draw(256) : octet)) }),
    ]
    return pick(oddities)()
  }
}

/** An extension header of eight octets before UDP. */
function extension(protocol: number, second: number, last: number): { protocol: number; options: Buffer } {
  return { protocol, options: words(17 << 8, second, last >>> 16, last & 0xffff) }
}

function fragmentsOf(datagram: Datagram, udp: Buffer, id: number): Buffer[] {
  const isIpv4 = !datagram.source.includes(':')
  return [
    composeFrame(datagram, isIpv4 ? { id: id & 0xffff, fragment: 0x2000 } : extension(44, 1, id), udp.subarray(0, 16)),
    composeFrame(datagram, isIpv4 ? { id: id & 0xffff, fragment: 2 } : extension(44, 16, id), udp.subarray(16)),
  ]
}

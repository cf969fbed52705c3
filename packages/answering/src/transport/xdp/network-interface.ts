import type { Libc } from '@windrose/system'
import * as linux from '../../sockets/linux.ts'
import { sharedOctets } from '../../sockets/udp-socket.ts'

/** What the kernel reports about an interface now. */
export interface NetworkInterface {
  readonly index: number
  readonly mtu: number
  readonly isEthernet: boolean
  /** Queues that can both receive and send, and all that receive. */
  readonly queues: number
  readonly receiveQueues: number
  /** Whether the card removes VLAN tags before XDP sees a frame. */
  readonly stripsTags: boolean
}

/** Reads an interface with the requests of netdevice(7) and ethtool, which need no rights. Undefined if there is none. */
export function readInterface(libc: Libc, name: string): NetworkInterface | undefined {
  const memory = sharedOctets(IFREQ_OCTETS + ETHTOOL_OCTETS)
  const view = new DataView(memory.buffer)
  const base = libc.addressOf(memory)
  memory.set(new TextEncoder().encode(name).subarray(0, IFREQ_VALUE - 1))
  const fd = libc.socket(linux.AF_INET, linux.SOCK_DGRAM | linux.SOCK_CLOEXEC, 0)
  const ask = (request: number): number | undefined =>
    libc.ioctl(fd, request, base) === 0 ? view.getInt32(IFREQ_VALUE, true) : undefined
  const ethtool = (command: number): Uint32Array => {
    const words = new Uint32Array(memory.buffer, IFREQ_OCTETS).fill(0)
    words[0] = command
    view.setBigUint64(IFREQ_VALUE, base + BigInt(IFREQ_OCTETS), true)
    // A driver without this request leaves the zeros.
    ask(Request.ethtool)
    return words.slice()
  }
  try {
    const index = ask(Request.index)
    const mtu = ask(Request.mtu)
    const hardware = ask(Request.hardwareAddress)
    if (index === undefined || mtu === undefined || hardware === undefined) return undefined
    const isEthernet = (hardware & 0xffff) === ARPHRD_ETHER
    const channels = ethtool(Ethtool.channels)
    const queues = channels[Channels.combined]! + Math.min(channels[Channels.receive]!, channels[Channels.send]!)
    const receiveQueues = channels[Channels.combined]! + channels[Channels.receive]!
    const stripsTags = (ethtool(Ethtool.flags)[1]! & ETH_FLAG_RXVLAN) !== 0
    return { index, mtu, isEthernet, queues: Math.max(1, queues), receiveQueues, stripsTags }
  } finally {
    libc.close(fd)
  }
}

/** struct ifreq: a name, and a value after it. */
const IFREQ_OCTETS = 40
const IFREQ_VALUE = 16
const Request = { mtu: 0x8921, hardwareAddress: 0x8927, index: 0x8933, ethtool: 0x8946 } as const
const ARPHRD_ETHER = 1
const Ethtool = { flags: 0x25, channels: 0x3c } as const
/** struct ethtool_channels, and the words with the present counts. */
const ETHTOOL_OCTETS = 36
const Channels = { receive: 5, send: 6, combined: 8 } as const
const ETH_FLAG_RXVLAN = 1 << 8

import * as linux from '@windrose/answering/sockets/linux'
import { composeSockaddr, SOCKADDR_OCTETS } from '@windrose/answering/sockets/socket-address'
import { setOption, setUpUdpSocket } from '@windrose/answering/sockets/udp-socket'
import { readAddress } from '@windrose/ip'
import type { Libc } from '@windrose/system'
import koffi from 'koffi'

/** The address of a server. */
export interface Target {
  readonly address: string
  readonly port: number
}

/** Connected UDP sockets for one server, each with its own source port. Throws if one cannot be opened. */
export class ConnectedSockets {
  readonly descriptors: readonly number[]
  readonly #libc: Libc

  constructor(libc: Libc, target: Target, count: number) {
    this.#libc = libc
    const address = readAddress(target.address)
    if (address === undefined) throw new Error(`invalid address ${target.address}`)
    const connect = koffi.load(null).func('int connect(int, void *, uint32_t)')
    const octets = new Uint8Array(new SharedArrayBuffer(SOCKADDR_OCTETS))
    const length = composeSockaddr(address, target.port, octets)
    this.descriptors = Array.from({ length: count }, () => {
      // Connecting selects a free source port. The sockets of a server may share a port, and would then receive the answers.
      const { fd } = setUpUdpSocket(libc, libc.socket(octets[0]!, linux.SOCK_DGRAM, 0), address)
      if (connect(fd, libc.addressOf(octets), length) < 0) throw new Error(`connect: errno ${libc.errno()}`)
      return fd
    })
  }

  /** Lets the kernel split messages into datagrams of `octets` (UDP_SEGMENT, udp(7)). Throws if it cannot. */
  cutMessages(octets: number): void {
    for (const fd of this.descriptors) setOption(this.#libc, fd, { level: SOL_UDP, name: UDP_SEGMENT, value: octets })
  }

  /** Lets the kernel note when each datagram arrived, for `arrivalOf`. Throws if it cannot. */
  stampArrivals(): void {
    const option = { level: linux.SOL_SOCKET, name: SO_TIMESTAMPNS, value: 1 }
    for (const fd of this.descriptors) setOption(this.#libc, fd, option)
  }

  /** Lets the kernel drop responses with NXDOMAIN before they reach the sockets. Throws if it cannot. */
  dropNameErrors(): void {
    // struct sock_fprog, followed by its instructions.
    const octets = new Uint8Array(new SharedArrayBuffer(FPROG_OCTETS + NO_NAME_ERRORS.length * 8))
    const view = new DataView(octets.buffer)
    const address = this.#libc.addressOf(octets)
    view.setUint16(0, NO_NAME_ERRORS.length, true)
    view.setBigUint64(8, address + BigInt(FPROG_OCTETS), true)
    for (const [i, [code, ifTrue, ifFalse, operand]] of NO_NAME_ERRORS.entries()) {
      octets.set([code, 0, ifTrue, ifFalse], FPROG_OCTETS + i * 8)
      view.setUint32(FPROG_OCTETS + i * 8 + 4, operand, true)
    }
    for (const fd of this.descriptors) {
      const failed = this.#libc.setsockopt(fd, linux.SOL_SOCKET, SO_ATTACH_FILTER, address, FPROG_OCTETS) < 0
      if (failed) throw new Error(`setsockopt SO_ATTACH_FILTER: errno ${this.#libc.errno()}`)
    }
  }

  close(): void {
    for (const fd of this.descriptors) this.#libc.close(fd)
  }
}

/** Milliseconds since 1970 at which the datagram with the control data at `start` arrived. */
export function arrivalOf(view: DataView, start: number): number {
  if (view.getInt32(start + 12, true) !== SO_TIMESTAMPNS)
    throw new Error('the kernel did not note when a datagram arrived')
  return Number(view.getBigInt64(start + 16, true)) * 1000 + Number(view.getBigInt64(start + 24, true)) / 1e6
}

const SOL_UDP = 17
const UDP_SEGMENT = 103
const SO_TIMESTAMPNS = 35
const SO_ATTACH_FILTER = 26
const FPROG_OCTETS = 16

/** A socket filter in classic BPF, socket(7). It reads the datagram from the UDP header on. */
const NO_NAME_ERRORS = [
  [0x30, 0, 0, 8 + 3], // ldb: the fourth octet of the DNS header
  [0x54, 0, 0, 0xf], // and: the rcode
  [0x15, 0, 1, 3], // jeq NXDOMAIN
  [0x06, 0, 0, 0], // ret: drop
  [0x06, 0, 0, 0xffff], // ret: keep
] as const

/** Flags for a receive call that never waits. */
export const NO_WAIT: number = linux.MSG_DONTWAIT

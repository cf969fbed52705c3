import { writeSync } from 'node:fs'
import { MSG_DONTWAIT, SOCK_CLOEXEC, SOL_SOCKET } from '@windrose/answering/sockets/linux'
import { setOption, sharedOctets } from '@windrose/answering/sockets/udp-socket'
import { Arena, arenaOctets, BATCH, MSG_LEN } from '@windrose/answering/transport/mmsg/arena'
import { readInterface } from '@windrose/answering/transport/xdp/network-interface'
import type { Libc } from '@windrose/system'
import { type Datagram, readFrame, words } from './frames.ts'

const AF_PACKET = 17
const SOCK_RAW = 3
const SOL_PACKET = 263
const SO_RCVBUFFORCE = 33
const PACKET_AUXDATA = 8
const PACKET_IGNORE_OUTGOING = 23
const TP_STATUS_VLAN_VALID = 0x10
const ROOM = 4096

/** Sends and receives whole frames on an interface of the present namespace (packet(7)). */
export class FrameClient {
  readonly #libc: Libc
  readonly #fd: number
  readonly #arena: Arena

  constructor(libc: Libc, name = 'eth0') {
    this.#libc = libc
    this.#arena = new Arena(new SharedArrayBuffer(arenaOctets(ROOM)), ROOM, libc.addressOf)
    const fd = libc.socket(AF_PACKET, SOCK_RAW | SOCK_CLOEXEC, 0)
    this.#fd = fd
    setOption(libc, fd, { level: SOL_SOCKET, name: SO_RCVBUFFORCE, value: 16 << 20 })
    for (const name of [PACKET_AUXDATA, PACKET_IGNORE_OUTGOING])
      setOption(libc, fd, { level: SOL_PACKET, name, value: 1 })
    // struct sockaddr_ll, for all protocols.
    const address = sharedOctets(20)
    new Uint32Array(address.buffer).set([AF_PACKET | (0x0300 << 16), readInterface(libc, name)!.index])
    if (libc.bind(fd, libc.addressOf(address), address.length) < 0) throw new Error(`bind: errno ${libc.errno()}`)
  }

  send(frame: Uint8Array): void {
    writeSync(this.#fd, frame)
  }

  /** The datagrams that have arrived since the last call. */
  receive(): Datagram[] {
    const arena = this.#arena
    const datagrams: Datagram[] = []
    for (;;) {
      const count = this.#libc.recvmmsg(this.#fd, arena.address(arena.header(0)), BATCH, MSG_DONTWAIT, 0n)
      if (count <= 0) return datagrams
      for (let slot = 0; slot < count; slot++) {
        const datagram = readFrame(this.#frameIn(slot))
        if (datagram !== undefined) datagrams.push(datagram)
      }
      arena.makeRoom(count)
    }
  }

  close(): void {
    this.#libc.close(this.#fd)
  }

  /** The kernel has moved the first tag into a struct tpacket_auxdata. */
  #frameIn(slot: number): Uint8Array {
    const { view } = this.#arena
    const frame = this.#arena.packet(slot).subarray(0, view.getUint32(this.#arena.header(slot) + MSG_LEN, true))
    const more = this.#arena.control(slot) + 16
    if ((view.getUint32(more, true) & TP_STATUS_VLAN_VALID) === 0) return frame
    const tag = words(view.getUint16(more + 18, true), view.getUint16(more + 16, true))
    return Buffer.concat([frame.subarray(0, 12), tag, frame.subarray(12)])
  }
}

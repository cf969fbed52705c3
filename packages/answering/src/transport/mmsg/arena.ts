import { BATCH_MAX } from '@windrose/nameserver'
import { SOCKADDR_OCTETS } from '../../sockets/socket-address.ts'

/**
 * The memory of one thread for its batches: everything that recvmmsg and sendmmsg read and write. It is one SharedArrayBuffer, so
 * that addresses are stable and the main thread can still read the batch after the thread failed.
 *
 *   headers (struct mmsghdr)      one cache line per slot
 *   sides                         two cache lines per slot: iovec and peer's address; control data
 *   scratch                       poll's descriptors
 *   packets
 *
 * The response overwrites the query and is sent with the same header, address and control data that the kernel wrote. So each
 * query touches as little memory as possible.
 */
export const BATCH: number = BATCH_MAX

/** struct mmsghdr and the offsets in it, on 64-bit Linux. */
const MMSGHDR_OCTETS = 64
export const MSG_NAME = 0
export const MSG_NAMELEN = 8
const MSG_IOV = 16
const MSG_IOVLEN = 24
const MSG_CONTROL = 32
export const MSG_CONTROLLEN = 40
const MSG_FLAGS = 48
export const MSG_LEN = 56

/** Offset of the length in struct iovec. */
export const IOV_LEN = 8

const SIDE_OCTETS = 128
const SIDE_NAME = 16
const SIDE_CONTROL = 64
/** The room for control data. IPV6_PKTINFO takes 40 octets, IP_PKTINFO 32. */
const CONTROL_OCTETS: number = SIDE_OCTETS - SIDE_CONTROL

const HEADERS = 0
const SIDES: number = HEADERS + BATCH * MMSGHDR_OCTETS
const SCRATCH: number = SIDES + BATCH * SIDE_OCTETS
const PACKETS: number = SCRATCH + 4096
/** The least room for a packet: enough for an Ethernet frame. */
const PACKET_MIN = 1536

/**
 * Octets to reserve for each packet if the server accepts and sends up to `payload` octets (EDNS). The kernel truncates longer
 * queries, and they are answered as malformed.
 */
export function packetRoom(payload: number): number {
  return Math.max(PACKET_MIN, (payload + 127) & ~127)
}

/**
 * Distance between two packets: their size, a multiple of two cache lines, plus one line. With an even number of lines, the
 * starts of the packets would share a few cache sets and evict each other.
 */
function strideOf(room: number): number {
  return room + 64
}

/** Octets of an arena with this size of packets. */
export function arenaOctets(room: number): number {
  return PACKETS + BATCH * strideOf(room)
}

/** The memory that recvmmsg and sendmmsg work on, with the offsets of each slot's parts. */
export class Arena {
  readonly octets: Uint8Array
  readonly view: DataView
  readonly base: bigint
  /** Octets reserved for each packet. */
  readonly room: number

  /** `memory` has `arenaOctets(room)`. */
  constructor(memory: SharedArrayBuffer, room: number, addressOf: (octets: Uint8Array) => bigint) {
    this.room = room
    this.octets = new Uint8Array(memory)
    this.view = new DataView(memory)
    this.base = addressOf(this.octets)
    for (let slot = 0; slot < BATCH; slot++) this.#layOut(slot)
    this.makeRoom(BATCH)
  }

  /** Offset of the slot's struct mmsghdr. The headers of all slots are contiguous. */
  header(slot: number): number {
    return HEADERS + slot * MMSGHDR_OCTETS
  }

  /** Offset of the slot's struct iovec. */
  iovec(slot: number): number {
    return SIDES + slot * SIDE_OCTETS
  }

  /** Offset of the peer's address, a struct sockaddr. */
  name(slot: number): number {
    return SIDES + slot * SIDE_OCTETS + SIDE_NAME
  }

  /** Offset of the slot's control data. */
  control(slot: number): number {
    return SIDES + slot * SIDE_OCTETS + SIDE_CONTROL
  }

  /** Offset of the slot's packet. */
  packetStart(slot: number): number {
    return PACKETS + slot * strideOf(this.room)
  }

  packet(slot: number): Uint8Array {
    const start = this.packetStart(slot)
    return this.octets.subarray(start, start + this.room)
  }

  /** Offset of memory for the arguments of a single system call. */
  get scratch(): number {
    return SCRATCH
  }

  address(offset: number): bigint {
    return this.base + BigInt(offset)
  }

  /** Prepares the first `count` slots for receiving: their headers still hold the lengths of the last batch. */
  makeRoom(count: number): void {
    const { view } = this
    for (let slot = 0; slot < count; slot++) {
      const header = HEADERS + slot * MMSGHDR_OCTETS
      view.setUint32(header + MSG_NAMELEN, SOCKADDR_OCTETS, true)
      view.setUint32(header + MSG_CONTROLLEN, CONTROL_OCTETS, true)
      view.setUint32(header + MSG_FLAGS, 0, true)
      view.setUint32(SIDES + slot * SIDE_OCTETS + IOV_LEN, this.room, true)
    }
  }

  /** Sets the pointers in the slot's header. They never change. */
  #layOut(slot: number): void {
    const { view } = this
    const header = this.header(slot)
    view.setBigUint64(this.iovec(slot), this.address(this.packetStart(slot)), true)
    view.setBigUint64(header + MSG_NAME, this.address(this.name(slot)), true)
    view.setBigUint64(header + MSG_IOV, this.address(this.iovec(slot)), true)
    view.setBigUint64(header + MSG_IOVLEN, 1n, true)
    view.setBigUint64(header + MSG_CONTROL, this.address(this.control(slot)), true)
  }
}

/** The packets in the slots from `first` up to `end` after a thread failed, for the log. */
export function heldPackets(memory: SharedArrayBuffer, room: number, first: number, end: number): Uint8Array[] {
  const view = new DataView(memory)
  const octets = new Uint8Array(memory)
  return Array.from({ length: Math.max(0, end - first) }, (_, i) => {
    const length = view.getUint32(HEADERS + (first + i) * MMSGHDR_OCTETS + MSG_LEN, true)
    const start = PACKETS + (first + i) * strideOf(room)
    return octets.slice(start, start + Math.min(room, length))
  })
}

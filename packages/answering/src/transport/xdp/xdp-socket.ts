import { ftruncateSync } from 'node:fs'
import { constants } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Libc } from '@windrose/system'
import * as linux from '../../sockets/linux.ts'
import { BUFFER_OCTETS, SocketError, setOption, sharedOctets, trySet } from '../../sockets/udp-socket.ts'

/* AF_XDP sockets (Documentation/networking/af_xdp.rst of Linux). Each function throws a SocketError unless it says otherwise. */

/** The socket of one queue, and the file with its frames. Both are descriptors, so another process can go on with them. */
export interface XdpSocket {
  readonly fd: number
  readonly frames: number
}

/** The most queues of an interface that get a socket. Queries on further ones go to the ordinary sockets. */
export const QUEUES_MAX = 256
/** The size of a frame: the smallest that the kernel allows. */
export const FRAME_OCTETS = 2048
/**
 * The number of frames for queries. Those for responses follow them. Each of the two rings of a direction has a place for all its frames.
 */
export const RECEIVE_FRAMES = 4096
/** The number of frames for responses. */
export const SEND_FRAMES = 512
/** The offset of a last frame that is in no ring. It takes responses that are not sent. */
export const SPARE_FRAME: number = (RECEIVE_FRAMES + SEND_FRAMES) * FRAME_OCTETS
/** The size of all frames, in whole pages, also of 64 KiB. */
const FRAMES_OCTETS: number = SPARE_FRAME + 2 ** 16

type RingName = 'receive' | 'send' | 'fill' | 'completion'

/** The socket option that creates a ring, where it is mapped from, and its size. */
interface RingShape {
  readonly option: number
  readonly offset: number
  readonly entries: number
  readonly entryOctets: number
}

/** The shape of each ring, in the order of struct xdp_mmap_offsets. */
const RINGS: Readonly<Record<RingName, RingShape>> = {
  receive: { option: 2, offset: 0, entries: RECEIVE_FRAMES, entryOctets: 16 },
  send: { option: 3, offset: 0x8000_0000, entries: SEND_FRAMES, entryOctets: 16 },
  fill: { option: 5, offset: 0x1_0000_0000, entries: RECEIVE_FRAMES, entryOctets: 8 },
  completion: { option: 6, offset: 0x1_8000_0000, entries: SEND_FRAMES, entryOctets: 8 },
}

/** Memory that is mapped into the process, and so can be used by each of its threads. */
export interface Mapping {
  readonly address: bigint
  readonly length: number
}

/** A ring, with the offsets of its two counters and of its entries. */
export interface RingMapping extends Mapping {
  readonly producer: number
  readonly consumer: number
  readonly entries: number
}

/** The mapped frames and rings of a socket. */
export type SocketMappings = { readonly frames: Mapping } & Readonly<Record<RingName, RingMapping>>

/** Creates a socket and binds it to a queue. Needs CAP_NET_RAW. Adds its descriptors to `opened`, also if it throws. */
export async function openXdpSocket(libc: Libc, index: number, queue: number, opened: number[]): Promise<XdpSocket> {
  const keep = (step: string, fd: number): number => {
    if (fd < 0) throw new SocketError(step, libc.errno())
    opened.push(fd)
    return fd
  }
  const fd = keep('opening an AF_XDP socket', libc.socket(AF_XDP, SOCK_RAW | linux.SOCK_CLOEXEC, 0))
  const frames = keep('creating a file for frames', libc.memfd_create('windrose-xdp', MFD_CLOEXEC))
  ftruncateSync(frames, FRAMES_OCTETS)
  registerFrames(libc, fd, frames)
  for (const { option, entries } of Object.values(RINGS)) {
    setOption(libc, fd, { level: SOL_XDP, name: option, value: entries })
  }
  trySet(() => setOption(libc, fd, { level: linux.SOL_SOCKET, name: linux.SO_SNDBUF, value: BUFFER_OCTETS }))
  await bind(libc, fd, index, queue)
  return { fd, frames }
}

/** Registers the frames with the socket. The kernel pins the pages of the file, so this mapping is not needed afterwards. */
function registerFrames(libc: Libc, fd: number, frames: number): void {
  const { address, length } = map(libc, frames, 0, FRAMES_OCTETS)
  // struct xdp_umem_reg.
  const region = new DataView(new SharedArrayBuffer(24))
  region.setBigUint64(0, address, true)
  region.setBigUint64(8, BigInt(length), true)
  region.setUint32(16, FRAME_OCTETS, true)
  const failed = libc.setsockopt(fd, SOL_XDP, XDP_UMEM_REG, libc.addressOf(new Uint8Array(region.buffer)), 24) < 0
  const errno = libc.errno()
  libc.munmap(address, length)
  if (failed) throw new SocketError('locking memory for frames', errno)
}

/**
 * Binds a socket to a queue, always in copy mode. Without copies the card would receive everything into our frames, and a thread that
 * stalls would cut the machine off. The kernel frees a queue some time after its last socket was closed, so this waits for that.
 */
async function bind(libc: Libc, fd: number, index: number, queue: number): Promise<void> {
  // struct sockaddr_xdp.
  const address = sharedOctets(16)
  new Uint32Array(address.buffer).set([AF_XDP | (XDP_COPY << 16), index, queue])
  for (let tries = 1; libc.bind(fd, libc.addressOf(address), address.length) < 0; tries++) {
    const errno = libc.errno()
    if (errno !== constants.errno.EBUSY || tries === BIND_TRIES) throw new SocketError(`binding queue ${queue}`, errno)
    await sleep(BIND_PAUSE_MS)
  }
}

/** Maps the frames and rings of a socket. Each mapping keeps the socket open, and is added to `mapped`, also if this throws. */
export function mapXdpSocket(libc: Libc, { fd, frames }: XdpSocket, mapped: Mapping[]): SocketMappings {
  const keep = (mapping: Mapping): Mapping => mapped[mapped.push(mapping) - 1]!
  const offsets = readOption(libc, fd, XDP_MMAP_OFFSETS, 16)
  const rings = Object.entries(RINGS).map(([name, ring], i) => {
    const [producer = 0, consumer = 0, entries = 0] = offsets.slice(4 * i)
    const mapping = keep(map(libc, fd, ring.offset, entries + ring.entries * ring.entryOctets))
    return [name, { ...mapping, producer, consumer, entries }]
  })
  return { frames: keep(map(libc, frames, 0, FRAMES_OCTETS)), ...Object.fromEntries(rings) }
}

/** Queries that the kernel has dropped because the socket had no room. Does not throw. */
export function xdpDrops(libc: Libc, { fd }: XdpSocket): number {
  const [withoutFrame = 0, , , ringFull = 0] = readOption(libc, fd, XDP_STATISTICS, 6)
  return withoutFrame + ringFull
}

/**
 * Takes the right to use the rings of a socket, if no other process has it. It belongs to the whole process, and ends with it.
 * Does not throw.
 */
export function lockRings(libc: Libc, { frames }: XdpSocket): boolean {
  return libc.lockf(frames, F_TLOCK, 0) === 0
}

/** Gives up the right to use the rings of a socket. */
export function unlockRings(libc: Libc, { frames }: XdpSocket): void {
  libc.lockf(frames, F_ULOCK, 0)
}

function map(libc: Libc, fd: number, offset: number, length: number): Mapping {
  const address = libc.mmap(0n, length, PROT_READ_WRITE, MAP_SHARED, fd, offset)
  if (BigInt.asIntN(64, address) === -1n) throw new SocketError('mapping the rings', libc.errno())
  return { address, length }
}

/** An option that consists of `count` numbers of 64 bits; zeros if the kernel does not report it. */
function readOption(libc: Libc, fd: number, name: number, count: number): number[] {
  const octets = sharedOctets(8 * count + 8)
  const words = new BigUint64Array(octets.buffer)
  words[count] = BigInt(8 * count)
  const address = libc.addressOf(octets)
  libc.getsockopt(fd, SOL_XDP, name, address, address + BigInt(8 * count))
  return Array.from(words.subarray(0, count), Number)
}

const AF_XDP = 44
const SOL_XDP = 283
const SOCK_RAW = 3
const XDP_MMAP_OFFSETS = 1
const XDP_UMEM_REG = 4
const XDP_STATISTICS = 7
const XDP_COPY = 2
const MFD_CLOEXEC = 1
const PROT_READ_WRITE = 3
const MAP_SHARED = 1
const F_ULOCK = 0
const F_TLOCK = 2
const BIND_TRIES = 100
const BIND_PAUSE_MS = 20

import type { PrefixList } from '@windrose/ip'
import type { Libc } from '@windrose/system'
import { widenCount } from '../widen-count.ts'
import * as linux from './linux.ts'
import { composeSockaddr, SOCKADDR_OCTETS } from './socket-address.ts'

/** A UDP socket opened by the main thread. Any thread of the process may use its descriptor. */
export interface UdpSocket {
  readonly fd: number
  readonly family: 4 | 6
  /** Whether it is bound to all addresses. Replies must then leave from the address that was asked (IP_PKTINFO). */
  readonly wildcard: boolean
  /** Present if the socket is for the PROXY protocol: the senders that it accepts. */
  readonly proxies?: PrefixList
}

/** Error of a libc call. */
export class SocketError extends Error {
  readonly call: string
  readonly errno: number

  constructor(call: string, errno: number) {
    super(`${call} failed with errno ${errno}`)
    this.call = call
    this.errno = errno
  }
}

/** The receive buffer that the server requests. It warns if it gets less. */
export const BUFFER_OCTETS: number = 4 << 20

/**
 * Opens and binds a UDP socket that shares its port with the sockets of the other threads (SO_REUSEPORT). The kernel distributes
 * clients among them. Throws a SocketError.
 */
export function openUdpSocket(libc: Libc, address: Uint8Array, port: number): UdpSocket {
  const isIpv4 = address.length === 4
  const fd = libc.socket(isIpv4 ? linux.AF_INET : linux.AF_INET6, linux.SOCK_DGRAM | linux.SOCK_CLOEXEC, 0)
  if (fd < 0) throw new SocketError('socket', libc.errno())
  try {
    setOption(libc, fd, { level: linux.SOL_SOCKET, name: linux.SO_REUSEPORT, value: 1 })
    if (!isIpv4) setOption(libc, fd, { level: linux.IPPROTO_IPV6, name: linux.IPV6_V6ONLY, value: 1 })
    const socket = setUpUdpSocket(libc, fd, address)
    bindFreely(libc, fd, address, port)
    return socket
  } catch (error) {
    libc.close(fd)
    throw error
  }
}

/**
 * Binds a socket, also to an address that the machine does not have: it then gets packets as soon as the address comes
 * (IP_FREEBIND in ip(7), which IPv6 sockets obey too). Throws a SocketError.
 */
export function bindFreely(libc: Libc, fd: number, address: Uint8Array, port: number): void {
  trySet(() => setOption(libc, fd, { level: linux.IPPROTO_IP, name: linux.IP_FREEBIND, value: 1 }))
  const sockaddr = sharedOctets(SOCKADDR_OCTETS)
  const length = composeSockaddr(address, port, sockaddr)
  if (libc.bind(fd, libc.addressOf(sockaddr), length) < 0) throw new SocketError('bind', libc.errno())
}

/** Sets the options that threads rely on, also on an inherited socket. Throws a SocketError. */
export function setUpUdpSocket(libc: Libc, fd: number, address: Uint8Array): UdpSocket {
  const isIpv4 = address.length === 4
  const wildcard = address.every((octet) => octet === 0)
  const set = (level: number, name: number, value: number) => setOption(libc, fd, { level, name, value })
  trySet(() => set(linux.SOL_SOCKET, linux.SO_RCVBUF, BUFFER_OCTETS))
  trySet(() => set(linux.SOL_SOCKET, linux.SO_SNDBUF, BUFFER_OCTETS))
  if (isIpv4) {
    // Ignore path MTUs, which attackers can forge to cause fragmentation (draft-ietf-dnsop-avoid-fragmentation, RFC 9715).
    trySet(() => set(linux.IPPROTO_IP, linux.IP_MTU_DISCOVER, linux.PMTUDISC_OMIT))
    if (wildcard) set(linux.IPPROTO_IP, linux.IP_PKTINFO, 1)
  } else {
    trySet(() => set(linux.IPPROTO_IPV6, linux.IPV6_MTU_DISCOVER, linux.PMTUDISC_OMIT))
    trySet(() => set(linux.IPPROTO_IPV6, linux.IPV6_MTU, IPV6_MTU_MIN))
    if (wildcard) set(linux.IPPROTO_IPV6, linux.IPV6_RECVPKTINFO, 1)
  }
  // Threads wait in the kernel, but an inherited socket may be non-blocking.
  libc.fcntl(fd, linux.F_SETFL, 0)
  setReceiveTimeout(libc, fd)
  return { fd, family: isIpv4 ? 4 : 6, wildcard }
}

/** Octets of the socket's receive buffer. The kernel doubles the requested size for its own overhead. */
export function receiveBuffer(libc: Libc, socket: UdpSocket): number {
  const octets = sharedOctets(8)
  const view = new DataView(octets.buffer)
  view.setUint32(4, 4, true)
  const address = libc.addressOf(octets)
  libc.getsockopt(socket.fd, linux.SOL_SOCKET, linux.SO_RCVBUF, address, address + 4n)
  return view.getInt32(0, true) / 2
}

/**
 * Datagrams that the kernel has dropped since the socket was opened, because its receive buffer was full; 0 if the kernel does
 * not report it. Read on demand, because reporting it with every datagram (SO_RXQ_OVFL) would slow each of them down.
 */
export function kernelDrops(libc: Libc, socket: UdpSocket): number {
  const octets = sharedOctets(4 * linux.SK_MEMINFO_VARS + 4)
  const view = new DataView(octets.buffer)
  const length = octets.length - 4
  view.setUint32(length, length, true)
  const address = libc.addressOf(octets)
  const isKnown =
    libc.getsockopt(socket.fd, linux.SOL_SOCKET, linux.SO_MEMINFO, address, address + BigInt(length)) === 0
  const before = dropTotals.get(socket) ?? 0
  const total = isKnown ? widenCount(before, view.getUint32(4 * linux.SK_MEMINFO_DROPS, true)) : before
  dropTotals.set(socket, total)
  return total
}

/** The total drops of each socket, because the kernel counts them in only 32 bits. */
const dropTotals = new WeakMap<UdpSocket, number>()

/** How long a thread waits for a packet before it looks for a new snapshot or the order to stop. */
export const RECEIVE_TIMEOUT_MS = 100

const IPV6_MTU_MIN = 1280

function setReceiveTimeout(libc: Libc, fd: number): void {
  const timeval = sharedOctets(16)
  new DataView(timeval.buffer).setBigInt64(8, BigInt(RECEIVE_TIMEOUT_MS * 1000), true)
  const failed = libc.setsockopt(fd, linux.SOL_SOCKET, linux.SO_RCVTIMEO, libc.addressOf(timeval), 16) < 0
  if (failed) throw new SocketError('setsockopt SO_RCVTIMEO', libc.errno())
}

/** Sets a numeric socket option. Throws a SocketError if the kernel refuses it. */
export function setOption(libc: Libc, fd: number, option: { level: number; name: number; value: number }): void {
  const octets = sharedOctets(4)
  new DataView(octets.buffer).setInt32(0, option.value, true)
  if (libc.setsockopt(fd, option.level, option.name, libc.addressOf(octets), 4) < 0) {
    throw new SocketError(`setsockopt ${option.level}/${option.name}`, libc.errno())
  }
}

/** Sets an option that the server can do without, and that older kernels or sandboxes may lack. */
export function trySet(set: () => void): void {
  try {
    set()
  } catch (error) {
    if (!(error instanceof SocketError)) throw error
  }
}

/** Memory that does not move while a system call reads it. */
export function sharedOctets(length: number): Uint8Array {
  return new Uint8Array(new SharedArrayBuffer(length))
}

import type { Libc } from '@windrose/system'
import { ownDescriptor } from '@windrose/system'
import * as linux from './linux.ts'
import { SocketError, sharedOctets } from './udp-socket.ts'

/*
 * Passes descriptors between processes: SCM_RIGHTS over UNIX sockets (unix(7), cmsg(3)). The layouts are those of 64-bit Linux.
 */

/** Sends `text` with descriptors over a connected socket. Throws a SocketError. */
export function sendWithSockets(libc: Libc, over: number, text: Uint8Array, fds: readonly number[]): void {
  send(libc, over, text, fds, NOWHERE)
}

/** Sends one datagram to the UNIX socket at a path. Throws a SocketError, also if its queue is full and not `mayWait`. */
export function sendToUnix(libc: Libc, path: string, text: Uint8Array, fds: readonly number[], mayWait = true): void {
  using socket = ownDescriptor(libc.socket(linux.AF_UNIX, linux.SOCK_DGRAM | linux.SOCK_CLOEXEC, 0), libc.close)
  send(libc, socket.fd, text, fds, unixAddress(path), mayWait ? 0 : linux.MSG_DONTWAIT)
}

function send(libc: Libc, over: number, text: Uint8Array, fds: readonly number[], to: Uint8Array, flags = 0): void {
  const message = layOut(libc, text.length, fds.length, to)
  message.text.set(text)
  for (const [i, fd] of fds.entries()) message.view.setInt32(message.control + CMSG_HEAD + 4 * i, fd, true)
  if (libc.sendmsg(over, message.header, flags) < 0) throw new SocketError('sendmsg', libc.errno())
}

/**
 * Receives a message of at most `octets` octets, with its descriptors. Undefined if there is none or the connection is closed.
 */
export function receiveWithSockets(
  libc: Libc,
  over: number,
  octets: number,
): { readonly text: Uint8Array; readonly fds: readonly number[] } | undefined {
  const { view, text, control, header } = layOut(libc, octets, FDS_MAX, NOWHERE)
  let length: number
  // With a time limit a signal ends the wait, even one that is handled (signal(7)).
  do length = libc.recvmsg(over, header, linux.MSG_CMSG_CLOEXEC)
  while (length < 0 && libc.errno() === linux.EINTR)
  if (length <= 0) return undefined
  const isAlone = view.getBigUint64(HEADER_CONTROLLEN, true) === 0n
  const count = isAlone ? 0 : (Number(view.getBigUint64(control, true)) - CMSG_HEAD) / 4
  const fds = Array.from({ length: count }, (_, i) => view.getInt32(control + CMSG_HEAD + 4 * i, true))
  return { text: text.subarray(0, length), fds }
}

/** Maximum number of descriptors in one message (SCM_MAX_FD). */
export const FDS_MAX = 253

/** A struct sockaddr_un. A path that starts with @ is a name in the abstract namespace. */
export function unixAddress(path: string): Uint8Array {
  const name = Buffer.from(path.replace(/^@/, '\0'))
  return Uint8Array.from([linux.AF_UNIX, 0, ...name, ...(path.startsWith('@') ? [] : [0])])
}

/** Connects to the UNIX socket at a path. Undefined if no process listens there. */
export function connectUnix(libc: Libc, path: string, timeoutMs: number): number | undefined {
  const fd = libc.socket(linux.AF_UNIX, linux.SOCK_STREAM | linux.SOCK_CLOEXEC, 0)
  if (fd < 0) throw new SocketError('socket', libc.errno())
  const timeval = sharedOctets(16)
  new DataView(timeval.buffer).setBigInt64(0, BigInt(Math.ceil(timeoutMs / 1000)), true)
  libc.setsockopt(fd, linux.SOL_SOCKET, linux.SO_RCVTIMEO, libc.addressOf(timeval), 16)
  const address = sharedOctets(UNIX_OCTETS)
  const text = unixAddress(path)
  address.set(text)
  if (libc.connect(fd, libc.addressOf(address), text.length) === 0) return fd
  libc.close(fd)
  return undefined
}

const UNIX_OCTETS = 110
const NOWHERE: Uint8Array = new Uint8Array(0)
/** The size of struct msghdr: name, namelen, iov, iovlen, control, controllen, flags. */
const HEADER_OCTETS = 56
const HEADER_CONTROLLEN = 40
/** The size of struct cmsghdr. */
const CMSG_HEAD = 16

/** A struct msghdr and everything that it points to, in memory that does not move. */
function layOut(libc: Libc, textLength: number, fds: number, name: Uint8Array) {
  const iovec = HEADER_OCTETS
  const control = iovec + 16
  const controlLength = fds === 0 ? 0 : CMSG_HEAD + ((4 * fds + 7) & ~7)
  const nameAt = control + controlLength
  const textAt = nameAt + name.length
  const octets = sharedOctets(textAt + textLength)
  const view = new DataView(octets.buffer)
  const base = libc.addressOf(octets)
  const point = (at: number, to: number, length: number): void => {
    view.setBigUint64(at, length === 0 ? 0n : base + BigInt(to), true)
    view.setBigUint64(at + 8, BigInt(length), true)
  }
  point(0, nameAt, name.length)
  point(16, iovec, 1)
  point(iovec, textAt, textLength)
  point(32, control, controlLength)
  if (fds > 0) {
    view.setBigUint64(control, BigInt(CMSG_HEAD + 4 * fds), true)
    view.setInt32(control + 8, linux.SOL_SOCKET, true)
    view.setInt32(control + 12, linux.SCM_RIGHTS, true)
  }
  octets.set(name, nameAt)
  return { octets, view, control, text: octets.subarray(textAt), header: base }
}

import type { Server, Socket } from 'node:net'
import type { Libc } from '@windrose/system'
import * as linux from '../sockets/linux.ts'
import { setOption, trySet } from '../sockets/udp-socket.ts'

/**
 * Limits the kernel memory for TCP clients that do not read, for open and closed connections. Accepted connections inherit these
 * options from the listening socket. If the system refuses an option, the kernel's defaults apply.
 */
export function boundClientMemory(libc: Libc, server: Server, unreadTimeoutMs: number): void {
  const fd = descriptorOf(server)
  if (fd === undefined) return
  const { SOL_SOCKET, SO_SNDBUF, IPPROTO_TCP, TCP_USER_TIMEOUT } = linux
  trySet(() => setOption(libc, fd, { level: SOL_SOCKET, name: SO_SNDBUF, value: SEND_BUFFER_OCTETS }))
  // Also covers clients whose receive window stays closed (RFC 5482). Without it, the kernel keeps a closed connection for
  // minutes.
  trySet(() => setOption(libc, fd, { level: IPPROTO_TCP, name: TCP_USER_TIMEOUT, value: unreadTimeoutMs }))
}

/** The descriptor of a listening server or a connection; undefined if Node does not report it. */
export function descriptorOf(socket: Server | Socket): number | undefined {
  const fd = (socket as unknown as { readonly _handle?: { readonly fd?: number } })._handle?.fd ?? -1
  return fd < 0 ? undefined : fd
}

/** The send buffer of a connection: twice the maximum size of a response. */
const SEND_BUFFER_OCTETS = 131_072

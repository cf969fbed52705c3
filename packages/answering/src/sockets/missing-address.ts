import { createSocket } from 'node:dgram'
import { isUnspecifiedAddress, readAddress } from '@windrose/ip'
import type { Libc } from '@windrose/system'
import { errnoCode, ListenError } from '../listen-error.ts'
import type { ListenAddress } from '../threads/thread-data.ts'
import * as linux from './linux.ts'
import { bindFreely, SocketError, setOption } from './udp-socket.ts'

/**
 * Whether the machine lacks an address now. It asks the kernel with a bind, because the list of interfaces lacks addresses that
 * a local route gives, and has IPv6 addresses that failed duplicate address detection.
 */
export async function isMissing({ address, family }: Pick<ListenAddress, 'address' | 'family'>): Promise<boolean> {
  if (isUnspecifiedAddress(address)) return false
  const socket = createSocket(family === 6 ? 'udp6' : 'udp4')
  const code = await new Promise<string | undefined>((resolve) => {
    socket.once('error', (error: NodeJS.ErrnoException) => resolve(error.code))
    socket.bind({ address, port: 0, exclusive: true }, () => resolve(undefined))
  })
  socket.close()
  return code === 'EADDRNOTAVAIL'
}

/** Binds a TCP socket as Node does, but also to an address that is missing. Returns its descriptor. Throws a ListenError. */
export function bindTcpFreely(libc: Libc, place: ListenAddress): number {
  const fd = libc.socket(place.family === 4 ? linux.AF_INET : linux.AF_INET6, linux.SOCK_STREAM | linux.SOCK_CLOEXEC, 0)
  if (fd < 0) throw new ListenError('tcp', place, errnoCode(libc.errno()))
  try {
    // Connections of the previous process may still be in TIME_WAIT.
    setOption(libc, fd, { level: linux.SOL_SOCKET, name: linux.SO_REUSEADDR, value: 1 })
    bindFreely(libc, fd, readAddress(place.address)!, place.port)
    return fd
  } catch (error) {
    libc.close(fd)
    throw error instanceof SocketError ? new ListenError('tcp', place, errnoCode(error.errno)) : error
  }
}

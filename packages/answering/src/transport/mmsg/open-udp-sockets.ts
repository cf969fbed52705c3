import { readAddress } from '@windrose/ip'
import type { Libc } from '@windrose/system'
import { errnoCode, ListenError } from '../../listen-error.ts'
import type { HeldSockets } from '../../sockets/held-sockets.ts'
import { openUdpSocket, SocketError, setUpUdpSocket, type UdpSocket } from '../../sockets/udp-socket.ts'
import type { ListenAddress } from '../../threads/thread-data.ts'

/**
 * Opens one socket per address for each thread. Inherited sockets are all read, even if there are more than threads, because the
 * kernel still distributes queries among them. Throws a ListenError.
 */
export function openUdpSockets(
  libc: Libc,
  listen: readonly ListenAddress[],
  workers: number,
  held: HeldSockets,
): readonly (readonly UdpSocket[])[] {
  const sockets = Array.from({ length: workers }, (): UdpSocket[] => [])
  try {
    for (const place of listen) {
      const address = readAddress(place.address)
      if (address === undefined) throw new ListenError('udp', place, 'EINVAL')
      const taken = held.take('udp', place).map((fd) => setUpUdpSocket(libc, fd, address))
      for (let i = 0; i < Math.max(workers, taken.length); i++) {
        sockets[i % workers]!.push(taken[i] ?? open(libc, place, address, taken[i % taken.length]))
      }
    }
  } catch (error) {
    for (const { fd } of new Set(sockets.flat())) libc.close(fd)
    throw error
  }
  return sockets
}

/** If the process that opened `other` did not allow more sockets on its port, several threads share it. */
function open(libc: Libc, place: ListenAddress, address: Uint8Array, other: UdpSocket | undefined): UdpSocket {
  try {
    return openUdpSocket(libc, address, place.port)
  } catch (error) {
    if (!(error instanceof SocketError)) throw error
    const code = errnoCode(error.errno)
    if (other !== undefined && code === 'EADDRINUSE') return other
    throw new ListenError('udp', place, code)
  }
}

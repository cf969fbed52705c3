import { readAddress } from '@windrose/ip'
import type { Libc } from '@windrose/system'
import { errnoCode, ListenError } from '../../listen-error.ts'
import type { HeldSockets } from '../../sockets/held-sockets.ts'
import {
  BUFFER_OCTETS,
  kernelDrops,
  openUdpSocket,
  receiveBuffer,
  SocketError,
  setUpUdpSocket,
  type UdpSocket,
} from '../../sockets/udp-socket.ts'
import type { AnsweringThread } from '../../supervisor/answering-thread.ts'
import type { ThreadSupervisor } from '../../supervisor/thread-supervisor.ts'
import type { ListenAddress } from '../../threads/thread-data.ts'
import type { Transport, UdpOptions, UdpThreads } from '../transport.ts'
import { arenaOctets, heldPackets, packetRoom } from './arena.ts'
import { routedSender } from './datagram-route.ts'

const MMSG_THREAD: URL = new URL('./mmsg-thread.js', import.meta.url)

/** What a batched thread gets besides the common start data. The main thread owns the sockets. */
export interface MmsgOrder {
  sockets: readonly UdpSocket[]
  /** Whether to warm up before the first answer. */
  warmUp: boolean
  readonly arena: SharedArrayBuffer
  /** Octets reserved for each packet in the arena. */
  readonly room: number
}

/** UDP in batches, with recvmmsg and sendmmsg. Each thread has a socket for every address, which stays open when it fails. */
export function mmsgTransport(libc: Libc, reason: string): Transport {
  return {
    libc,
    describe: () => ({ name: 'mmsg', reason, countsDrops: true }),
    addThreads: (supervisor, options) => addThreads(libc, supervisor, options),
  }
}

function addThreads(libc: Libc, supervisor: ThreadSupervisor, options: UdpOptions): UdpThreads {
  const { udpThreads, held, onEvent } = options
  const room = packetRoom(supervisor.snapshots.latest.settings.udpPayload)
  const batched = Array.from({ length: udpThreads }, (_, i) => {
    const own: MmsgOrder = { sockets: [], arena: new SharedArrayBuffer(arenaOctets(room)), room, warmUp: true }
    const readBatch = (first: number, end: number): Uint8Array[] => heldPackets(own.arena, room, first, end)
    return { own, thread: supervisor.add(`udp-${i}`, { file: MMSG_THREAD, own, readBatch }) }
  })
  /** The thread that counts the drops of each socket. Threads may share a socket, and the first of them counts. */
  const owners = new Map<UdpSocket, AnsweringThread>()
  return {
    start: async (listen) => {
      const opened = openUdpSockets(libc, listen, udpThreads, held)
      for (const [i, { own, thread }] of batched.entries()) {
        own.sockets = opened[i]!
        for (const socket of own.sockets) if (!owners.has(socket)) owners.set(socket, thread)
      }
      await Promise.all(batched.map(({ thread }) => thread.start(supervisor.snapshots.latest)))
      // After a failure the queries wait for the new thread alone.
      for (const { own } of batched) own.warmUp = false
      const [first] = owners.keys()
      if (first !== undefined) warnOfSmallBuffer(receiveBuffer(libc, first), onEvent)
    },
    fds: () =>
      owners
        .keys()
        .map(({ fd }) => fd)
        .toArray(),
    kernelDrops: (thread) =>
      owners.entries().reduce((sum, [socket, owner]) => (owner === thread ? sum + kernelDrops(libc, socket) : sum), 0),
    send: routedSender(libc),
    close: () => {
      for (const { fd } of owners.keys()) libc.close(fd)
    },
  }
}

function warnOfSmallBuffer(octets: number, onEvent: UdpOptions['onEvent']): void {
  if (octets >= BUFFER_OCTETS) return
  const message =
    `UDP receive buffer is ${octets >> 10} KiB instead of ${BUFFER_OCTETS >> 10} KiB: bursts of queries may be dropped. ` +
    `Set "net.core.rmem_max = ${BUFFER_OCTETS}" in a file in /etc/sysctl.d, run "sysctl --system", and restart the server`
  onEvent({ kind: 'small_buffers', thread: 'udp', message })
}

/**
 * Opens one socket per address for each thread. Inherited sockets are all read, even if there are more than threads, because the
 * kernel still distributes queries among them. Throws a ListenError.
 */
function openUdpSockets(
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
      const taken = held.take('udp', place).map((fd) => servingAs(place, setUpUdpSocket(libc, fd, address)))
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

function servingAs({ proxies }: ListenAddress, socket: UdpSocket): UdpSocket {
  return proxies === undefined ? socket : { ...socket, proxies }
}

/** Opens one more socket on a port. If the process that opened `other` did not allow that, several threads share `other`. */
function open(libc: Libc, place: ListenAddress, address: Uint8Array, other: UdpSocket | undefined): UdpSocket {
  try {
    return servingAs(place, openUdpSocket(libc, address, place.port))
  } catch (error) {
    if (!(error instanceof SocketError)) throw error
    const code = errnoCode(error.errno)
    if (other !== undefined && code === 'EADDRINUSE') return other
    throw new ListenError('udp', place, code)
  }
}

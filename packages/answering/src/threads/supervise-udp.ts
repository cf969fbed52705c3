import { isWildcard } from '@windrose/ip'
import type { Libc } from '@windrose/system'
import type { AnsweringEvent } from '../answering-event.ts'
import { ListenError, printListenAddress } from '../listen-error.ts'
import { arenaOctets, packetRoom } from '../transport/arena.ts'
import type { Transport } from '../transport/choose-transport.ts'
import type { HeldSockets } from '../transport/held-sockets.ts'
import { openUdpSockets } from '../transport/open-udp-sockets.ts'
import { BUFFER_OCTETS, kernelDrops, receiveBuffer, type UdpSocket } from '../transport/udp-socket.ts'
import type { AnsweringThread } from './answering-thread.ts'
import type { HeldMemory } from './held-batch.ts'
import type { ListenAddress, TcpLimits } from './thread-data.ts'
import { threadFile } from './thread-file.ts'
import type { ThreadSupervisor } from './thread-supervisor.ts'

/** The UDP threads of one transport. */
export interface UdpThreads {
  /** Opens the sockets and starts the threads. Throws a ListenError. */
  start(listen: readonly ListenAddress[]): Promise<void>
  /** Descriptors of the sockets. Empty if another process cannot take them over. */
  fds(): readonly number[]
  /** Datagrams that the kernel dropped because the receive buffers of a thread were full. */
  kernelDrops(thread: AnsweringThread): number
  /** Call it when the threads have ended. */
  close(): void
}

interface UdpOptions {
  readonly transport: Transport
  readonly udpThreads: number
  readonly tcp: TcpLimits
  readonly held: HeldSockets
  readonly warmUp: boolean
  readonly onEvent: (event: AnsweringEvent) => void
}

/** Adds the UDP threads that the transport needs. */
export function superviseUdp(supervisor: ThreadSupervisor, options: UdpOptions): UdpThreads {
  const { transport } = options
  return transport.name === 'mmsg'
    ? superviseBatched(supervisor, transport.libc, options)
    : superviseDgram(supervisor, options)
}

/** UDP on node:dgram: one thread that opens its own sockets. */
function superviseDgram(supervisor: ThreadSupervisor, { tcp, onEvent }: UdpOptions): UdpThreads {
  const own: { listen: readonly ListenAddress[]; tcp: TcpLimits } = { listen: [], tcp }
  const thread = supervisor.add('udp-0', { file: threadFile('dgram'), own })
  return {
    start: async (listen) => {
      warnOfWildcards(listen, onEvent)
      own.listen = listen
      const outcome = await thread.start(supervisor.snapshots.latest)
      if (outcome.kind === 'refused') throw new ListenError('udp', outcome.address, outcome.code)
      // After a restart it must listen on the same ports.
      own.listen = outcome.addresses
    },
    fds: () => [],
    kernelDrops: () => 0,
    close: () => undefined,
  }
}

/** What a batched UDP thread gets, including the memory to read if it fails. */
interface BatchedOwn extends HeldMemory {
  sockets: readonly UdpSocket[]
  warmUp: boolean
}

/** Batched UDP threads, each with a socket for every address. The sockets stay open when a thread fails. */
function superviseBatched(supervisor: ThreadSupervisor, libc: Libc, options: UdpOptions): UdpThreads {
  const { udpThreads, held, warmUp, onEvent } = options
  const room = packetRoom(supervisor.snapshots.latest.settings.udpPayload)
  const batched = Array.from({ length: udpThreads }, (_, i) => {
    const own: BatchedOwn = { sockets: [], arena: new SharedArrayBuffer(arenaOctets(room)), room, warmUp }
    return { own, thread: supervisor.add(`udp-${i}`, { file: threadFile('mmsg'), own, held: own }) }
  })
  /** Threads may share a socket: the first of them counts what it loses. */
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
    fds: () => [...owners.keys()].map(({ fd }) => fd),
    kernelDrops: (thread) =>
      [...owners].reduce((sum, [socket, owner]) => (owner === thread ? sum + kernelDrops(libc, socket) : sum), 0),
    close: () => {
      for (const { fd } of owners.keys()) libc.close(fd)
    },
  }
}

/** node:dgram does not tell to which address a query was sent, so the kernel chooses the source address of the reply. */
function warnOfWildcards(addresses: readonly ListenAddress[], onEvent: UdpOptions['onEvent']): void {
  for (const listen of addresses.filter(({ address }) => isWildcard(address))) {
    const message =
      `listening on ${printListenAddress(listen)} with node:dgram: answers may come from a different address than the query ` +
      'was sent to, and clients drop them. List the addresses of this machine in "listen"'
    onEvent({ kind: 'wildcard_listen', thread: 'udp', message })
  }
}

function warnOfSmallBuffer(octets: number, onEvent: UdpOptions['onEvent']): void {
  if (octets >= BUFFER_OCTETS) return
  const message =
    `UDP receive buffer is ${octets >> 10} KiB instead of ${BUFFER_OCTETS >> 10} KiB: bursts of queries may be dropped. ` +
    `Raise it with "sysctl -w net.core.rmem_max=${BUFFER_OCTETS}"`
  onEvent({ kind: 'small_buffers', thread: 'udp', message })
}

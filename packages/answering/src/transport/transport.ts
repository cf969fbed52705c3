import type { Libc } from '@windrose/system'
import type { AnsweringEvent } from '../answering-event.ts'
import type { SendDatagram } from '../relay/relayed.ts'
import type { HeldSockets } from '../sockets/held-sockets.ts'
import type { AnsweringThread } from '../supervisor/answering-thread.ts'
import type { ThreadSupervisor } from '../supervisor/thread-supervisor.ts'
import type { ListenAddress } from '../threads/thread-data.ts'

/** A way to move UDP packets between the kernel and `respond`. Each has a folder here. */
export interface Transport {
  /** The C library, if the sockets are descriptors of the process, which outlive a thread and can be passed to another process. */
  readonly libc: Libc | undefined
  describe(): TransportStatus
  /** Adds the threads that it needs. */
  addThreads(supervisor: ThreadSupervisor, options: UdpOptions): UdpThreads
}

/** Which transport answers, and why. */
export interface TransportStatus {
  readonly name: 'xdp' | 'mmsg' | 'dgram'
  readonly reason: string
  /** Whether the kernel reports how many datagrams it has dropped. */
  readonly countsDrops: boolean
}

/** What a transport needs to start its threads. */
export interface UdpOptions {
  /** Number of threads on sockets, if the transport can have several. */
  readonly udpThreads: number
  readonly held: HeldSockets
  /** Whether AF_XDP threads warm up. They can while another process still answers, with its queries. */
  readonly warmUp: boolean
  readonly onEvent: (event: AnsweringEvent) => void
}

/** The threads of one transport. */
export interface UdpThreads {
  /** Opens the sockets and starts the threads. Throws a ListenError. */
  start(listen: readonly ListenAddress[]): Promise<void>
  /** Descriptors of the sockets. Empty if another process cannot take them over. */
  fds(): readonly number[]
  /** Datagrams that the kernel dropped because the receive buffers of a thread were full. */
  kernelDrops(thread: AnsweringThread): number
  /** Sends a response from the main thread, for threads that wait in the kernel and would not hear of it. */
  readonly send?: SendDatagram
  /** Closes the sockets. Call it when the threads have ended. */
  close(): void
}

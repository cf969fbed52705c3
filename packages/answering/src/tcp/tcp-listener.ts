import { createServer, type Server } from 'node:net'
import type { Libc } from '@windrose/system'
import type { ProxyGate } from '../proxy/proxy-gate.ts'
import type { ListenSocket } from '../threads/thread-data.ts'
import { boundClientMemory, descriptorOf } from './bound-client-memory.ts'
import type { TcpConnections } from './tcp-connections.ts'

/** One listening TCP socket. Accepted connections go to the thread's TcpConnections. */
export class TcpListener {
  readonly wanted: ListenSocket
  readonly #server: Server

  constructor(wanted: ListenSocket, connections: TcpConnections, gate?: ProxyGate) {
    this.wanted = wanted
    this.#server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => connections.add(socket, gate))
  }

  listen(): Promise<ListenSocket> {
    const { fd, ...wanted } = this.wanted
    const { address, family, port } = wanted
    const place = fd === undefined ? { host: address, port, ipv6Only: family === 6, exclusive: true } : { fd }
    return new Promise((resolve, reject) => {
      this.#server.once('error', reject)
      this.#server.listen({ ...place, backlog: BACKLOG }, () => {
        this.#server.off('error', reject)
        const bound = this.#server.address()
        const own = descriptorOf(this.#server)
        resolve({
          ...wanted,
          port: bound !== null && typeof bound === 'object' ? bound.port : port,
          ...(own === undefined ? {} : { fd: own }),
        })
      })
    })
  }

  /** Limits the kernel memory for clients that do not read. */
  boundMemory(libc: Libc, unreadTimeoutMs: number): void {
    boundClientMemory(libc, this.#server, unreadTimeoutMs)
  }

  close(): void {
    this.#server.close()
  }
}

/** Maximum number of connections waiting to be accepted. The kernel limits it to net.core.somaxconn. */
const BACKLOG = 4096

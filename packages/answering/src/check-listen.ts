import { createSocket } from 'node:dgram'
import { createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { SocketAddress } from '@windrose/ip'
import { ListenError } from './listen-error.ts'
import type { HeldSockets } from './sockets/held-sockets.ts'

/**
 * Binds every address briefly over TCP and UDP, so that a port in use is reported at once and not only after the first health
 * checks. The TCP socket of a missing address stays in `held`. Throws a ListenError if a port is still in use after `patienceMs`.
 */
export async function checkListen(
  listen: readonly SocketAddress[],
  held: HeldSockets,
  patienceMs: number,
): Promise<void> {
  const end = performance.now() + patienceMs
  for (const address of listen) {
    for (;;) {
      try {
        await held.bindIfMissing(address)
        if (address.port === 0 || held.has(address)) break
        await tryTcp(address)
        await tryUdp(address)
        break
      } catch (error) {
        if (performance.now() >= end) throw error
        await sleep(POLL_MS)
      }
    }
  }
}

const POLL_MS = 10

function tryTcp(address: SocketAddress): Promise<void> {
  return new Promise((resolve, reject) => {
    const server = createServer()
    server.once('error', (error) => reject(refuse('tcp', address, error)))
    server.listen({ host: address.address, port: address.port, ipv6Only: true, exclusive: true }, () => {
      server.close(() => resolve())
    })
  })
}

function tryUdp(address: SocketAddress): Promise<void> {
  return new Promise((resolve, reject) => {
    const socket = createSocket({ type: address.family === 6 ? 'udp6' : 'udp4', ipv6Only: address.family === 6 })
    socket.once('error', (error) => {
      socket.close()
      reject(refuse('udp', address, error))
    })
    socket.bind({ address: address.address, port: address.port, exclusive: true }, () => socket.close(() => resolve()))
  })
}

function refuse(transport: 'tcp' | 'udp', address: SocketAddress, error: NodeJS.ErrnoException): ListenError {
  return new ListenError(transport, address, error.code ?? error.message)
}

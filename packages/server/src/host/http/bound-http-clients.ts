import type { Server } from 'node:http'
import type { Socket } from 'node:net'
import type { FastifyInstance } from 'fastify'

/**
 * Limits the connections of an HTTP server to `max`. At the limit, the connection that has been idle the longest is closed, so
 * idle connections cannot block others. A new client is refused only while all connections have a running request. A connection
 * whose response makes no progress for `stalledMs` is closed too.
 */
export function boundHttpClients(server: Server, max: number, stalledMs: number = STALLED_MS): void {
  /** Idle connections, longest idle first. */
  const idle = new Set<Socket>()
  /** Accepted connections by their remote end: over HTTPS, a request names another object for its connection. */
  const accepted = new Map<string, Socket>()
  let open = 0
  server.setTimeout(stalledMs)
  server.on('connection', (socket) => {
    const remote = remoteOf(socket)
    open++
    idle.add(socket)
    accepted.set(remote, socket)
    socket.once('close', () => {
      open--
      idle.delete(socket)
      // The client may already have a new connection from the same port.
      if (accepted.get(remote) === socket) accepted.delete(remote)
    })
    if (open <= max) return
    const [longest] = idle
    longest?.destroy()
  })
  server.on('request', (request, response) => {
    const socket = accepted.get(remoteOf(request.socket))
    if (socket === undefined) return
    idle.delete(socket)
    response.once('close', () => {
      if (!socket.destroyed) idle.add(socket)
    })
  })
}

function remoteOf({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress} ${remotePort}`
}

/**
 * Closes a connection with many pipelined requests. A client that sends thousands of them and reads no response would delay all
 * others, even after it has disconnected.
 */
export function refusePipelining(server: FastifyInstance): void {
  const waiting = new WeakMap<Socket, number>()
  server.addHook('onRequest', async ({ raw: { socket } }, reply) => {
    const count = (waiting.get(socket) ?? 0) + 1
    waiting.set(socket, count)
    reply.raw.once('close', () => waiting.set(socket, waiting.get(socket)! - 1))
    if (count <= PIPELINED_MAX && !socket.destroyed) return
    socket.destroy()
    reply.hijack()
  })
}

/** Browsers, curl and Prometheus send one request at a time. */
const PIPELINED_MAX = 2
/** Longer than any request takes. */
const STALLED_MS = 120_000

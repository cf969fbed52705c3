import type { Socket } from 'node:net'
import type { Exchange } from '@windrose/nameserver'
import type { ProxyGate } from '../proxy/proxy-gate.ts'
import type { RelayUpdate } from '../relay/thread-relay.ts'
import type { TcpLimits } from '../threads/thread-data.ts'
import { ClientNetworks } from './client-networks.ts'
import { type BeginTransfer, TcpConnection } from './tcp-connection.ts'

/**
 * The open connections of a thread. If there are too many, it closes the connection that has been idle longest in the network
 * with the most connections: a new client has a question, an idle one may not, and one network cannot crowd out the others. One
 * timer closes idle connections.
 */
export class TcpConnections {
  readonly #respond: (exchange: Exchange) => number
  readonly #beginTransfer: BeginTransfer | undefined
  readonly #relay: RelayUpdate | undefined
  readonly #limits: TcpLimits
  readonly #takeUpdates: () => void
  /** The open connections, ordered by the time of their last complete query, because a Set keeps insertion order. */
  readonly #open = new Set<TcpConnection>()
  readonly #networks = new ClientNetworks<TcpConnection>()
  /** Connections with more queries to answer, in the order of their turns. */
  readonly #waiting = new Set<TcpConnection>()
  #turns: NodeJS.Immediate | undefined
  readonly #timer: NodeJS.Timeout

  /**
   * `takeUpdates` is called before queries are answered, so that a new snapshot applies to every query that arrives after it was
   * published.
   */
  constructor(
    respond: (exchange: Exchange) => number,
    limits: TcpLimits,
    takeUpdates: () => void,
    beginTransfer?: BeginTransfer,
    relay?: RelayUpdate,
  ) {
    this.#relay = relay
    this.#beginTransfer = beginTransfer
    this.#takeUpdates = takeUpdates
    this.#respond = respond
    this.#limits = limits
    this.#timer = setInterval(() => this.#closeIdle(), Math.max(50, limits.idleTimeoutMs / 10))
  }

  get size(): number {
    return this.#open.size
  }

  /** Adds a connection. With a `gate`, it counts for the proxy's network until its header names the client. */
  add(socket: Socket, gate?: ProxyGate): void {
    const connection = new TcpConnection(
      socket,
      this.#respond,
      {
        onReceived: this.#takeUpdates,
        active: (active) => this.#moveLast(active),
        waiting: (waiting) => this.#queue(waiting),
        closed: (closed) => this.#forget(closed),
      },
      this.#beginTransfer,
      this.#relay,
    )
    if (gate === undefined) connection.read()
    else if (!connection.readBehind(gate, (source) => this.#regroup(connection, source))) return
    this.#open.add(connection)
    this.#networks.add(connection)
    if (this.#open.size <= this.#limits.maxConnections) return
    const next = this.#networks.next()
    if (next === undefined) return
    next.destroy()
    this.#forget(next)
  }

  /** Closes each connection when it is idle, and all after two seconds. Until then, connected clients may still send queries. */
  close(): void {
    clearInterval(this.#timer)
    const end = performance.now() + LAST_MS
    const timer = setInterval(() => {
      const now = performance.now()
      for (const connection of this.#open) {
        if ((connection.activeAt < now - QUIET_MS && !connection.isRelaying) || now > end) connection.finish()
      }
      if (this.#open.size === 0 || now > end) clearInterval(timer)
    }, CLOSING_POLL_MS)
  }

  #forget(connection: TcpConnection): void {
    this.#open.delete(connection)
    this.#networks.delete(connection)
  }

  #regroup(connection: TcpConnection, source: Uint8Array): void {
    if (!this.#open.has(connection)) return
    this.#networks.delete(connection)
    connection.source = source
    this.#networks.add(connection)
  }

  #moveLast(connection: TcpConnection): void {
    if (!this.#open.delete(connection)) return
    this.#open.add(connection)
    this.#networks.touch(connection)
  }

  #queue(connection: TcpConnection): void {
    this.#waiting.add(connection)
    this.#turns ??= setImmediate(() => this.#takeTurns())
  }

  /** Gives each waiting connection one turn, for up to a few milliseconds. Then the event loop reads new data. */
  #takeTurns(): void {
    this.#takeUpdates()
    const end = performance.now() + TURNS_MS
    const turns = [...this.#waiting]
    for (const connection of turns) {
      this.#waiting.delete(connection)
      connection.takeTurn()
      if (performance.now() > end) break
    }
    this.#turns = this.#waiting.size > 0 ? setImmediate(() => this.#takeTurns()) : undefined
  }

  #closeIdle(): void {
    const latest = performance.now() - this.#limits.idleTimeoutMs
    for (const connection of this.#open) {
      if (connection.activeAt > latest) return
      if (!connection.isRelaying) connection.destroy()
    }
  }
}

/** While stopping, a connection is closed after it was idle for this long: a query may be on its way. */
const QUIET_MS = 250
const LAST_MS = 2000
const CLOSING_POLL_MS = 20

/** Maximum time for answering waiting queries before new ones are read. */
const TURNS_MS = 2

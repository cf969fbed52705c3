import type { Socket } from 'node:net'
import { frameMessage } from '@windrose/dns-client'
import { readAddress } from '@windrose/ip'
import { Exchange, RELAYED, SILENCE } from '@windrose/nameserver'
import type { ProxyGate } from '../proxy/proxy-gate.ts'
import type { RelayUpdate } from '../relay/thread-relay.ts'

/** Returns the messages of a zone transfer if the query requests one that is allowed; undefined for any other query. */
export type BeginTransfer = (exchange: Exchange) => Iterator<Uint8Array, undefined> | undefined

/** Events of a connection. */
export interface ConnectionEvents {
  /** Called when data has arrived, and none of it is answered yet. */
  readonly onReceived: () => void
  /** Called when a complete query has arrived. */
  readonly active: (connection: TcpConnection) => void
  /** Called when there are more queries than one turn answers: call `takeTurn` again after the other connections. */
  readonly waiting: (connection: TcpConnection) => void
  readonly closed: (connection: TcpConnection) => void
}

/**
 * One TCP connection. Each message follows its length (RFC 1035 4.2.2). Clients may send many queries at once (RFC 7766 6.2.1.1),
 * which are answered in order. Data that cannot be a query closes the connection.
 *
 * Queries are answered a few at a time, and not at all while the client has unread responses. So one client delays the others
 * only briefly, and uses memory for only a few responses.
 */
export class TcpConnection {
  /** Time of the last complete query, by `performance.now()`. */
  activeAt: number = performance.now()
  /** The client's address; empty if it disconnected at once. */
  source: Uint8Array
  readonly #socket: Socket
  readonly #respond: (exchange: Exchange) => number
  #beginTransfer: BeginTransfer | undefined
  readonly #relay: RelayUpdate | undefined
  readonly #events: ConnectionEvents
  readonly #exchange: Exchange
  /** Data that is not answered yet, with the length prefixes. */
  #rest: Uint8Array = NOTHING
  /** The remaining messages of a zone transfer. */
  #transfer: Iterator<Uint8Array, undefined> | undefined
  /** Whether the client has stopped sending. It still gets its answers. */
  #isHalfClosed = false
  /** Whether the main thread has an UPDATE of this client. Later messages wait for its response. */
  #isRelaying = false

  constructor(
    socket: Socket,
    respond: (exchange: Exchange) => number,
    events: ConnectionEvents,
    beginTransfer?: BeginTransfer,
    relay?: RelayUpdate,
  ) {
    this.#relay = relay
    this.#beginTransfer = beginTransfer
    this.#socket = socket
    this.#respond = respond
    this.#events = events
    this.source = readAddress(socket.remoteAddress?.split('%', 1)[0] ?? '') ?? NOTHING
    this.#exchange = new Exchange(NOTHING, SHARED_OUT)
    this.#exchange.takeTransport(true)
    this.#exchange.family = socket.remoteFamily === 'IPv6' ? 6 : 4
    this.#exchange.source.set(this.source)
    socket.on('drain', () => this.#goOn())
    socket.on('end', () => {
      this.#isHalfClosed = true
      if (!this.#hasWork() && !this.#isRelaying) this.finish()
    })
    socket.on('error', () => socket.destroy())
    socket.on('close', () => events.closed(this))
  }

  /** Starts to read queries. */
  read(): void {
    this.#socket.on('data', (octets: Buffer) => this.#receive(octets))
  }

  /**
   * Reads a PROXY protocol header, calls `onClient` with the client's address, and then reads queries. Returns false and closes
   * the connection if the peer is not one of the proxies.
   */
  readBehind(gate: ProxyGate, onClient: (source: Uint8Array) => void): boolean {
    const exchange = this.#exchange
    // A connection that is already reset has no address, and so is no stranger. HAProxy ends each health check like that.
    if (this.source.length === 0 || !gate.admits(exchange)) {
      this.destroy()
      return false
    }
    gate.awaitHeader(this.#socket, exchange, (rest) => {
      onClient(exchange.source.slice(0, exchange.family === 4 ? 4 : 16))
      // The address of a client that reached the proxy over UDP may be forged.
      if (!exchange.isConnected) this.#beginTransfer = undefined
      this.read()
      this.#receive(rest)
    })
    return true
  }

  /** Whether the client waits for the response to an UPDATE. */
  get isRelaying(): boolean {
    return this.#isRelaying
  }

  /**
   * Sends pending responses, then closes. Later data is read but not answered: without reading, the end of the connection would
   * go unnoticed.
   */
  finish(): void {
    this.#rest = NOTHING
    this.#socket.end()
    this.#socket.resume()
  }

  /**
   * Closes at once. If much was sent, the client may not have read it: the connection is then reset, so that the kernel does not
   * keep the data for minutes.
   */
  destroy(): void {
    if (this.#socket.bytesWritten > UNREAD_OCTETS_MAX) this.#socket.resetAndDestroy()
    else this.#socket.destroy()
  }

  /** Answers the next few queries, unless the client has unread responses. */
  takeTurn(): void {
    const socket = this.#socket
    if (!socket.writable || socket.writableNeedDrain) return
    const responses: Uint8Array[] = []
    let octets = 0
    while (responses.length < TURN_QUERIES && octets < TURN_OCTETS && this.#hasWork()) {
      const response = this.#transfer === undefined ? this.#answerNext() : this.#sendNext(this.#transfer)
      if (response === undefined) {
        this.destroy()
        return
      }
      responses.push(response)
      octets += response.length
    }
    if (responses.length > 0) {
      // Copy the rest: a partial message should not keep the whole received buffer in memory.
      if (!this.#hasQuery()) this.#rest = this.#rest.length === 0 ? NOTHING : new Uint8Array(this.#rest)
      this.activeAt = performance.now()
      this.#events.active(this)
      socket.write(responses.length === 1 ? responses[0]! : Buffer.concat(responses))
    }
    this.#goOn()
  }

  #receive(octets: Uint8Array): void {
    if (!this.#socket.writable) return
    this.#events.onReceived()
    this.#rest = this.#rest.length === 0 ? octets : Buffer.concat([this.#rest, octets])
    this.takeTurn()
  }

  /** Reads on when everything is answered and sent. Until then, the client's data waits in the kernel's buffers. */
  #goOn(): void {
    const socket = this.#socket
    if (!socket.writable) return
    const isUnread = socket.writableNeedDrain
    if (this.#isRelaying) socket.pause()
    else if (this.#hasWork()) {
      socket.pause()
      if (!isUnread) this.#events.waiting(this)
    } else if (this.#isHalfClosed) this.finish()
    else if (isUnread) socket.pause()
    else if (socket.isPaused()) socket.resume()
  }

  #hasWork(): boolean {
    return !this.#isRelaying && (this.#transfer !== undefined || this.#hasQuery())
  }

  /** Whether there is a complete message, or a length that is too short for one. */
  #hasQuery(): boolean {
    const rest = this.#rest
    if (rest.length < LENGTH_OCTETS) return false
    const length = lengthAt(rest)
    return length < QUERY_OCTETS_MIN || rest.length >= LENGTH_OCTETS + length
  }

  /** The response to the next query, with its length prefix; undefined if the connection should be closed. */
  #answerNext(): Uint8Array | undefined {
    const end = LENGTH_OCTETS + lengthAt(this.#rest)
    if (end < LENGTH_OCTETS + QUERY_OCTETS_MIN) return undefined
    const query = this.#rest.subarray(LENGTH_OCTETS, end)
    this.#rest = this.#rest.subarray(end)
    const exchange = this.#exchange
    exchange.take(query)
    const transfer = this.#beginTransfer?.(exchange)
    if (transfer !== undefined) return this.#sendNext(transfer)
    const length = this.#respond(exchange)
    if (length === RELAYED) return this.#relayUpdate()
    return length === SILENCE ? undefined : frameMessage(exchange.out.subarray(0, length))
  }

  /** Leaves the response to the main thread. Returns what to send for now. */
  #relayUpdate(): Uint8Array {
    this.#isRelaying = true
    this.#relay?.(this.#exchange, (response) => {
      this.#isRelaying = false
      if (!this.#socket.writable) return
      if (response === undefined) this.destroy()
      else this.#socket.write(frameMessage(response))
      this.#goOn()
    })
    return NOTHING
  }

  /** The next message of a zone transfer; empty at the end. */
  #sendNext(transfer: Iterator<Uint8Array, undefined>): Uint8Array {
    const { value } = transfer.next()
    this.#transfer = value && transfer
    return value === undefined ? NOTHING : frameMessage(value)
  }
}

function lengthAt(octets: Uint8Array): number {
  return (octets[0]! << 8) | octets[1]!
}

const NOTHING: Uint8Array = new Uint8Array(0)
const LENGTH_OCTETS = 2
/** The shortest query: the size of a header. */
const QUERY_OCTETS_MIN = 12
/** A turn ends after this many queries, or this many octets of responses: well under a millisecond. */
const TURN_QUERIES = 16
const TURN_OCTETS = 16_384
/** Maximum unread data that the kernel may keep after a connection is closed. */
const UNREAD_OCTETS_MAX = 16_384
/** The response buffer of all connections of a thread. Queries are answered one at a time, so one is enough. */
const SHARED_OUT: Uint8Array = new Uint8Array(65535)

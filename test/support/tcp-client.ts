import { EventEmitter, once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { FrameReader, frameMessage } from '@windrose/dns-client'
import { eventually } from './processes.ts'

/** A TCP connection to a name server, with the received messages and whether it was closed. */
export class TcpClient {
  readonly socket: Socket
  /** Response packets, without their length fields. */
  readonly responses: Uint8Array[] = []
  closed = false
  readonly #events = new EventEmitter()

  private constructor(socket: Socket) {
    this.socket = socket
    const frames = new FrameReader()
    socket.on('data', (octets) => this.responses.push(...frames.read(octets)))
    socket.on('error', () => undefined)
    socket.on('end', () => {
      this.closed = true
    })
    socket.on('close', () => {
      this.closed = true
    })
    for (const event of ['data', 'end', 'close']) socket.on(event, () => this.#events.emit('change'))
  }

  static open(address: string, port: number): Promise<TcpClient> {
    return new Promise((resolve, reject) => {
      const socket = connect({ host: address, port, allowHalfOpen: true }, () => resolve(new TcpClient(socket)))
      socket.once('error', reject)
    })
  }

  /** Sends queries with their length fields, in one segment. */
  send(...queries: Uint8Array[]): void {
    this.socket.write(Buffer.concat(queries.map(frameMessage)))
  }

  /** Sends a query, and takes the next response out of `responses`. Throws if the connection closes first. */
  async exchange(query: Uint8Array): Promise<Uint8Array> {
    this.send(query)
    while (this.responses.length === 0) {
      if (this.closed) throw new Error('the connection was closed before the response')
      await once(this.#events, 'change')
    }
    return this.responses.shift()!
  }

  /** Waits for this total number of responses. */
  async received(count: number): Promise<readonly Uint8Array[]> {
    await eventually(
      () => this.responses.length,
      (got) => got >= count || this.closed,
    )
    return this.responses
  }

  async untilClosed(withinMs = 60_000): Promise<void> {
    await eventually(
      () => this.closed,
      (closed) => closed,
      withinMs,
    )
  }

  close(): void {
    this.socket.destroy()
  }
}

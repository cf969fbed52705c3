import { connect, createServer, type Server, type Socket } from 'node:net'

/**
 * A TCP proxy between a test's client and server. It can be slow, drop connections, or cut an answer short.
 */
export class TcpProxy {
  readonly #server: Server
  readonly #sockets = new Set<Socket>()
  readonly #target: number
  /** Delay of every piece in each direction, in milliseconds. */
  delayMs = 0
  /** Ends the connection after this many octets of answers; Infinity for never. */
  cutAfter = Number.POSITIVE_INFINITY
  #closed = false

  private constructor(server: Server, target: number) {
    this.#server = server
    this.#target = target
  }

  static async to(port: number): Promise<TcpProxy> {
    const server = createServer()
    const proxy = new TcpProxy(server, port)
    server.on('connection', (client) => proxy.#join(client, connect(proxy.#target, '127.0.0.1')))
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    return proxy
  }

  get port(): number {
    return (this.#server.address() as { port: number }).port
  }

  /** Ends all connections and refuses new ones until `restore`. */
  cut(): void {
    this.#closed = true
    for (const socket of this.#sockets) socket.destroy()
  }

  restore(): void {
    this.#closed = false
  }

  async close(): Promise<void> {
    this.cut()
    await new Promise((resolve) => this.#server.close(resolve))
  }

  #join(client: Socket, server: Socket): void {
    for (const socket of [client, server]) {
      this.#sockets.add(socket)
      socket.on('error', () => undefined)
      socket.on('close', () => {
        this.#sockets.delete(socket)
        client.destroy()
        server.destroy()
      })
    }
    if (this.#closed) client.destroy()
    const toServer = this.#wayTo(server)
    const toClient = this.#wayTo(client)
    let answered = 0
    client.on('data', toServer)
    server.on('data', (octets) => {
      const left = this.cutAfter - answered
      answered += octets.length
      if (octets.length > left) client.end(octets.subarray(0, Math.max(0, left)))
      else toClient(octets)
    })
  }

  /** Pieces arrive in order, even if the delay was longer for earlier ones. */
  #wayTo(socket: Socket): (octets: Buffer) => void {
    const waiting: { readonly octets: Buffer; readonly dueAt: number }[] = []
    const pass = (): void => {
      while (waiting.length > 0 && waiting[0]!.dueAt <= performance.now()) socket.write(waiting.shift()!.octets)
      if (waiting.length > 0) setTimeout(pass, waiting[0]!.dueAt - performance.now())
    }
    return (octets) => {
      waiting.push({ octets, dueAt: performance.now() + this.delayMs })
      if (waiting.length === 1) pass()
    }
  }
}

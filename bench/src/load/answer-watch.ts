import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import type { Target } from './connected-sockets.ts'

/** Asks one question at a fixed rate, and counts the responses by their octets. The load generator only counts them. */
export class AnswerWatch {
  /** By the response without its id, in hex. */
  readonly counts: Map<string, number> = new Map()
  readonly #socket: Socket
  readonly #query: Uint8Array
  #sent = 0

  private constructor(socket: Socket, query: Uint8Array) {
    this.#socket = socket
    this.#query = query
    socket.on('message', (response) => {
      const key = response.toString('hex', 2)
      this.counts.set(key, (this.counts.get(key) ?? 0) + 1)
    })
  }

  static async open({ address, port }: Target, query: Uint8Array): Promise<AnswerWatch> {
    const socket = createSocket({ type: 'udp4', recvBufferSize: 4 << 20 })
    socket.connect(port, address)
    await once(socket, 'connect')
    return new AnswerWatch(socket, query)
  }

  get sent(): number {
    return this.#sent
  }

  /** Asks until `isOver`, waits a second for the last responses, and closes the socket. */
  async run(queriesPerSecond: number, isOver: () => boolean): Promise<void> {
    // After a delay of this process there is no burst to catch up: it would measure the buffers of the sockets.
    const each = Math.ceil((queriesPerSecond * TURN_MS) / 1000)
    do {
      for (let i = 0; i < each; i++, this.#sent++) this.#socket.send(this.#query)
      await pause(TURN_MS)
    } while (!isOver())
    await pause(1000)
    this.#socket.close()
  }
}

const TURN_MS = 10

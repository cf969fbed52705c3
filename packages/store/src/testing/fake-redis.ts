import { createServer, type Server, type Socket } from 'node:net'

/** Answers like Redis, except where `answer` returns something else for a command; it gets the words of the command. */
export class FakeRedis {
  readonly #server: Server
  readonly #sockets = new Set<Socket>()
  connections = 0

  private constructor(answer: (words: readonly string[], socket: Socket) => string | undefined) {
    this.#server = createServer((socket) => {
      this.connections++
      this.#sockets.add(socket)
      socket.on('error', () => undefined)
      socket.on('close', () => this.#sockets.delete(socket))
      socket.on('data', (octets) => {
        // On loopback, commands arrive in one piece, and none of these contains a line feed.
        for (const command of octets.toString('latin1').split(/(?=\*\d+\r\n)/)) {
          const words = command.split('\r\n').filter((_, i) => i > 0 && i % 2 === 0)
          const reply = answer(words, socket)
          if (reply !== undefined) socket.write(reply)
        }
      })
    })
  }

  static async start(answer: (words: readonly string[], socket: Socket) => string | undefined): Promise<FakeRedis> {
    const fake = new FakeRedis((words, socket) => {
      const reply = answer(words, socket)
      if (reply !== undefined) return reply
      return words[0]?.toLowerCase() === 'info' ? '$13\r\nrole:master\r\n\r\n' : '+OK\r\n'
    })
    await new Promise<void>((resolve) => fake.#server.listen(0, '127.0.0.1', resolve))
    return fake
  }

  get url(): string {
    return `redis://127.0.0.1:${(this.#server.address() as { port: number }).port}`
  }

  async stop(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy()
    await new Promise((resolve) => this.#server.close(resolve))
  }
}

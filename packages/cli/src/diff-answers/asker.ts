import type { Message } from '@windrose/dns'
import { askServer, NoResponse, type ServerAddress, type ServerQuery } from '@windrose/dns-client'

/** A question that is sent to both servers. */
export type AskedQuery = Pick<ServerQuery, 'qname' | 'qtype' | 'client'>

/** Limits for the questions to a server. */
interface AskManner {
  /** How long to wait for the answer to a packet. */
  readonly timeoutMs: number
  /** How often to send a question before it counts as lost. */
  readonly tries: number
}

/** Sends questions to one server. */
export class Asker {
  readonly #server: ServerAddress & AskManner
  /** Whether the server has ever answered. */
  hasAnswered = false

  constructor(server: ServerAddress, { timeoutMs, tries }: AskManner) {
    this.#server = { ...server, timeoutMs: timeoutMs * tries, tries }
  }

  /** Returns undefined if no response arrived. */
  async ask(query: AskedQuery): Promise<Message | undefined> {
    try {
      const response = await askServer({ ...query, ...this.#server })
      this.hasAnswered = true
      return response
    } catch (error) {
      if (error instanceof NoResponse) return undefined
      throw error
    }
  }
}

import { createSocket, type Socket } from 'node:dgram'
import { composeMessage, type Message, parseMessage, queryMessage, Rtype, readName } from '@windrose/dns'
import { formatAddress, type Prefix, readPrefix } from '@windrose/ip'

/** A question, with the other settings of the query. */
export interface Question {
  readonly name: string
  readonly type?: keyof typeof Rtype
  /** The client subnet, such as `81.2.69.0/24`. */
  readonly subnet?: string
  readonly id?: number
  /** For queries to a resolver: sets RD, and asks whether it could validate the answer. */
  readonly isRecursive?: boolean
}

/** The parts of a response that tests check. */
export interface Answered {
  readonly rcode: number
  readonly tc: boolean
  /** The addresses in the answer, sorted and joined, so that equal sets are equal texts. */
  readonly addresses: string
  readonly scope: number | undefined
  readonly message: Message
}

/** Composes the query packet. */
export function composeQuery({ name, type = 'A', subnet, id = 0, isRecursive = false }: Question): Uint8Array {
  const qname = readName(`${name}.`)
  if ('problem' in qname) throw new Error(qname.problem)
  const client = subnet === undefined ? undefined : prefixOf(subnet)
  return composeMessage({
    ...queryMessage({ qname, qtype: Rtype[type], id, client }),
    rd: isRecursive,
    ad: isRecursive,
  })
}

/** Parses a response packet. Throws if it is malformed. */
export function readResponse(packet: Uint8Array): Answered {
  const message = parseMessage(packet)
  if ('malformed' in message) throw new Error(message.malformed)
  const subnet = message.edns?.options.find(({ code }) => code === 8)
  return {
    rcode: message.rcode,
    tc: message.tc,
    addresses: message.answers
      .filter(({ rtype }) => rtype === Rtype.A || rtype === Rtype.AAAA)
      .map(({ rdata }) => formatAddress(rdata))
      .sort()
      .join(' '),
    scope: subnet?.data[3],
    message,
  }
}

/** Sends queries over UDP from one socket, several at a time. Nothing is repeated: a lost query stays lost. */
export class UdpClient {
  readonly #socket: Socket
  readonly #to: { readonly address: string; readonly port: number }
  readonly #waiting = new Map<number, (packet?: Uint8Array) => void>()
  #nextId = 1

  constructor(address: string, port: number) {
    this.#to = { address, port }
    this.#socket = createSocket(address.includes(':') ? 'udp6' : 'udp4')
    this.#socket.on('message', (packet) => {
      const id = packet.readUInt16BE(0)
      this.#waiting.get(id)?.(packet)
      this.#waiting.delete(id)
    })
  }

  /** Undefined if no answer arrived in time, or before the client was closed. */
  ask(question: Question, withinMs = 30_000): Promise<Answered | undefined> {
    return this.exchange(composeQuery({ ...question, id: this.#nextId++ & 0xffff }), withinMs)
  }

  /** Like `ask`, for a query that the caller has composed. */
  exchange(query: Uint8Array, withinMs = 30_000): Promise<Answered | undefined> {
    const id = (query[0]! << 8) | query[1]!
    return new Promise((resolve) => {
      const late = setTimeout(() => {
        this.#waiting.delete(id)
        resolve(undefined)
      }, withinMs)
      this.#waiting.set(id, (packet) => {
        clearTimeout(late)
        resolve(packet && readResponse(packet))
      })
      this.send(query)
    })
  }

  /** Sends all queries, `window` at a time, and returns the answers in order; undefined for lost ones. */
  async askAll(questions: readonly Question[], window = 16): Promise<(Answered | undefined)[]> {
    const answers: (Answered | undefined)[] = []
    let next = 0
    const work = async (): Promise<void> => {
      for (let at = next++; at < questions.length; at = next++) answers[at] = await this.ask(questions[at]!)
    }
    await Promise.all(Array.from({ length: window }, work))
    return answers
  }

  /** Sends raw octets, and waits for nothing. */
  send(packet: Uint8Array): void {
    this.#socket.send(packet, this.#to.port, this.#to.address)
  }

  close(): void {
    for (const end of this.#waiting.values()) end()
    this.#socket.close()
  }
}

function prefixOf(text: string): Prefix {
  const read = readPrefix(text)
  if (read === undefined) throw new Error(`not a prefix: ${text}`)
  return read.prefix
}

import { createSocket } from 'node:dgram'
import { connect } from 'node:net'
import { parseMessage } from '@windrose/dns'
import { addressQuery } from '../outage/move-watch.ts'
import { ORIGIN_PORT } from '../outage/origins.ts'
import { ZONE } from '../world/world.ts'

/** How long a user waits for a name server or an origin. */
export const PATIENCE_MS = 3000

/** At least one address, and the TTL in seconds. */
export interface Answer {
  readonly addresses: readonly string[]
  readonly ttl: number
}

/** Asks name servers on loopback. Node's resolver is not used, because some of its versions have a cache of their own. */
export class Lookups {
  readonly #socket = createSocket({ type: 'udp4', recvBufferSize: 1 << 22 })
  readonly #queries = new Map<string, Uint8Array>()
  /** By the id of the query. */
  readonly #waiting = new Map<number, (answer?: Answer) => void>()
  #sent = 0

  constructor() {
    this.#socket.on('error', () => undefined).on('message', (octets) => this.#read(octets))
  }

  /** Undefined if no address arrives in time. */
  ask(port: number, label: string): Promise<Answer | undefined> {
    if (!this.#queries.has(label)) this.#queries.set(label, addressQuery(label, 0))
    const id = this.#sent++ & 0xffff
    const query = Buffer.from(this.#queries.get(label)!)
    query.writeUInt16BE(id)
    this.#socket.send(query, port, '127.0.0.1')
    return new Promise((resolve) => {
      const end = (answer?: Answer): void => {
        clearTimeout(timer)
        this.#waiting.delete(id)
        resolve(answer)
      }
      const timer = setTimeout(end, PATIENCE_MS)
      this.#waiting.set(id, end)
    })
  }

  close(): void {
    this.#socket.close()
  }

  #read(octets: Buffer): void {
    const response = parseMessage(octets)
    if ('malformed' in response) return
    const { id, answers } = response
    const addresses = answers.map(({ rdata }) => rdata.join('.'))
    this.#waiting.get(id)?.(answers[0] && { addresses, ttl: answers[0].ttl })
  }
}

/** Sends a request on a new connection, and does not try again. The whole response fits in one packet. */
export function isServed(address: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(ORIGIN_PORT, address)
    const end = (octets?: Buffer): void => {
      clearTimeout(timer)
      socket.destroy()
      resolve(octets?.toString().startsWith('HTTP/1.1 200') ?? false)
    }
    const timer = setTimeout(end, PATIENCE_MS)
    socket.once('data', end).on('error', () => end())
    socket.write(`GET / HTTP/1.1\r\nHost: ${ZONE}\r\nConnection: close\r\n\r\n`)
  })
}

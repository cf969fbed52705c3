import { createSocket } from 'node:dgram'
import { composeMessage, type Name, parseMessage, queryMessage, Rtype, readName } from '@windrose/dns'
import { ZONE } from '../world/world.ts'
import { SPARE_NETWORK } from './origins.ts'

/** Asks a server for some names again and again, and notes when each is first answered with the spare site. */
export class MoveWatch {
  /** By label, in milliseconds of `performance.now`. A name that has moved is asked no more, until it is deleted here. */
  readonly movedAt: Map<string, number> = new Map()
  /** The labels that have been answered with an address. */
  readonly answered: Set<string> = new Set()
  readonly #asked: { readonly label: string; readonly query: Uint8Array }[] = []
  readonly #socket = createSocket('udp4')
  readonly #timer: NodeJS.Timeout

  constructor(port: number, everyMs: number) {
    this.#socket.on('error', () => undefined).on('message', (octets) => this.#read(octets))
    let turn = 0
    // All at once would overflow the buffer of a socket.
    this.#timer = setInterval(() => {
      for (let i = turn++ % PARTS; i < this.#asked.length; i += PARTS) {
        const { label, query } = this.#asked[i]!
        if (!this.movedAt.has(label)) this.#socket.send(query, port, '127.0.0.1')
      }
    }, everyMs / PARTS)
  }

  add(label: string): void {
    this.#asked.push({ label, query: addressQuery(label, this.#asked.length) })
  }

  get isDone(): boolean {
    return this.movedAt.size === this.#asked.length
  }

  stop(): void {
    clearInterval(this.#timer)
    this.#socket.close()
  }

  #read(octets: Buffer): void {
    const response = parseMessage(octets)
    if ('malformed' in response || response.answers.length === 0) return
    const { label } = this.#asked[response.id]!
    this.answered.add(label)
    const isMoved = response.answers.every(({ rdata }) => rdata.join('.').startsWith(SPARE_NETWORK))
    if (isMoved && !this.movedAt.has(label)) this.movedAt.set(label, performance.now())
  }
}

const PARTS = 4

/** A query for the IPv4 addresses of a label in the zone, with recursion desired. */
export function addressQuery(label: string, id: number): Uint8Array {
  const query = queryMessage({ qname: readName(`${label}.${ZONE}.`) as Name, qtype: Rtype.A, id })
  return composeMessage({ ...query, rd: true })
}
